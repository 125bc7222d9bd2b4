/* How far a loan's repayment plan, a decision's instalments or an 执行和解 are paid. */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/state/history.h"

/* An agreement made during enforcement (执行和解). Staff enter it as a measure. Its terms are those
 * of a plan agreed in this program, or are typed from the paper and then become the loan's plan
 * (agreed_repayment_plan.h). */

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
/* Whether the loan's plan comes from an offer, and is the suit's 执行和解: the one of `measure`, or
 * without a measure one that was agreed during the enforcement. */
bool                         enforcement_agreement_is_offer(const struct loan_history    *h,
                                                            const struct suit_in_history *suit,
                                                            const struct loan_event      *measure);

/* Returns the plan that comes from the loan's offers. An 执行和解 on paper concerns neither these
 * nor a suit about another part of the loan. */
const struct agreed_repayment_plan *agreed_plan_from_offers(const struct agreed_repayment_plan *p);

/* Returns how far the instalments ordered by a judgment or mediated settlement (调解书) are paid.
 * Unless `per_instalment` is NULL, that array receives the state of each instalment. */
struct instalment_plan_status judgment_instalment_status(const struct loan_history       *h,
                                                         const struct judged_debt_inputs *judged,
                                                         struct instalment_status *per_instalment);
/* Returns the first day on which the repayment plan or a mediated settlement (调解书) is breached
 * if no further payment arrives; year 0 if there is none. The breach takes effect only after that
 * day's payment report is due (setting files_in_by). */
struct date                   agreed_plan_next_breach_day(const struct loan_history *h);

/* Returns true if the repayment plan is running or fulfilled. Staff must then give a reason for
 * sending the debtor a letter or suing. */
static inline bool agreed_plan_is_in_force(const struct agreed_repayment_plan *p)
{
    return p->standing.state == INSTALMENT_PLAN_RUNNING ||
           p->standing.state == INSTALMENT_PLAN_FULFILLED;
}
/* Returns true if a fulfilled repayment plan has ended the debt on this loan note by this day. */
bool    agreed_plan_has_settled_note(const struct agreed_repayment_plan *p, const char *note,
                                     struct date day);
/* Returns a number that changes whenever the repayment plan or its state does, to detect outdated
 * documents. It is 0 without a plan. */
int64_t agreed_plan_version_number(const struct agreed_repayment_plan *p);
