/* An agreement made during enforcement (执行和解). Staff enter it as a measure. Its terms are those
 * of a plan agreed in this program, or are typed from the paper and then become the loan's plan
 * (agreed_repayment_plan.h). */
#pragma once
#include "app/litigation/history/loan_history.h"

/* The stored answers to what the last instalment leaves of the debt. */
#define AGREEMENT_ENDS_DEBT   "本案债务全部了结"
#define AGREEMENT_LEAVES_REST "其余债务不免除"

#define AGREEMENT_LATE_ADVICE "和解已履行完毕的，法院不予恢复执行；迟延造成的损失须另行起诉。"

struct enforcement_agreement {
    const struct loan_event      *measure;  /* the suit's newest with the borrower, or NULL */
    const struct judgment_entry  *entry;    /* its typed terms, or NULL */
    struct judged_debt_inputs     schedule; /* only the instalments and the recoveries */
    struct instalment_plan_status standing;
    bool                          is_lifted; /* before it was paid in full */
};
/* The result borrows from the history, which may be a cached one. */
struct enforcement_agreement enforcement_agreement_of(const struct loan_history    *h,
                                                      const struct suit_in_history *suit);
/* Whether the agreement's typed terms are the loan's plan. */
bool                         enforcement_agreement_governs(const struct loan_history          *h,
                                                           const struct enforcement_agreement *a);
/* Replaces h->plan, which must be evaluated, with typed terms that are newer. */
void                         enforcement_agreement_adopt(struct loan_history *h);
/* Adds the stops and tasks that follow from each suit's agreement, once h->plan has had its
 * effects. */
enum gz_err                  enforcement_agreement_follow(struct loan_history *h);
