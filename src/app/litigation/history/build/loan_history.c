#include "app/litigation/history/build/loan_history.h"

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/repayment_settlement_store.h"
#include "app/litigation/history/build/case_identity.h"
#include "app/litigation/history/build/earlier_history.h"
#include "app/litigation/history/build/finished_suits.h"
#include "app/litigation/history/build/shared_case.h"
#include "app/litigation/history/debt/suit_fees.h"
#include "app/litigation/history/doubts/entered_claim.h"
#include "app/litigation/history/doubts/property_tasks.h"
#include "app/litigation/history/doubts/record_checks.h"
#include "app/litigation/history/doubts/stop_tasks.h"
#include "app/litigation/history/gather/court_reported_appeal.h"
#include "app/litigation/history/gather/docket_date_conflicts.h"
#include "app/litigation/history/gather/docket_to_history_events.h"
#include "app/litigation/history/gather/liable_parties_and_collateral.h"
#include "app/litigation/history/gather/manual_loan_events.h"
#include "app/litigation/history/gather/record_events.h"
#include "app/litigation/history/gather/suit_details.h"
#include "app/litigation/history/settle/agreed_repayment_plan.h"
#include "app/litigation/history/settle/judgment_remainder.h"
#include "app/litigation/history/settle/judgments.h"
#include "app/litigation/history/settle/suit_recovered_payment.h"
#include "app/litigation/history/settle/suit_totals.h"
#include "app/litigation/history/settle/unknown_cash.h"
#include "app/litigation/history/state/loan_party_lookup.h"
#include "app/litigation/history/state/upgrade_mark.h"
#include "app/litigation/settings/suit_settings.h"
#include "app/loan/loan_calculation_input.h"
#include "base/beijing.h"
#include "base/wiped_buf.h"
#include "host/host.h"

/* --- deriving events and overdue amounts from the loan's records ------------------------------ */

/* Returns the field's value from the contract's record, or else from the first record that has
 * it. */
static struct bytes find_field_in_loan_records(const struct loan_facts *f, const char *field)
{
    struct bytes text = loan_field_value(f, loan_contract_or_ledger(f), field);
    for (size_t i = 0; text.n == 0 && i < f->rows.records_n; i++)
        text = loan_field_value(f, &f->rows.records[i], field);
    return text;
}

/* --- building a loan's complete history ------------------------------------------------------- */

struct history_sources {
    const struct litigation_context *l;
    const struct loan_facts         *f;
    struct loaded_suit              *already_loaded;
    struct shared_cases             *cases;
    bool                             is_alone; /* the loan's cases are not looked for */
    bool is_asked; /* by another loan of its case (finished_suits.h), so it asks none itself */
};

/* Builds the loan's history from its records and from `a`, the result of calculating its debt. That
 * calculation may be incomplete. */
static enum gz_err run_history_pass(const struct history_sources  *s,
                                    const struct loan_calc_input  *q,
                                    const struct loan_calc_result *a, struct loan_history **out)
{
    const struct litigation_context              *l = s->l;
    const struct loan_facts                      *f = s->f;
    DEFER(loan_history_free) struct loan_history *h = loan_history_new();
    struct reported_appeals                       appeals = {0};
    if (h == NULL) return GZ_MEMORY;
    h->id = pool_copy_string(&h->pool, bytes_str(f->matter));
    h->contract_no = pool_copy_string(&h->pool, find_field_in_loan_records(f, "contract_no"));
    h->borrower = pool_copy_string(&h->pool, find_field_in_loan_records(f, "borrower.name"));
    h->day = q->day;
    h->open_day = earliest_due_day_not_overdue(l->bank, h->day);
    h->is_apart_from_case = s->is_alone;
    TRY(add_notes_and_arrears_to_history(q, a, h));
    note_in_history_copy_balances(f, a, h);
    TRY(add_events_derived_from_records(l, f, s->already_loaded, q, h));
    TRY(docket_events_add_to_history(l, f->matter_id, s->already_loaded, h, &appeals));
    loan_history_label_parties(h);
    TRY(manual_entries_add_to_history(l->db, f, h));
    entered_suit_correct_defendants(h);
    TRY(upgrade_mark_add_to_history(l, f, a, h));
    shared_case_add_to_history(s->cases, h);
    void_entries_spare_marked_suits(&appeals, h);
    TRY(void_entries_mark_events(l->db, &appeals, h));
    TRY(drop_staff_events_contradicted_by_appeals(appeals, h));
    TRY(date_conflicts_resolve(h));
    settlement_derive_effective_dates(h);
    TRY(set_costs_of_suits_filed_on_paper(l, h));
    due_by_complaint_follow_suits(h);
    mark_closed_suits_with_unknown_outcome(h);
    loan_history_mark_demands_not_proved_served(h);
    TRY(void_entries_load_judgments(f, &appeals, h));
    TRY(other_borrower_add_to_history(f, h));
    suit_totals_add_claims(f, h);
    TRY(judgments_add_to_history(l, f, s->already_loaded, a, h));
    TRY(recalculate_remainder(f, *q, h));
    TRY(agreed_plan_add_to_history(l, f, a, h));
    if (judgment_remainder_release_after_plan(h)) TRY(recalculate_remainder(f, *q, h));
    TRY(add_recovered_payments_to_history(f, q, a, h));
    POOL_EACH(suit, h->suits) upgrade_mark_keep_splits(suit);
    suit_totals_add_to_history(f, h);
    book_falls_add_to_history(h);
    suit_fees_settle_undecided(h);
    unknown_cash_add_to_history(f, a, suit_settings_payments_since(l->settings), h);
    TRY(enforcement_agreement_follow(h));
    TRY(property_tasks_add(h));
    TRY(debt_stop_finish_history(h));
    TRY(flag_payments_for_verification(f, q, a, h));
    TRY(entered_claim_check_all(h));
    find_records_naming_party_ambiguously(h, f, a);
    TRY(loan_history_check_out_of_memory(h));
    *out = h;
    h = NULL;
    return GZ_OK;
}

/* Only the history shows that a complaint has made notes due early. The loan is then calculated
 * again with that fact, and the history is built from the new result. */
static enum gz_err build_with_served_complaints(const struct history_sources  *s,
                                                const struct loan_calc_input  *q,
                                                const struct loan_calc_result *a,
                                                struct loan_history          **out)
{
    DEFER(loan_history_free) struct loan_history *first = NULL;
    DEFER(wiped_buf_fini) struct buf              memory = {0};
    struct loan_calc_input                        told = *q;
    struct loan_calc_result                       claim = {0};
    const char                                   *why;
    TRY(run_history_pass(s, q, a, out));
    if ((*out)->served_complaints.n == 0 || q->served_complaints.n > 0) return GZ_OK;
    first = *out;
    *out = NULL;
    told.served_complaints = first->served_complaints;
    if (loan_calculate_claim(&told, &memory, &claim, &why) == GZ_MEMORY) return GZ_MEMORY;
    return run_history_pass(s, &told, &claim, out);
}

/* Likewise, only the history shows that a suit's case has other loans. */
static enum gz_err build_with_shared_cases(struct history_sources         s,
                                           const struct loan_calc_input  *q,
                                           const struct loan_calc_result *a,
                                           struct loan_history          **out)
{
    DEFER(loan_history_free) struct loan_history   *alone = NULL;
    DEFER(shared_case_release) struct shared_cases *cases = NULL;
    if (s.is_alone || s.cases != NULL) return build_with_served_complaints(&s, q, a, out);
    TRY(build_with_served_complaints(&s, q, a, &alone));
    TRY(shared_case_read_all(s.l, s.f->matter_id, alone, &cases));
    s.cases = cases;
    if (cases != NULL) return build_with_served_complaints(&s, q, a, out);
    *out = alone;
    alone = NULL;
    return GZ_OK;
}

static enum gz_err build_loan_history(struct history_sources s, const struct loan_calc_input *q,
                                      const struct loan_calc_result *a, struct loan_history **out)
{
    TRY(build_with_shared_cases(s, q, a, out));
    if (s.is_alone || s.is_asked) return GZ_OK;
    TRY(case_identity_mark_shared(s.l, s.f->matter_id, *out));
    return finished_suits_ask_other_loans(s.l, s.f->matter_id, *out);
}

static enum gz_err calculate_debt_and_build_history(struct history_sources s, struct date today,
                                                    struct loan_history **out)
{
    DEFER(buf_fini) struct buf       given = {0};
    DEFER(wiped_buf_fini) struct buf memory = {0};
    struct loan_calc_input           q = {.day = today};
    struct loan_calc_result          claim = {0};
    const char                      *why;
    TRY(loan_calc_input_from_records(s.f, suit_settings_interest_rules(s.l->settings, s.f), &given,
                                     &q));
    q.remainder = NULL;
    q.served_complaints = (struct served_complaints){0};
    if (loan_calculate_claim(&q, &memory, &claim, &why) == GZ_MEMORY) return GZ_MEMORY;
    return build_loan_history(s, &q, &claim, out);
}

enum gz_err loan_history_build_unasked(const struct litigation_context *l, int64_t loan_id,
                                       struct shared_cases *cases, struct date today,
                                       struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    TRY(loan_history_read_records(l, loan_id, &f));
    return calculate_debt_and_build_history(
        (struct history_sources){l, &f, .cases = cases, .is_asked = true}, today, out);
}

enum gz_err loan_history_build_alone(const struct litigation_context *l, const struct loan_facts *f,
                                     struct date today, struct loan_history **out)
{
    return calculate_debt_and_build_history((struct history_sources){l, f, .is_alone = true}, today,
                                            out);
}

enum gz_err loan_history_build_beside(const struct litigation_context *l, struct loaded_suit *suit,
                                      const struct loan_facts   *f,
                                      const struct loan_history *sibling, struct loan_history **out)
{
    return calculate_debt_and_build_history(
        (struct history_sources){l, f, suit, .cases = sibling->shared_cases}, sibling->day, out);
}

static bool were_records_awaiting_cosignature_omitted(const struct loan_facts *f)
{
    for (size_t i = 0; i < f->rows.records_n; i++)
        if (f->rows.records[i].is_unpublished) return false;
    return f->rows.unpublished > 0;
}

/* Builds the loan's history from its records `f`. If the loan has a repayment plan and `f` omits
 * records that are not cosigned yet, those are loaded too, because a missing payment would make the
 * plan look breached. */
enum gz_err loan_history_build_from_records(const struct litigation_context *l,
                                            const struct loan_facts *f, struct date today,
                                            struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts all = {0};
    TRY(calculate_debt_and_build_history((struct history_sources){l, .f = f}, today, out));
    if ((*out)->plan.offer_number == 0 || !were_records_awaiting_cosignature_omitted(f))
        return GZ_OK;
    loan_history_free(out);
    TRY(loan_history_read_records(l, f->matter_id, &all));
    return calculate_debt_and_build_history((struct history_sources){l, .f = &all}, today, out);
}

enum gz_err loan_history_read(const struct litigation_context *l, int64_t loan_id,
                              struct date today, struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    TRY(loan_history_read_records(l, loan_id, &f));
    return loan_history_build_from_records(l, &f, today, out);
}

enum gz_err loan_history_build_for_suit(const struct litigation_context *l, struct loaded_suit *s,
                                        const struct loan_facts *f, struct date today,
                                        struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts read = {0};
    if (f == NULL) TRY(loan_history_read_records(l, s->row->matter_id, &read));
    return calculate_debt_and_build_history(
        (struct history_sources){l, f == NULL ? &read : f, .already_loaded = s}, today, out);
}

enum gz_err loan_history_build_for_claim(const struct litigation_context *l, struct loaded_suit *s,
                                         const struct loan_facts *f, const struct loan_claim *c,
                                         struct loan_history **out)
{
    DEFER(loan_facts_fini) struct loan_facts all = {0};
    const bool                               is_counted = c->input.day.year != 0;
    if (is_counted && c->input.remainder == NULL && !were_records_awaiting_cosignature_omitted(f))
        return build_loan_history((struct history_sources){l, f, .already_loaded = s}, &c->input,
                                  &c->calculation, out);
    TRY(loan_history_read_records(l, f->matter_id, &all));
    return calculate_debt_and_build_history(
        (struct history_sources){l, &all, .already_loaded = s},
        is_counted ? c->input.day : date_in_beijing(clock_now()), out);
}
