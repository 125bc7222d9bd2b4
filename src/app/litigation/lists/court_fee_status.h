/* The status of a suit's court fee: unpaid, in transit to the court, or to be refunded. */
#pragma once
#include "app/litigation/deadline/calculate_loan_deadlines.h"

/* Lists the reasons why a court refunds its fee. Each row has an enum constant, its name in the
 * API, and the first sentence of the staff's task to claim the refund. */
#define REFUND_CAUSES(X)                                                                           \
    X(JUDGMENT, "judgment", "判决已生效，被告不直接付给本行的诉讼费由法院退还。")                  \
    X(SETTLEMENT, "settlement", "调解结案，诉讼费减半收取。")                                      \
    X(WITHDRAWAL, "withdrawal", "本案已撤诉，诉讼费减半收取。")                                    \
    X(DISMISSAL, "dismissal", "法院已驳回起诉，诉讼费应予退还。")                                  \
    X(DEEMED_WITHDRAWAL, "deemed_withdrawal", "本案已按撤诉处理，本行已缴纳诉讼费。")              \
    X(REFUSAL, "refusal", "法院未受理本案，本行已缴纳诉讼费。")                                    \
    X(OVERPAYMENT, "overpayment", "本行所缴诉讼费多于法院应收的金额。")

enum court_fee_refund_cause {
#define REFUND_CAUSE_ENUM(constant, name, says) REFUND_##constant,
    REFUND_CAUSES(REFUND_CAUSE_ENUM)
#undef REFUND_CAUSE_ENUM
};
extern const struct fee_refund_cause_texts {
    const char *api_name, *description;
} refund_wording[];

/* What the bank has paid, still owes and gets back of a suit's court fee. Amounts are in fen. A
 * date with the year 0 is absent. */
struct court_fee_status {
    int64_t     paid; /* The amount paid, according to the court or to staff's entries. */
    /* The amount still to pay of the fee that the court reports. */
    int64_t     unpaid;
    /* That and the rest of the entered notices. 0 if any open notice has no known sum. */
    int64_t     to_pay;
    /* The date of a notice that noticed_fees.h does not list, while part of its fee is unpaid. */
    struct date notice_on;
    /* The deadline for paying, until the court confirms that it has the whole fee. */
    struct date pay_by;
    /* A payment that the court has not confirmed yet, without its voucher number. Set only while
     * there is a deadline for paying. */
    struct unconfirmed_fee_payment unconfirmed_payment;

    /* The period in which the court must refund the fee. Set only while a refund is outstanding. */
    struct date                 refund_from, refund_by;
    enum court_fee_refund_cause cause;
    int64_t                     paid_toward_fee, unrefunded_overpayment;
    int64_t                     refunded_part; /* what has arrived of this refund */
    /* False if the amount paid is not available as data, but appears only in a document. */
    bool                        is_sum_known;
    /* The part of the paid fee that the court keeps, or that the defendants must reimburse to the
     * bank. This is a lower bound. It is -1 until staff have entered the judgment's orders. */
    int64_t                     unrefunded;
    /* True if the court keeps at least half of the standard fee for the amount claimed. */
    bool                        is_halved;
    bool is_simplified_procedure; /* the court used the simplified procedure (简易程序) */
};
struct court_fee_status court_fee_status_of_suit(const struct loan_history    *h,
                                                 const struct suit_in_history *suit,
                                                 const struct deadline_rows   *deadlines);
/* Estimates the refund in fen; the court's ruling decides the real amount. `claimed_fen` is the sum
 * claimed, or negative if unknown. Returns -1 if the refund is unknown. */
int64_t court_fee_expected_refund(const struct court_fee_status *fee, int64_t claimed_fen);
/* Estimates how many fen of the court fee are refunded after the bank has lost a suit. Returns -1
 * if no refund is expected. */
int64_t court_fee_refund_for_lost_suit(const struct court_fee_status *fee, int64_t claimed_fen);
