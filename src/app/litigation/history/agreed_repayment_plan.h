/* The latest repayment plan agreed between bank and borrower, compared with the payments received.
 * Every loan history has it as `plan`. Amounts are in fen, and days count from 1970. */
#pragma once
#include "app/litigation/history/repayment_settlement_store.h"
#include "app/loan/loan_claim_calculation.h"

struct litigation_context;
struct loan_history;
struct judged_debt_inputs;

/* A loan's agreed repayment plan and how far it is fulfilled. A cached copy holds only the loan
 * notes covered, the plan's state, and when that state began. */
struct agreed_repayment_plan {
    /* How far the plan is fulfilled. The state is INSTALMENT_PLAN_NONE if no plan was agreed, or if
     * a mediated settlement (调解书) has replaced the plan. */
    struct instalment_plan_status standing;
    int64_t                       offer_number; /* the agreed offer's number; 0 if there is none */
    bool                          is_mediated;
    /* Set if a mediated settlement (调解书) has replaced the repayment plan: the status that the
     * plan would have if it still applied. */
    struct instalment_plan_status status_if_not_replaced;
    /* True if the bank's books show that debt on the plan's loan notes was waived after the plan
     * was offered. */
    bool                          has_waiver;
    struct identifier_list        notes; /* the loan notes that the plan covers */
    /* The debt that the core banking system still shows on the plan's loan notes after the plan, or
     * the mediated settlement (调解书) that replaced it, is fully paid. The bank must waive this
     * amount. For a paid settlement, `standing.since` is the day of payment. */
    int64_t                       remainder_to_waive;

    /* A mediated settlement (调解书) based on this plan states the debt as of this day, and counts
     * only the payments made after it. */
    int32_t cut_off_day;
    /* The fen paid towards the plan's instalments up to the date as of which the court settlement
     * states the debt. */
    int64_t paid_before_cut_off;
    int64_t overdue_principal; /* the principal overdue on the settlement's cut-off day */

    int32_t                             agreed_day;
    /* If the plan is an 执行和解 on paper: the evidence number of its terms, which is cached, and
     * the plan that the loan would have without it. */
    struct bytes                        paper_record;
    const struct agreed_repayment_plan *offered;
};
/* Returns the plan that comes from the loan's offers. An 执行和解 on paper concerns neither these
 * nor a suit about another part of the loan. */
const struct agreed_repayment_plan *agreed_plan_from_offers(const struct agreed_repayment_plan *p);

/* Returns the earliest due date, in days since 1970, that is not yet overdue on `day`. That is
 * normally `day` itself. If `day` is today, it is yesterday until the hour by which the core
 * banking system reports yesterday's payments. */
int32_t     earliest_due_day_not_overdue(const struct bank *bank, struct date day);
/* Sets h->plan to the loan's repayment plan and its state. The rest of the history must be
 * complete. If the plan is fulfilled, adds EVENT_SETTLED for its loan notes. While the plan is
 * running, no judgment counts as enforceable. */
enum gz_err agreed_plan_add_to_history(const struct litigation_context *l,
                                       const struct loan_facts         *f,
                                       const struct loan_calc_result   *calculation,
                                       struct loan_history             *h);

/* Returns the basis for a settlement offer made today: the loan notes that the offer covers, and
 * the payments already deducted from the debt. */
struct notes_and_payments_behind_offer notes_and_payments_for_new_offer(
    const struct loan_facts *f, const struct loan_calc_result *a, const struct loan_history *h,
    struct memory_pool *pool);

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
