#include "litigation/loan/loan_events_from_records.h"

#include "litigation/loan/loan_calculation_state.h"
#include "litigation/loan/loan_note_default.h"
#include "litigation/loan/loan_remainder.h"
#include "litigation/loan/note_basis.h"
#include "litigation/repayment_method_wording.h"

struct loan_event_derivation_state {
    /* The loan's calculation. It is dated tomorrow, so that today's records are included. */
    struct loan_calculation   *calculation;
    int32_t                    today;
    struct bytes               contract_no;
    size_t                     cap;
    struct derived_loan_events derived;
};

static void add_derived_event(struct loan_event_derivation_state *x,
                              struct derived_loan_event           event)
{
    struct derived_loan_events *derived = &x->derived;
    if (derived->n == x->cap) {
        const size_t               cap = 2 * x->cap + 16;
        struct derived_loan_event *events = arena_array(x->calculation->arena, cap, sizeof *events);
        x->calculation->is_full |= events == NULL;
        if (events == NULL) return;
        if (derived->n > 0) memcpy(events, derived->events, derived->n * sizeof *events);
        derived->events = events;
        x->cap = cap;
    }
    derived->events[derived->n++] = event;
}
#define ADD_DERIVED(x, constant, n, ...)                                                           \
    add_derived_event(                                                                             \
        (x), (struct derived_loan_event){.kind = EVENT_##constant, .note = (n)->no, __VA_ARGS__})

static void move_next_check_day_earlier(struct loan_event_derivation_state *x, int32_t day)
{
    if (day > x->today && day < x->derived.recheck_on) x->derived.recheck_on = day;
}

static bool notice_was_delivered(const struct loan_entry *notice)
{
    return loan_entry_text_is(notice, LOAN_DELIVERY, "已送达") ||
           loan_entry_text_is(notice, LOAN_DELIVERY, "已签收");
}

/* Whether the record concerns this loan note. Records that are not linked to any note, for example
 * because the drawdown is unreadable, are matched by note number. */
static bool record_concerns_loan_note(struct loan_calculation *c, const struct loan_entry *e,
                                      const struct loan_note *n)
{
    if (loan_entry_applies_to_note(e, n)) return true;
    return e->use == LOAN_USE_UNMATCHED &&
           bytes_eq(loan_normalise_document_number(c, loan_entry_text(e, LOAN_NOTE_NO)),
                    n->normalised_no);
}

/* --- adding events for a loan note's drawdown and changes of maturity ------------------------- */

/* Returns the loan note's maturity under one of its repayment plans: normally the last instalment's
 * day. If the first plan leaves principal unscheduled, the end of the drawdown's term applies
 * instead. */
static int32_t maturity_under_plan(const struct loan_note *n, size_t plan_index)
{
    const struct loan_repayment_plan *plan = &n->plans[plan_index];
    const int32_t                     last = plan->rows[plan->n - 1].due;
    const int32_t                     end = loan_entry_day(n->drawdown, LOAN_TERM_END);
    int64_t                           rest = n->drawn;
    if (plan_index + 1 == n->plans_n) return n->maturity;
    for (size_t i = 0; i < plan->n; i++) rest -= plan->rows[i].principal;
    return plan_index == 0 && rest > LOAN_LITTLE_FEN && end > last ? end : last;
}

/* Adds an event for each supplementary agreement dated in [from, to) that postpones the loan note's
 * maturity. An agreement affects the note only if the note was due at the end of the contract's
 * term. */
static void add_extension_agreement_events(struct loan_event_derivation_state *x,
                                           const struct loan_note *n, int32_t from, int32_t to,
                                           int32_t *maturity)
{
    const struct parsed_loan_record_list *all =
        &x->calculation->entries_by_kind[LOAN_KIND_CONTRACT];
    int32_t end = 0;
    for (size_t i = 0; i < all->n && all->list[i]->day < to; i++) {
        const struct loan_entry *e = all->list[i];
        const int32_t            agreed = loan_entry_day(e, LOAN_TERM_END);
        if (e->use != LOAN_USE_COUNTS) continue;
        if (end > 0 && e->day >= from && end == *maturity && agreed > end) {
            ADD_DERIVED(x, EXTENDED, n, .on = e->day, .until = agreed);
            *maturity = agreed;
        }
        end = agreed;
    }
}

/* Adds events for the loan note's drawdown and each change of its maturity, and returns the final
 * maturity. A change to an earlier date counts too, because the limitation period then starts
 * earlier. */
static int32_t add_drawdown_and_maturity_events(struct loan_event_derivation_state *x,
                                                const struct loan_note             *n)
{
    int32_t maturity = n->plans_n > 0 ? maturity_under_plan(n, 0) : n->maturity, from = n->drawn_on;
    const int32_t first = loan_note_first_maturity(n);
    ADD_DERIVED(x, LENT, n, .on = n->drawn_on, .until = first < maturity ? first : maturity);
    /* Its day is unknown. A later one might cancel an acceleration. */
    if (first < maturity) ADD_DERIVED(x, EXTENDED, n, .on = n->drawn_on, .until = maturity);
    for (size_t i = 1; i < n->plans_n; i++) {
        const int32_t day = n->plans[i].day > from ? n->plans[i].day : from;
        const int32_t planned = maturity_under_plan(n, i);
        add_extension_agreement_events(x, n, from, day, &maturity);
        if (planned != maturity) ADD_DERIVED(x, EXTENDED, n, .on = day, .until = planned);
        maturity = planned;
        from = day;
    }
    add_extension_agreement_events(x, n, from, LOAN_NEVER, &maturity);
    return maturity;
}

/* Adds an event for every notice or complaint that accelerates the note. It is used if the claim
 * calculation does not know the note's real maturity. The deadline rules decide later which notice
 * takes effect. */
static void add_acceleration_notice_events(struct loan_event_derivation_state *x,
                                           const struct loan_note             *n)
{
    const struct parsed_loan_record_list *notices =
        &x->calculation->entries_by_kind[LOAN_KIND_NOTICE];
    for (size_t i = 0; i < notices->n; i++) {
        const struct loan_entry *e = notices->list[i];
        if (loan_entry_is_acceleration(e) && notice_was_delivered(e) &&
            record_concerns_loan_note(x->calculation, e, n) &&
            loan_record_is_about_borrower(x->calculation, e))
            ADD_DERIVED(x, CALLED, n, .on = loan_entry_day(e, LOAN_DELIVERED_AT));
    }
    const struct served_complaints complaints = x->calculation->input->served_complaints;
    for (size_t i = 0; i < complaints.n; i++)
        if (note_is_declared_due_by(x->calculation, n, &complaints.all[i]))
            ADD_DERIVED(x, CALLED, n, .on = complaints.all[i].day);
}

/* --- adding events for a loan note's default and payoff --------------------------------------- */

static int32_t find_bank_stated_default_day(struct loan_calculation *c, const struct loan_note *n)
{
    int32_t first = LOAN_NEVER;
    for (const struct loan_entry *e = c->entries; e < c->entries + c->input->records_n; e++) {
        if (!loan_entry_has_field(e, LOAN_OVERDUE_SINCE) || !record_concerns_loan_note(c, e, n))
            continue;
        const int32_t day = loan_entry_day(e, LOAN_OVERDUE_SINCE);
        if (day < first && (e->note == n || day >= n->drawn_on)) first = day;
    }
    return first;
}

/* Returns the day on which the bank recorded the loan note as paid off (结清), or LOAN_NEVER. A
 * status record without a note number does not cover a note that was drawn after it. */
static int32_t find_bank_stated_payoff_day(struct loan_calculation *c, const struct loan_note *n)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_STATUS];
    for (size_t i = 0; i < all->n; i++) {
        const struct loan_entry *e = all->list[i];
        if (loan_entry_text_is(e, LOAN_STATUS, "结清") && e->day >= n->drawn_on &&
            record_concerns_loan_note(c, e, n))
            return e->day;
    }
    return LOAN_NEVER;
}

/* Adds the events for a loan note's missed payment and its full repayment. An amount due today is
 * not missed yet. */
/* Returns the latest possible day of a default that the books do not date, or else 0. */
static int32_t latest_day_of_undated_default(const struct loan_note *n, int32_t earliest)
{
    return n->books != NULL && earliest < n->overdue_since ? n->overdue_since : 0;
}

static void add_default_and_payoff_events(struct loan_event_derivation_state *x,
                                          const struct loan_note *n, int32_t missed_on,
                                          int32_t repaid_on)
{
    const int32_t recorded = find_bank_stated_payoff_day(x->calculation, n);
    const int32_t settled_on = recorded < repaid_on ? recorded : repaid_on;
    if (missed_on < x->today && missed_on <= settled_on)
        ADD_DERIVED(x, MISSED, n, .on = missed_on,
                    .until = latest_day_of_undated_default(n, missed_on));
    if (missed_on != LOAN_NEVER) move_next_check_day_earlier(x, missed_on + 1);
    if (settled_on != LOAN_NEVER) ADD_DERIVED(x, SETTLED, n, .on = settled_on);
}

/* Whether an accelerated loan note has been paid off. Interest that the repayment plan schedules
 * after the acceleration is ignored, because penalty interest replaces it. */
static bool is_paid_after_acceleration(const struct loan_calculation *c, const struct loan_note *n)
{
    if (n->accelerated_on == LOAN_NEVER || n->overdue_since == LOAN_NEVER ||
        n->drawn - value_timeline_value_on_day(&n->repaid, n->overdue_since - 1) > LOAN_LITTLE_FEN)
        return false;
    const int64_t lacking = note_arrears_on_day(n, n->accelerated_on, c->day - 1).interest;
    return lacking - note_interest_between_days(&n->bearing_principal, &n->rates, n->accelerated_on,
                                                n->maturity, n->day_base) <=
           LOAN_LITTLE_FEN;
}

/* Sets *out to the loan note's default date, or LOAN_NEVER. Arrears that are too small to sue on
 * are ignored, but arrears whose amount cannot be calculated count as a default. */
static enum gz_err calculate_note_default_day(struct loan_calculation *c, struct loan_note *n,
                                              int32_t *out)
{
    c->is_undecided = false;
    c->too_large = NULL;
    const enum gz_err e = note_basis_calculate(c, n);
    if (e == GZ_MEMORY || n->rates.n == 0) return e;
    const bool is_owed = e != GZ_OK || c->is_undecided || n->is_sued;
    if (n->books != NULL) *out = is_owed ? n->books->earliest_default_day : LOAN_NEVER;
    else *out = is_owed && !is_paid_after_acceleration(c, n) ? n->overdue_since : LOAN_NEVER;
    return GZ_OK;
}

static int32_t find_fully_repaid_day(const struct loan_note *n)
{
    if (n->books != NULL && n->books->balance.principal <= LOAN_LITTLE_FEN)
        return n->books->balance.day;
    if (n->payments_n == 0) return LOAN_NEVER;
    const struct loan_entry *last = n->payments[n->payments_n - 1];
    const bool               is_left =
        n->drawn - value_timeline_value_on_day(&n->repaid, last->day) > LOAN_LITTLE_FEN;
    const bool is_mere_rest = n->overdue_since != LOAN_NEVER &&
                              loan_entry_has_field(last, LOAN_BALANCE) &&
                              loan_entry_numeric_value(last, LOAN_BALANCE) == 0;
    return !is_left || is_mere_rest ? last->day : LOAN_NEVER;
}

static bool lacks_needed_repayment_plan(const struct loan_calculation *c, const struct loan_note *n)
{
    const bool has_interest_days = n->rows[0].interest > 0;
    return n->plans_n == 0 && !has_interest_days &&
           !bytes_eq(repayment_method_from_bank_text(note_recorded_repayment_method(c, n))
                         .court_form_label,
                     BYTES_LIT(REPAID_AT_ONCE));
}

static enum gz_err add_events_of_loan_note(struct loan_event_derivation_state *x,
                                           struct loan_note                   *n)
{
    int32_t missed_on = LOAN_NEVER;
    TRY(calculate_note_default_day(x->calculation, n, &missed_on));
    if (add_drawdown_and_maturity_events(x, n) > n->maturity) add_acceleration_notice_events(x, n);
    else if (n->accelerated_on != LOAN_NEVER) ADD_DERIVED(x, CALLED, n, .on = n->accelerated_on);
    const int32_t repaid_on = missed_on == LOAN_NEVER ? find_fully_repaid_day(n) : LOAN_NEVER;
    if (repaid_on == LOAN_NEVER && n->books == NULL &&
        lacks_needed_repayment_plan(x->calculation, n)) {
        const int32_t recorded = find_bank_stated_default_day(x->calculation, n);
        if (recorded < missed_on) missed_on = recorded;
    }
    if (missed_on == LOAN_NEVER)
        move_next_check_day_earlier(x, note_next_possible_default_day(x->calculation, n));
    add_default_and_payoff_events(x, n, missed_on, repaid_on);
    return GZ_OK;
}

/* --- adding events for loan notes whose claim cannot be calculated ---------------------------- */

/* Adds the events of a loan note that cannot be calculated. They are taken from the single record
 * `e`: an unreadable drawdown, or the contract of a loan without drawdowns. */
static void add_events_of_uncalculable_loan_note(struct loan_event_derivation_state *x,
                                                 const struct loan_entry            *e,
                                                 struct bytes                        note_number)
{
    const int32_t          end = (int32_t)loan_entry_numeric_value(e, LOAN_TERM_END);
    const struct loan_note n = {.drawdown = e->kind == LOAN_KIND_DRAWDOWN ? e : NULL,
                                .no = note_number,
                                .normalised_no =
                                    loan_normalise_document_number(x->calculation, note_number),
                                .drawn_on = e->day > 0 ? e->day : end,
                                .maturity = end};
    if (note_number.n == 0 || n.drawn_on == 0) return;
    const int32_t maturity = add_drawdown_and_maturity_events(x, &n),
                  recorded = find_bank_stated_default_day(x->calculation, &n);
    add_acceleration_notice_events(x, &n);
    add_default_and_payoff_events(
        x, &n, recorded == LOAN_NEVER && maturity > 0 ? maturity : recorded, LOAN_NEVER);
}

static bool has_drawdown_event_for_note(const struct loan_event_derivation_state *x,
                                        struct bytes                              no)
{
    const struct bytes folded = loan_normalise_document_number(x->calculation, no);
    for (size_t i = 0; i < x->derived.n; i++) {
        const struct derived_loan_event *t = &x->derived.events[i];
        if (t->kind == EVENT_LENT &&
            bytes_eq(loan_normalise_document_number(x->calculation, t->note), folded))
            return true;
    }
    return false;
}

static void add_events_of_unreadable_drawdowns(struct loan_event_derivation_state *x)
{
    const struct parsed_loan_record_list *contracts =
        &x->calculation->entries_by_kind[LOAN_KIND_CONTRACT];
    const struct loan_entry *contract = contracts->n > 0 ? contracts->list[0] : NULL;
    for (size_t i = 0; i < x->calculation->input->records_n; i++) {
        const struct loan_entry *e = &x->calculation->entries[i];
        const struct bytes       no = loan_entry_text(e, LOAN_NOTE_NO);
        if (e->use != LOAN_USE_UNREADABLE) continue;
        if (e->kind == LOAN_KIND_CONTRACT && contract == NULL) contract = e;
        if (e->kind == LOAN_KIND_DRAWDOWN && !has_drawdown_event_for_note(x, no))
            add_events_of_uncalculable_loan_note(x, e, no);
    }
    if (x->derived.n == 0 && contract != NULL)
        add_events_of_uncalculable_loan_note(x, contract, x->contract_no);
}

/* --- adding events for payment demands and repayments ----------------------------------------- */

/* Adds the event for a demand for payment. If the notice names an unknown loan note, it applies to
 * all notes, and its delivery counts as not proved. */
static void add_payment_demand_event(struct loan_event_derivation_state *x,
                                     const struct loan_entry            *e)
{
    const int32_t day = loan_entry_day(e, LOAN_DELIVERED_AT);
    if (loan_entry_text_is(e, LOAN_DELIVERY, "无人接听")) return;
    if (loan_entry_is_acceleration(e)) move_next_check_day_earlier(x, day);
    add_derived_event(x, (struct derived_loan_event){
                             .kind = EVENT_DEMAND,
                             .on = day,
                             .note = e->note != NULL ? e->note->no : (struct bytes){0},
                             .is_delivered = notice_was_delivered(e) && e->use == LOAN_USE_COUNTS,
                             .entry = e});
}

/* Adds the event for a repayment. A waiver by the bank (减免) is skipped: it is not a debtor's
 * payment, so it restarts no limitation period. */
static void add_repayment_event(struct loan_event_derivation_state *x, const struct loan_entry *e)
{
    if (e->use == LOAN_USE_AFTER_CALCULATION_DATE) move_next_check_day_earlier(x, e->day);
    if (e->use != LOAN_USE_COUNTS || loan_entry_has_field(e, LOAN_REVERSES) ||
        loan_entry_text_is(e, LOAN_CHANNEL, "减免") ||
        loan_sums_total(loan_sums_of_repayment(e)) == 0)
        return;
    add_derived_event(
        x, (struct derived_loan_event){.kind = EVENT_PAID,
                                       .on = e->day,
                                       .note = e->note != NULL ? e->note->no : (struct bytes){0},
                                       .entry = e});
}

static void add_events_not_tied_to_one_note(struct loan_event_derivation_state *x)
{
    for (size_t i = 0; i < x->calculation->input->records_n; i++) {
        const struct loan_entry *e = &x->calculation->entries[i];
        if (e->use == LOAN_USE_UNREADABLE) continue;
        if (e->kind == LOAN_KIND_NOTICE) add_payment_demand_event(x, e);
        if (e->kind == LOAN_KIND_REPAYMENT) add_repayment_event(x, e);
        if (loan_entry_text_is(e, LOAN_STATUS, "破产受理"))
            add_derived_event(
                x, (struct derived_loan_event){.kind = EVENT_BANKRUPTCY, .on = e->day, .entry = e});
    }
}

/* --- deriving all events of a loan ------------------------------------------------------------ */

static enum gz_err derive_all_loan_events(struct loan_calculation *c, void *deriver)
{
    struct loan_event_derivation_state *x = deriver;
    *x = (struct loan_event_derivation_state){.calculation = c,
                                              .today = c->day++,
                                              .contract_no = x->contract_no,
                                              .derived.recheck_on = LOAN_NEVER};
    TRY(loan_parse_records_and_index_by_kind(c));
    TRY(loan_determine_contract_terms(c));
    /* For a loan without a contract, use the dummy record kind LOAN_KINDS. It has no fields, so
     * every contract term reads as absent. */
    if (c->contract.record == NULL) c->contract.kind = LOAN_KINDS;
    TRY(loan_create_notes_from_drawdowns(c, SIZE_MAX));
    if (c->notes_n > 0) loan_assign_records_to_notes(c);
    else TRY(loan_sift_repayments_without_notes(c));
    loan_apply_status_records(c);
    for (size_t i = 0; i < c->notes_n; i++) TRY(add_events_of_loan_note(x, &c->notes[i]));
    add_events_of_unreadable_drawdowns(x);
    add_events_not_tied_to_one_note(x);
    return GZ_OK;
}

enum gz_err loan_derive_events_from_records(const struct loan_calc_input *q,
                                            struct bytes contract_no, struct buf *memory,
                                            struct derived_loan_events *out)
{
    struct loan_event_derivation_state x = {.contract_no = contract_no};
    const char                        *why;
    TRY(loan_calculate_in_growing_arena(q, memory, derive_all_loan_events, &x, &why));
    *out = x.derived;
    return GZ_OK;
}
