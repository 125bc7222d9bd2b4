/* Gathers what a loan's history knows of a suit's fees, and settles their account
 * (litigation/judged/fee_account.h). The debt, the refunds and the reports read only that account.
 */
#pragma once
#include "app/litigation/history/court_fee_payments.h"
#include "base/buf.h"
#include "litigation/judged/fee_account.h"

struct loan_history;
struct suit_in_history;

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

/* Sets suit->fees, and the fee changes of its debt. Call this after suit->part is set. A failed
 * allocation is reported later by loan_history_check_out_of_memory. */
void        suit_fees_settle(struct loan_history *h, struct suit_in_history *suit);
/* Settles the suits without an operative part. Call this once their receipts are known. */
void        suit_fees_settle_undecided(struct loan_history *h);
enum gz_err suit_fees_if_withdrawn(const struct loan_history *h, const struct suit_in_history *suit,
                                   struct fee_account *out);
/* These append a sentence for a task, or nothing: what a withdrawal would leave with the bank, and
 * what a freeze may yet have to secure. */
enum gz_err suit_fees_describe_withdrawal(const struct loan_history    *h,
                                          const struct suit_in_history *suit, struct buf *out);
enum gz_err suit_fees_describe_open_refund(const struct suit_in_history *suit, struct buf *out);
