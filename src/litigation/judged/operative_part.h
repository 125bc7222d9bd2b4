/* The operative part (判项): what a judgment or court settlement (调解书) orders, as data. Court
 * and bank share it. A plain member needs one row in app/operative_part_fields.c. Sums are fen.
 * Days count from 1970; 0: none. Texts and lists are borrowed, and an absent text is "". Pure. */
#pragma once
#include "litigation/judged/awarded_sums.h"
#include "litigation/judged/defendant_liability.h"
#include "litigation/judged/interest_period.h"
#include "litigation/judged/judged_sums.h"
#include "litigation/judged/judgment_debt.h"
#include "litigation/judged/named_fees.h"
#include "litigation/judged/operative_part_choices.h"
#include "litigation/judged/orders_differences.h"
#include "litigation/judged/paper_outcome.h"
#include "litigation/memory_pool.h"

enum { OPERATIVE_DAYS_MAX = 1200, OPERATIVE_ACCRUALS_MAX = 30 };

struct operative_part {
    enum decision_document_kind document_kind;
    const char                 *case_number;
    const char                 *pdf_hash; /* the SM3 hash of the sealed decision's PDF, in hex */
    struct awarded_sums         sums;
    /* The principal that a judgment leaves open because it was not yet due; -1: not stated. */
    int64_t                     not_due;
    int64_t                     fee_total;
    int64_t preservation_fee, publication_fee; /* 保全费 and 公告费, which fee_total includes */
    bool    is_fee_paid_to_plaintiff; /* the defendants pay their share of the court fee to the
                                         plaintiff */
    int64_t fee_part_to_plaintiff; /* what they pay to the plaintiff if the court gets the rest */
    int64_t outlays_to_plaintiff;  /* 公告费 and the like, of all that they pay to the plaintiff */
    int32_t counted_until;         /* the day up to which the sums run; 0: the paper names none */
    int32_t deducted_until;        /* the day up to which a paper says it has deducted repayments */
    int     day_base;              /* the days in a year for interest: 360 or 365 */
    int     days_to_pay; /* days allowed for payment once the decision is final; -1: not stated */

    /* The adopted repayments that the claim lacks and the sums cover; older files have totals by
     * day. Only the court's file has them. Empty: there are none, or the file does not say. */
    struct dated_sums repayments;
    struct dated_sums declined; /* the recorded repayments that the judge has not deducted */
    bool              has_all_repayments; /* The sums have deducted no others. */

    struct interest_periods periods; /* empty if the decision awards no interest beyond its sums */
    enum interest_end_rule  interest_end;
    int32_t interest_until; /* the last day of interest, if the decision names one */

    /* Only a settlement has instalments and a penalty for late payment (struct
     * late_payment_penalty). */
    struct dated_sums             instalments; /* with the dates as the settlement states them */
    enum missed_instalment_effect on_default;
    enum statutory_delay_interest_rule delay;
    int64_t                            late_sum; /* a fixed penalty for late payment; -1: none */
    const char                        *late_rate;
    int32_t                            late_from;

    struct liable_parties        liable;
    struct collateral_priorities priorities; /* empty if the decision is silent on collateral */
    /* The guarantors owe only what the borrower's own collateral leaves. LAW 民法典#392 */
    bool                         is_collateral_first;
    bool is_fee_on_debtors_only; /* Guarantors and providers do not answer for the court fee. */
    bool is_limit_shared; /* Those of them who have the same limit owe it only once together. */
    bool terminates_contract;
    bool dismisses_rest; /* The judgment dismisses the plaintiff's other claims. */
    const char *other;

    bool        is_compared; /* The sealed paper agrees with this operative part. */
    /* The platform compared the orders as text. Older releases only searched for each figure. */
    bool        is_text_compared;
    const char *reason; /* The judge's reason for confirming a part that is not compared. */
    struct paper_outcome      outcome;
    struct orders_differences differences;
    /* The paper's differing sentences, if it orders something that the fields lack (另有判项). */
    const char               *further_orders;

    /* Only the bank's entries use the remaining members. */
    int64_t                   own_fee; /* the bank's share of the court fee; -1: not entered */
    struct named_fees         named_fees;
    enum stated_payment_order payment_order;
    bool        has_damages;      /* The officer entered liquidated damages, even if they are 0. */
    bool        is_not_due_asked; /* The form had the field `not_due`, which older ones lacked. */
    /* No orders are entered. The debt begins with a confirmed balance, the sums are 0, and the
     * defendants are taken to be liable as they were sued. */
    bool        is_stand_in;
    const char *grounds; /* why the court awarded something other than the claim */
};
/* Returns a struct without any orders, for use as an initial value. */
struct operative_part operative_part_make_empty(enum decision_document_kind document_kind);

/* Returns how much of their share of the fee the defendants pay to the plaintiff. */
int64_t operative_part_fee_to_plaintiff(const struct operative_part *p);
void    operative_part_set_fee_to_plaintiff(struct operative_part *p, int64_t amount);
/* Returns whether a debt can be calculated with the part's rates. */
bool    operative_part_has_usable_rates(const struct operative_part *p);
/* Derives the terms of the debt, without the contract, the payment deadline and the day of
 * bankruptcy. They borrow from `p` and the pool. */
struct judgment_debt_terms operative_part_debt_terms(const struct operative_part *p,
                                                     struct judged_sums judged, int32_t decided_on,
                                                     struct memory_pool *pool);

/* Returns the liable party with the number `party_number`, or NULL if the orders do not name one.
 */
const struct liable_party *operative_part_find_liable_party(const struct operative_part *p,
                                                            int party_number);
bool                       operative_part_grants_priority(const struct operative_part *p, int item);
/* Whether the two parties use up one limit. A party who has a limit shares it with himself. */
bool    operative_part_shares_limit(const struct operative_part *p, const struct liable_party *a,
                                    const struct liable_party *b);
/* Returns the instalment's due day, moved to the next working day if necessary. LAW 民法典#203 */
int32_t instalment_due_day(struct dated_sum instalment);
/* Returns the first instalment due on or after this day, paid or not; NULL if there is none. */
const struct dated_sum *operative_part_next_instalment(const struct operative_part *p, int32_t day);
