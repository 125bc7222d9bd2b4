#include "app/litigation/filing/debt_shown_to_defendant.h"

#include <string.h>

#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/course/suit_decision.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/debt/money_received_for_suit.h"
#include "app/litigation/history/debt/omitted_delay.h"
#include "app/litigation/history/debt/whole_payments.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/loan_claim_calculation.h"
#include "app/loan/conflicting_borrowers.h"
#include "app/loan/customer_loan_summary.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"

static struct date next_calendar_day(struct date day)
{
    return date_of_days(date_to_days(day) + 1);
}

/* --- calculating what a defendant owes under the loan contract -------------------------------- */

/* Returns a new array with each payment once, or NULL. */
static json_t *payments_json(struct received_payment_list parts)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    DEFER(json_unref) json_t           *list = json_array();
    const struct received_payment_list  payments = whole_payments_join(parts, &pool);
    POOL_EACH(m, payments)
        if (m->amount > 0)
            json_array_append_new(
                list, JSON_OBJECT_OF(PUT("on", m->on), PUT("amount", money_of_fen(m->amount)),
                                     PUT("is_remitted", (bool)(strcmp(m->channel, "减免") == 0)),
                                     PUT_IF(m->is_in_kind, "is_in_kind", json_true())));
    return pool.has_failed ? NULL : json_incref(list);
}

/* Lists the repayments on the suit's loan notes from the date `from` on, sorted by date. */
static json_t *repayments_json(const struct loan_as_seen_by_debtor *view,
                               const struct loan_calc_result *a, struct date from)
{
    DEFER(pool_fini) struct memory_pool pool = {0};
    const struct suit_repayment_filter  scope = {view->facts, .calculation = a};
    const struct suit_in_history       *none = loan_history_suit_by_reference(view->history, "");
    struct received_payment_list        parts = {0};
    for (const struct loan_entry *e = a->entries; e < a->entries + a->entries_n; e++)
        if (e->kind == LOAN_KIND_REPAYMENT && e->use == LOAN_USE_COUNTS && e->note != NULL &&
            e->day >= date_to_days(from) && suit_claims_loan_note(view->served->suit, e->note->no))
            received_payment_list_insert(
                &parts, received_payment_from_repayment(&scope, e, none, &pool), &pool);
    return pool.has_failed ? NULL : payments_json(parts);
}

static bool is_claim_pending(const struct defendant_case_status *status)
{
    return !status->is_decided && status->stage != PARTY_CONCLUDED;
}

static enum gz_err add_contract_debt_to_json(const struct litigation_context     *l,
                                             const struct loan_as_seen_by_debtor *view,
                                             json_t                              *debt)
{
    const struct loan_facts                      *f = view->facts;
    const struct suit_served_on_defendant        *s = view->served;
    const struct date                             today = view->history->day;
    const struct debt_suit_and_party_filter       scope = {.suit = s->reference};
    DEFER(loan_history_free) struct loan_history *tomorrow = NULL;
    DEFER(loan_claim_fini) struct loan_claim      records = {0};
    const struct interest_rules  terms = suit_settings_interest_rules(l->settings, f);
    struct customer_loan_summary loan;
    struct loan_debt             now, next;
    struct date                  cutoff;
    if (view->person->has_no_record || loan_has_conflicting_borrowers(f)) return GZ_OK;
    TRY(date_decode(json_member_bytes(json_object_get(s->suit, "claim"), "cutoff"), &cutoff));
    TRY(loan_claim_calculate(f, terms, next_calendar_day(today), &records));
    TRY(json_put(debt, "payments", repayments_json(view, &records.calculation, cutoff)));
    if (!is_claim_pending(&s->party_status)) return GZ_OK;
    TRY(customer_loan_summary_as_of_today(f, terms, today, &loan));
    TRY(loan_history_build_from_records(l, f, next_calendar_day(today), &tomorrow));
    TRY(loan_debt_on_day(view->history, scope, today, &now));
    TRY(loan_debt_on_day(tomorrow, scope, tomorrow->day, &next));
    /* Show no amount if the contract's debt cannot be calculated reliably. An overdue loan on which
     * nothing is owed also indicates a failed calculation. */
    if (!loan.is_up_to_date || now.basis != DEBT_CONTRACT || now.is_all_sold ||
        now.is_enforced_with_shortfall ||
        (next.sums.total == 0 && loan.overdue_since.year != 0 && !now.is_plan_fulfilled))
        return GZ_OK;
    json_t *owed =
        json_pack("{s:o, s:o, s:s}", "today", json_of_money(money_of_fen(now.sums.total)),
                  "tomorrow", json_of_money(money_of_fen(next.sums.total)), "delay", "0.00");
    return json_put(debt, "owed", owed);
}

/* --- calculating what a defendant owes under the judgment ------------------------------------- */

/* Returns the defendant's heaviest liability under the judgment, or NULL if the judgment does not
 * say. One defendant may have several roles, such as guarantor and mortgagor. The result is "not
 * liable" only if the judgment says so for every role. */
static const struct judgment_debtor *find_defendant_liability(
    const struct defendant_judgment_debt *j)
{
    const struct judgment_debtor *debtor = NULL;
    size_t                        named = 0;
    for (size_t i = 0; i < j->keys.n; i++)
        POOL_EACH(row, j->debt_today->liable) {
            if (strcmp(row->judged.key, j->keys.keys[i]) != 0 ||
                row->judged.liability == LIABLE_UNNAMED)
                continue;
            if (debtor == NULL || row->judged.liability > debtor->judged.liability) debtor = row;
            named++;
            break;
        }
    const bool is_freed = debtor != NULL && debtor->judged.liability == LIABLE_NONE;
    return is_freed && named < j->keys.n ? NULL : debtor;
}

/* Returns true if the court reports that enforcement collected the whole debt. That report
 * overrides the bank's books, which may lag. */
static bool is_enforced_in_full(const struct defendant_case_status *status)
{
    return status->stage == PARTY_ENFORCEMENT_ENDED && status->entry->result == RESULT_PAID;
}

/* Returns true if this defendant owes something other than the total debt: the defendant has paid
 * up to a liability cap, the cap covers principal only, or the defendant's bankruptcy stopped
 * interest earlier than for the other debtors. */
static bool defendant_debt_differs_from_total(const struct judgment_debt_summary *judged,
                                              const struct judgment_debtor       *debtor)
{
    const int32_t own = days_since_1970_or_zero(debtor->bankrupt_on),
                  all = days_since_1970_or_zero(judged->interest_stopped_on);
    return party_has_paid_liability_cap(debtor) || debtor->judged.is_principal_limit ||
           (own != 0 && (all == 0 || own < all));
}

enum gz_err defendant_debt_set_judgment_fields(const struct defendant_judgment_debt *judgment_debt,
                                               const struct defendant_case_status   *status,
                                               json_t                               *debt)
{
    const struct judgment_debt_summary *now = judgment_debt->debt_today;
    const struct judgment_debtor       *debtor = find_defendant_liability(judgment_debt);
    if (!status->may_see_decision || now->operative_part == NULL ||
        now->operative_part->is_stand_in)
        return GZ_OK;
    json_member_set(debt, "further_orders", bytes_str(now->operative_part->further_orders));
    if (debtor == NULL || suit_judgment_is_in_doubt(now->suit)) return GZ_OK;
    const bool is_freed = debtor->judged.liability == LIABLE_NONE;
    const bool has_limit = debtor->judged.limit > 0 && !debtor->judged.is_principal_limit;

    json_t *judged = JSON_OBJECT_OF(
        PUT("part", liability_codes[debtor->judged.liability]),
        PUT("limit", has_limit ? json_of_money(money_of_fen(debtor->judged.limit)) : json_null()),
        PUT_IF(debtor->judged.is_principal_limit, "principal_limit",
               money_of_fen(debtor->judged.limit)),
        PUT_IF(debtor->is_behind_collateral, "collateral_first", json_true()),
        PUT_IF(debtor->has_used_part_of_cap, "limit_left", money_of_fen(debtor->limit_left)),
        PUT("total", money_of_fen(awarded_sums_total(now->operative_part->sums))),
        PUT("asked", now->claim.has_unread_amendment
                         ? json_null()
                         : json_of_money(money_of_fen(now->claim.total))),
        PUT("fee", money_of_fen(now->operative_part->sums.fee)),
        PUT("pay_by", now->calculated.is_in_force ? json_of_date_or_null(now->calculated.pay_by)
                                                  : json_null()),
        PUT_IF(!is_freed && now->suit->waived_fen > 0, "remitted",
               money_of_fen(now->suit->waived_fen)));
    json_t *members =
        JSON_OBJECT_OF(PUT("judged", judged),
                       PUT("payments", is_freed ? json_array() : payments_json(now->received)));
    if (json_object_update_new(debt, members) != 0) return GZ_CORRUPT;
    if (is_freed || now->calculated.stop != NULL || now->calculated.is_enforced_with_shortfall ||
        is_enforced_in_full(status) || defendant_debt_differs_from_total(now, debtor))
        return GZ_OK;
    /* The page presents this sum as all that is needed to pay the debt off. */
    if (omitted_delay_exists(now->suit, &now->calculated)) return GZ_OK;
    json_t *owed = JSON_OBJECT_OF(PUT("today", money_of_fen(now->owed.total)),
                                  PUT("tomorrow", judgment_debt->total_tomorrow),
                                  PUT("delay", money_of_fen(now->owed.delay_interest)));
    return json_object_set_new(debt, "owed", owed) == 0 ? GZ_OK : GZ_CORRUPT;
}

static enum gz_err add_judgment_debt_to_json(const struct litigation_context     *l,
                                             const struct loan_as_seen_by_debtor *view,
                                             json_t                              *debt)
{
    const struct suit_served_on_defendant                         *s = view->served;
    const struct date                                              today = view->history->day;
    DEFER(suit_fini) struct suit                                   suit = {0};
    DEFER(judgment_debt_summary_fini) struct judgment_debt_summary now = {0};
    struct loan_debt                                               next;
    TRY(suit_get(l->db, bytes_str(s->reference), &suit));
    DEFER(loaded_suit_fini) struct loaded_suit loaded = loaded_suit_init(l->bank, l->db, &suit);
    TRY(judgment_debt_summary_read(l, &loaded, view->history, today, &now));
    TRY(loan_debt_on_day(view->history, (struct debt_suit_and_party_filter){.suit = suit.reference},
                         next_calendar_day(today), &next));
    const struct defendant_judgment_debt j = {&now, money_of_fen(next.sums.total),
                                              history_party_keys_of_person(view, s->reference)};
    TRY(defendant_debt_set_judgment_fields(&j, &s->party_status, debt));
    /* Once the debt is sold, no amount owed is shown, because the bank does not see payments to the
     * buyer. */
    return !next.is_all_sold || json_object_set(debt, "owed", json_null()) == 0 ? GZ_OK : GZ_MEMORY;
}

/* --- assembling the JSON of all amounts that a defendant is shown ----------------------------- */

/* Logs and ignores a failed calculation, so that the defendant still sees the suit and its
 * deadlines. */
static enum gz_err log_and_ignore_calculation_error(enum gz_err e)
{
    if (e == GZ_OK || e == GZ_MEMORY || e == GZ_IO || e == GZ_BUSY) return e;
    if (e != GZ_MISSING) log_line(LOG_WARNING, "phone", "a sum cannot be told: %s", err_name(e));
    return GZ_OK;
}

enum gz_err defendant_debt_calculate_json(const struct litigation_context     *l,
                                          const struct loan_as_seen_by_debtor *loan, json_t **out)
{
    DEFER(json_unref) json_t *debt = json_pack("{s:[], s:n, s:n}", "payments", "owed", "judged");
    const struct defendant_case_status *at = &loan->served->party_status;
    const bool is_withdrawn = at->stage == PARTY_WITHDRAWN || at->stage == PARTY_DEEMED_WITHDRAWN;
    if (debt == NULL) return GZ_MEMORY;
    if (loan->history != NULL && at->stage != PARTY_DROPPED)
        TRY(log_and_ignore_calculation_error(add_contract_debt_to_json(l, loan, debt)));
    if (loan->history != NULL && at->may_see_decision && !is_withdrawn)
        TRY(log_and_ignore_calculation_error(add_judgment_debt_to_json(l, loan, debt)));
    *out = json_incref(debt);
    return GZ_OK;
}
