/* What a loan's history holds about a suit's court fees: the notices, the payments and their
 * account. Amounts are in fen. */
#pragma once
#include "base/date.h"
#include "litigation/judged/fee_account.h"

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
    struct fee_refunds  refunds;
    struct dated_sums   moves; /* 改向被告追索, once a reviewer has agreed */
};

struct noticed_fee {
    enum fee_kind kind;
    struct date   on, until;   /* the day of receipt, and the last day if staff have stated one */
    int64_t       asked, rest; /* in fen */
    const char   *payment_code;
    const char   *record; /* not cached */
    /* The suit ended, or the bank waived the payment, before the court asked for a later fee. */
    bool          has_lapsed;
};

/* The state of a notice that is not listed here, because the court reports it or it has no sum. */
enum other_fee_notice { OTHER_NOTICE_NONE, OTHER_NOTICE_DUE, OTHER_NOTICE_PAID };

struct noticed_fees {
    struct {
        struct noticed_fee *all; /* oldest first */
        size_t              n;
    } notices;
    enum other_fee_notice other;         /* set only while a listed notice is open */
    const char           *other_code;    /* the code on the newest notice without a sum, or NULL */
    struct date           first_paid_on; /* of a listed fee for the first instance */
    int64_t               claimed;       /* the claim's total in fen, or 0 if unknown */
};

/* Lists the reasons why a court refunds its fee. Each row has an enum constant, its name in the
 * API, and the first sentence of the staff's task to claim the refund. */
#define REFUND_CAUSES(X)                                                                           \
    X(JUDGMENT, "judgment", "判决已生效，被告不直接付给本行的诉讼费由法院退还。")                  \
    X(SETTLEMENT, "settlement", "调解结案，诉讼费减半收取。")                                      \
    X(WITHDRAWAL, "withdrawal", "本案已撤诉，诉讼费减半收取。")                                    \
    X(DISMISSAL, "dismissal", "法院已驳回起诉，诉讼费应予退还。")                                  \
    X(DEEMED_WITHDRAWAL, "deemed_withdrawal", "本案已按撤诉处理，本行已缴纳诉讼费。")              \
    X(REFUSAL, "refusal", "法院未受理本案，本行已缴纳诉讼费。")                                    \
    X(OVERPAYMENT, "overpayment", "本行所缴诉讼费多于法院应收的金额。")                            \
    X(APPEAL, "appeal", "发回重审的，上诉费全部退还；撤回上诉的，退还一半。")

enum court_fee_refund_cause {
#define REFUND_CAUSE_ENUM(constant, name, says) REFUND_##constant,
    REFUND_CAUSES(REFUND_CAUSE_ENUM)
#undef REFUND_CAUSE_ENUM
};

struct suit_fees {
    struct fee_account          account;
    /* Why and from which day the court refunds at the suit's end. The day may be ahead or absent.
     */
    enum court_fee_refund_cause cause;
    struct date                 ended_on;
};
