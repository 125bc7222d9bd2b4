#include "app/litigation/filing/calculate_payment_due.h"

static struct payment_due no_payment_due(enum payment_due_basis basis)
{
    return (struct payment_due){.kind = PAY_NOTHING, .ground = basis};
}

/* --- calculating the payment due under the loan contract -------------------------------------- */

/* LAW 民法典#687, 410
 * A general guarantor, or an owner who only gave collateral, is not asked to pay arrears. */
static struct payment_due payment_due_for_arrears(const struct payer_liability *payer,
                                                  struct payment_due            due)
{
    if (payer->liability == LIABLE_GENERAL) return no_payment_due(GROUND_SECONDARY);
    if (payer->liability == LIABLE_COLLATERAL) return no_payment_due(GROUND_ASSET);
    if (due.amount == 0) return (struct payment_due){.kind = PAY_UNKNOWN, due.ground};
    due.by = payer->today;
    due.is_capped = payer->max_liability > 0 && payer->max_liability < due.amount;
    if (due.is_capped) due.amount = payer->max_liability;
    return due;
}

struct payment_due payment_due_under_contract(const struct payer_liability       *payer,
                                              const struct customer_loan_summary *loan,
                                              int64_t                             arrears)
{
    const int64_t due = loan->is_up_to_date ? arrears : 0;
    const bool    is_due = loan->overdue_since.year != 0;
    if (is_due &&
        days_since_1970_or_zero(loan->overdue_since) < days_since_1970_or_zero(payer->today))
        return payment_due_for_arrears(
            payer, (struct payment_due){.kind = loan->next_due.year == 0 ? PAY_WHOLE : PAY_OVERDUE,
                                        GROUND_CONTRACT,
                                        due});
    if (payer->liability != LIABLE_DEBTOR) return (struct payment_due){0};
    const struct date by = is_due ? payer->today : loan->next_due;
    if (!loan->is_up_to_date || (is_due && due == 0))
        return (struct payment_due){.kind = PAY_UNKNOWN, .by = by};
    if (by.year == 0) return (struct payment_due){0};
    return (struct payment_due){
        .kind = PAY_SCHEDULED, .amount = is_due ? due : money_fen(loan->next_sum), .by = by};
}

/* --- calculating the payment due under a court's decision ------------------------------------- */

static struct payment_due next_instalment_due(const struct payer_liability        *payer,
                                              const struct instalment_plan_status *terms,
                                              enum payment_due_basis               basis)
{
    if (payer->liability != LIABLE_DEBTOR) return no_payment_due(basis);
    return (struct payment_due){.kind = PAY_INSTALMENT,
                                basis,
                                terms->next_instalment.amount,
                                date_of_days(terms->next_instalment.day)};
}

/* Returns what a person must pay under a mediated settlement (调解书), and by when. A missed
 * instalment does not always make the later ones due at once. */
static struct payment_due payment_due_under_mediation(const struct facts_for_payment_due *c,
                                                      struct payment_due full_payment,
                                                      struct date        today)
{
    const struct judgment_debt *own = &c->party_share.sums;
    const bool                  is_in_default =
        c->mediation_terms.state == INSTALMENT_PLAN_BREACHED && c->party_share.is_in_force &&
        own->overdue > 0 &&
        (own->overdue == own->total || c->mediation_terms.next_number == 0 ||
         c->mediation_terms.next_instalment.day < days_since_1970_or_zero(today));
    if (is_in_default) {
        full_payment.kind = own->overdue < own->total ? PAY_OVERDUE : PAY_WHOLE;
        full_payment.ground = GROUND_MEDIATION_BROKEN;
        full_payment.amount = own->overdue;
        full_payment.by = today;
        return full_payment;
    }
    /* All instalments are paid. Only interest or the court fee remains, which is due at once. */
    if (c->mediation_terms.next_number == 0) return full_payment;
    struct payment_due next =
        next_instalment_due(&(struct payer_liability){.liability = c->party_share.liability},
                            &c->mediation_terms, GROUND_MEDIATION);
    if (next.amount > own->total) next.amount = own->total;
    return next;
}

static struct payment_due payment_due_under_decision(const struct payer_liability       *payer,
                                                     const struct facts_for_payment_due *c)
{
    const struct loan_debt *own = &c->party_share;
    if (c->is_appealed && (c->is_served || c->is_decision_served))
        return no_payment_due(GROUND_APPEALED);
    if (!c->is_decision_served) return (struct payment_due){.kind = PAY_UNKNOWN};
    const struct date by = c->debt.is_in_force ? c->debt.pay_by : (struct date){0};
    /* If staff have not entered the judgment's terms, the payment period is unknown, and the
     * calculated deadline is just the judgment's effective date. So show the deadline only if it is
     * later than that date. */
    if (own->basis == DEBT_UNKNOWN)
        return (struct payment_due){.kind = PAY_UNKNOWN,
                                    GROUND_JUDGMENT,
                                    .by = days_since_1970_or_zero(by) >
                                                  days_since_1970_or_zero(c->debt.effective_on)
                                              ? by
                                              : (struct date){0}};
    if (own->sums.total == 0 && !own->sums.lacks_late_penalty_figures)
        return no_payment_due(own->liability_cap > 0 || c->debt.sums.total > 0 ? GROUND_SETTLED
                                                                               : GROUND_FREED);
    if (own->liability == LIABLE_COLLATERAL) return no_payment_due(GROUND_ASSET);
    if (own->liability == LIABLE_GENERAL && !c->has_no_assets)
        return no_payment_due(GROUND_SECONDARY);
    if (own->is_behind_collateral && !c->has_no_assets)
        return no_payment_due(GROUND_COLLATERAL_FIRST);
    const enum payment_due_basis ground =
        own->basis == DEBT_SETTLEMENT ? GROUND_MEDIATION : GROUND_JUDGMENT;
    if (own->sums.total == 0) return (struct payment_due){.kind = PAY_UNKNOWN, ground};
    const struct payment_due all = {PAY_JUDGED,
                                    ground,
                                    own->sums.total,
                                    by,
                                    .is_estimate = own->is_estimate,
                                    .is_capped = own->sums.total < c->debt.sums.total};
    return c->mediation_terms.state == INSTALMENT_PLAN_NONE
               ? all
               : payment_due_under_mediation(c, all, payer->today);
}

/* --- choosing between the amounts due under a repayment plan, a suit and a decision ----------- */

/* Returns what a person must pay as if there were no settlement plan. A suit's costs are included
 * only after the person is served, because the costs would reveal the suit. */
static struct payment_due payment_due_ignoring_settlement_plan(
    const struct payer_liability *payer, const struct facts_for_payment_due *c)
{
    if (c->is_decided) return payment_due_under_decision(payer, c);
    const bool    is_known = c->are_records_complete && c->debt.basis == DEBT_CONTRACT &&
                             !c->debt.has_unreliable_records;
    const int64_t total =
        c->is_served ? c->debt.sums.total : loan_sums_total(c->debt.contract_debt);
    if (c->debt.basis == DEBT_CONTRACT && total == 0) return (struct payment_due){0};
    return payment_due_for_arrears(
        payer, (struct payment_due){.kind = PAY_WHOLE,
                                    c->is_served ? GROUND_CLAIM : GROUND_CONTRACT,
                                    is_known ? total : 0});
}

struct payment_due payment_due_under_plan_or_suit(const struct payer_liability       *payer,
                                                  const struct facts_for_payment_due *c)
{
    if (c->party_share.liability == LIABLE_NONE) return no_payment_due(GROUND_FREED);
    if (c->debt.is_enforced_with_shortfall)
        return no_payment_due(c->is_decision_served ? GROUND_ENFORCED : GROUND_SETTLED);
    if (c->plan.state == INSTALMENT_PLAN_FULFILLED && c->debt.is_plan_fulfilled &&
        c->debt.sums.total == 0)
        return no_payment_due(GROUND_PLAN_KEPT);
    if (c->is_decided && c->debt.sums.paid_on != OWED_NEVER) return no_payment_due(GROUND_SETTLED);
    if (c->debt.is_all_sold) return (struct payment_due){.kind = PAY_UNKNOWN, GROUND_SOLD};
    struct payment_due due = payment_due_ignoring_settlement_plan(payer, c);
    if (c->plan.state == INSTALMENT_PLAN_RUNNING && due.ground != GROUND_FREED) {
        struct payment_due next = next_instalment_due(payer, &c->plan, GROUND_PLAN);
        next.debt_if_plan_broken = due.amount;
        if (c->debt.stop != NULL && next.kind != PAY_NOTHING)
            return (struct payment_due){PAY_UNKNOWN, GROUND_PLAN, .by = next.by};
        return next;
    }
    const bool is_broken =
        c->plan.state == INSTALMENT_PLAN_BREACHED &&
        (!c->is_decision_served || c->plan.since > days_since_1970_or_zero(c->decided_on));
    if (is_broken && due.kind != PAY_NOTHING) due.ground = GROUND_PLAN_BROKEN;
    return is_broken || c->is_served || c->is_decided ? due : (struct payment_due){0};
}

struct date payment_deadline_under_decision(const struct payment_due           *due,
                                            const struct facts_for_payment_due *c)
{
    if (!c->is_decision_served || !c->debt.is_in_force) return (struct date){0};
    if (due->ground == GROUND_JUDGMENT || due->ground == GROUND_MEDIATION) return due->by;
    const bool is_bound = due->ground == GROUND_SECONDARY ||
                          due->ground == GROUND_COLLATERAL_FIRST || due->ground == GROUND_ASSET ||
                          due->ground == GROUND_PLAN_BROKEN || due->ground == GROUND_SOLD;
    return is_bound ? c->debt.pay_by : (struct date){0};
}
