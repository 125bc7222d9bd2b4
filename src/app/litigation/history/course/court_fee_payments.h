/* Interprets payments of court fees. A payment that staff have entered stops the reminders to pay.
 * Only the court's confirmation ends the deadline, unless the notice was entered with its sum.
 * This module does no I/O. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "base/date.h"
#include "litigation/docket_to_loan_events.h"
#include "litigation/judged/fee_account.h"
#include "litigation/loan_event.h"

struct court_fee_notice {
    /* The court's last fee notice on or before the day of payment, or NULL. */
    const struct loan_event *event;
    bool                     is_first; /* the suit has no earlier fee notice */
    bool                     is_confirmed;
};

struct court_fee_notice find_fee_notice(const struct loan_history *h, const char *suit,
                                        struct date on);

struct entered_court_fee_payment {
    struct date            on;
    /* The number of the payment's accounting voucher, or "" if there is none. */
    const char            *voucher_no;
    /* The fee that the court was charging when staff entered the payment. */
    struct optional_amount fee_charged;
    struct money overpayment; /* if not 0, the entry only reports an overpayment of this amount */
};

/* Whether a fee notice is open on that day and cannot be about the first instance's fee. */
bool fee_notice_is_for_other_fee(const struct loan_history *h, const struct suit_in_history *suit,
                                 struct date on);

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

int32_t noticed_fee_last_day_to_pay(struct date received_on, struct date until);

const struct loan_event *noticed_fees_last_event(const struct loan_history *h, const char *suit);

/* The fee notices that staff have entered with a kind and a sum. No court reports the receipt of
 * these fees, so the bank's own payments settle them. This module does no I/O. */

static inline bool noticed_fee_is_open(const struct noticed_fee *fee)
{
    return fee->rest > 0 && !fee->has_lapsed;
}
/* The stated last day, or else the end of the statutory period before any holiday extends it. */
struct date noticed_fee_last_day(const struct noticed_fee *fee);
/* Whether the fee is no longer asked for when the court asks for another one on `day`. */
bool        noticed_fee_lapses_by(const struct loan_history *h, const char *suit,
                                  const struct noticed_fee *fee, struct date day);

/* The fen for which the suit was filed, as last amended, or 0 if they are unknown. */
int64_t                   noticed_fees_claim_of_suit(const struct suit_in_history *suit);
/* The open notice with the earliest last day, or NULL. */
const struct noticed_fee *noticed_fees_most_urgent(const struct noticed_fees *fees);
/* The fen that are still to pay, and those that the first instance has asked for. */
int64_t                   noticed_fees_rest(const struct noticed_fees *fees);
int64_t                   noticed_fees_of_first_instance(const struct noticed_fees *fees);
bool noticed_fees_have_open(const struct noticed_fees *fees, enum fee_kind kind);

/* Whether the history's events have a notice that no payment or receipt has ended. */
bool noticed_fees_have_other_open(const struct loan_history *h, const char *suit);
