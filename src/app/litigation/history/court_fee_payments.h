/* Interprets payments of court fees. A payment that staff have entered stops the reminders to pay.
 * Only the court's confirmation ends the deadline, unless the notice was entered with its sum
 * (noticed_fees.h). This module does no I/O. */
#pragma once
#include "app/litigation/history/noticed_fees.h"
#include "base/date.h"
#include "litigation/judged/instalment_plan_status.h"
#include "litigation/docket_to_loan_events.h"

/* The bank's payment of a court fee that the court has not confirmed. */
struct unconfirmed_fee_payment {
    /* How many fen the bank has paid towards the fee that the court has charged. */
    int64_t     covered;
    struct date on; /* the day of payment; absent if no payment is pending */
    const char *voucher;
    /* The amount paid, in fen. It is 0 for a fee that the court does not report electronically,
     * such as the fee for an appeal. */
    int64_t     amount;
    bool        is_whole; /* True if the payment covers the whole court fee. */
};

/* The payments of court fees that staff have entered, in fen, whether or not the court has
 * confirmed them. */
struct staff_entered_fee_payments {
    /* The court fee that the bank has paid, in fen. If the court changed the fee, this is the
     * highest fee paid. */
    int64_t             amount;
    struct dated_sums   overpayments; /* what was paid by mistake */
    /* For each entered payment, its day and the amount by which it raised the total paid. */
    struct dated_sums   payments;
    struct fee_payments other_fees; /* paid for an appeal, a freeze and the like */
    struct dated_sums   refunds;    /* an amount of 0 is unknown */
    struct dated_sums   moves;      /* 改向被告追索, once a reviewer has agreed */
};

#define FEE_REFUND_IN_PART "尚有余款待退"
/* What staff have stated about the amount of a notice, payment or refund. Its text is borrowed. */
struct entered_fee_sum {
    int64_t       fen, overpaid; /* 0: not stated */
    enum fee_kind kind;
    bool          is_part; /* more of the refund is to come */
    const char   *payment_code;
};

/* When the accounting department enters a fee payment, the entry's reason consists of this prefix
 * ("voucher number:") and the voucher number. */
#define FEE_VOUCHER_FRONT "凭证号："

struct entered_court_fee_payment {
    struct date            on;
    /* The number of the payment's accounting voucher, or "" if there is none. */
    const char            *voucher_no;
    /* The fee that the court was charging when staff entered the payment. */
    struct optional_amount fee_charged;
    struct money overpayment; /* if not 0, the entry only reports an overpayment of this amount */
};
/* Applies a court fee payment that staff have entered to the suit. Returns true if the payment
 * satisfies the fee's deadline; the caller must then add it as an event. Otherwise it may be stored
 * in suit->fee_sent as unconfirmed. Call this in date order, when the history lacks only the later
 * fee notices and payments that staff have entered. */
bool fee_payment_apply_to_suit(struct loan_history *h, const struct entered_court_fee_payment *p,
                               struct suit_in_history *suit);
/* Applies a payment to the open notices of its kind in suit->fee_noticed. Returns true if the
 * first instance has its whole fee now; the caller must then add the payment as an event. */
bool fee_payment_apply_to_notices(struct loan_history *h, struct entered_fee_sum paid,
                                  struct date on, struct suit_in_history *suit);
/* Whether a fee notice is open on that day and cannot be about the first instance's fee. */
bool fee_notice_is_for_other_fee(const struct loan_history *h, const struct suit_in_history *suit,
                                 struct date on);
/* Applies a fee notice that staff have entered. The notice demands a new fee, so an earlier
 * unconfirmed payment no longer counts as paying the fee in full. */
void fee_notice_apply_to_suit(struct suit_in_history *suit);

/* How much of the first instance's court fee the bank has paid, according to the court or to the
 * entries of the bank's staff. */
struct paid_court_fee {
    bool        is_paid;       /* something was paid, though the day and amount may be unknown */
    struct date first_paid_on; /* the day of the first payment; absent if unknown */
    int64_t     toward_fee, overpaid; /* the fen paid towards the fee, and the fen paid beyond it */
};
/* Returns the fen that staff have entered for the first instance, with their overpayments. */
int64_t               fee_payment_sum_entered(const struct staff_entered_fee_payments *entered);
struct paid_court_fee paid_court_fee_of_suit(const struct loan_history    *h,
                                             const struct suit_in_history *suit);

/* A description of a court fee payment that awaits the court's confirmation, with its date and
 * voucher number. unconfirmed_fee_describe returns "" if no payment is pending. */
struct unconfirmed_fee_description {
    char text[640];
} unconfirmed_fee_describe(const struct unconfirmed_fee_payment *payment);
#define FEE_SENT_ADVICE "请向法院核实是否到账，不要重复付款"
