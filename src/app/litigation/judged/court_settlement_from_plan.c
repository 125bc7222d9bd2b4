#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/judged/court_settlement_from_plan.h"

/* Replaces the complaint's interest with that of the plan's notes on its cut-off day. */
static enum gz_err count_interest_to_cutoff(const struct litigation_context *l, int64_t loan_id,
                                            const struct agreed_repayment_plan *plan,
                                            struct awarded_sums                *sums)
{
    DEFER(loan_history_free) struct loan_history *then = NULL;
    TRY(loan_history_read(l, loan_id, date_of_days(plan->cut_off_day + 1), &then));
    sums->interest = sums->compound = 0;
    POOL_EACH(note, then->notes) {
        if (!identifier_list_contains(plan->notes, bytes_str(note->key))) continue;
        sums->interest += note->overdue.interest;
        sums->compound += note->overdue.compound;
    }
    return GZ_OK;
}

enum gz_err court_settlement_terms_from_agreed_plan(const struct litigation_context *l,
                                                    int64_t                          loan_id,
                                                    const struct loan_history       *history,
                                                    struct judgment_debt_summary    *d)
{
    DEFER(repayment_settlement_fini) struct repayment_settlement s = {0};
    struct settlement_instalment                                 room[OWED_INSTALMENTS_MAX];
    struct dated_sum                                             days[OWED_INSTALMENTS_MAX];
    const int32_t                                                latest =
        days_since_1970_or_zero(suit_summarise_decision(history, d->suit->reference).latest_on);
    /* Do not prefill the court settlement (调解书) from a repayment plan that was breached earlier,
     * because the settlement then has different terms. */
    if (history->plan.offer_number == 0 || history->plan.paper_record.n > 0 ||
        (history->plan.standing.state == INSTALMENT_PLAN_BREACHED &&
         history->plan.standing.since <= latest))
        return GZ_OK;
    TRY(repayment_settlement_read(l->bank, l->db, loan_id, &s));
    if (s.agreed.number == 0 || days_since_1970_or_zero(s.agreed_on) > latest) return GZ_OK;
    const struct settlement_offer due = add_reversed_payments_to_agreed_plan(&s, room);
    const struct settlement_offer plan =
        settlement_offer_deduct_paid(&due, history->plan.paid_before_cut_off, room);
    struct awarded_sums    claimed = d->claim.sums;
    struct operative_part *p = pool_alloc(&d->pool, sizeof *p);
    if (p == NULL) return GZ_MEMORY;
    *p = operative_part_make_empty(DECIDED_BY_SETTLEMENT);
    p->day_base = d->claim.days_per_year;
    p->counted_until = history->plan.cut_off_day;
    claimed.principal = history->plan.overdue_principal;
    claimed.fee = 0;
    if (latest != 0) TRY(count_interest_to_cutoff(l, loan_id, &history->plan, &claimed));
    p->sums = split_total_into_awarded_sums(money_fen(plan.sum), claimed);
    const struct dated_sums dues = settlement_offer_instalments(&plan, days);
    POOL_EACH(one, dues) POOL_APPEND(&d->pool, p->instalments, one);
    const struct liable_party borrower = {loan_history_borrower_key(history),
                                          .liability = LIABLE_DEBTOR};
    if (borrower.key != NULL) POOL_APPEND(&d->pool, p->liable, &borrower);
    d->plan_terms = p;
    return pool_check_for_failed_allocation(&d->pool);
}
