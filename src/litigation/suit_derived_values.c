#include "litigation/suit_derived_values.h"

enum { DEFAULT_DAY_BASE = 360 }; /* days in a year; the claim calculation has the same default */

static bool rate_text_is_zero(struct bytes rate)
{
    return rate.n == 0 || bytes_eq(rate, BYTES_LIT("0"));
}

static bool is_earlier_day(struct date a, struct date b)
{
    return date_to_days(a) < date_to_days(b);
}

static struct date day_before(struct date d)
{
    return date_of_days(date_to_days(d) - 1);
}

/* --- deriving the suit's totals, dates and terms from its loan notes -------------------------- */

/* Links each of the suit's loan notes to the note at the same index in the claim calculation's
 * input and result, where one exists. */
static enum gz_err link_notes_to_claim_calculation(struct arena *arena, struct suit_facts *s)
{
    const struct suit_note        *from = s->notes.first;
    const struct suit_claim_note  *claim = s->claim->notes.first;
    const struct suit_result_note *result = s->result->notes.first;
    struct suit_note              *notes = arena_array(arena, s->notes.n, sizeof *notes);
    if (notes == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < s->notes.n; i++) {
        notes[i] = from[i];
        if (i < s->claim->notes.n) notes[i].claim = &claim[i];
        if (i < s->result->notes.n) notes[i].result = &result[i];
    }
    s->notes.first = notes;
    return GZ_OK;
}

static enum gz_err sum_drawdowns_and_repayments(const struct suit_facts *s, struct suit_derived *d)
{
    const struct suit_note *notes = s->notes.first;
    for (size_t i = 0; i < s->notes.n; i++) {
        const struct suit_note *n = &notes[i];
        TRY(money_add(d->drawn, n->amount, &d->drawn));
        TRY(money_add(d->paid_principal, n->paid->principal, &d->paid_principal));
        TRY(money_add(d->paid_interest, n->paid->interest, &d->paid_interest));
        if (i == 0 || is_earlier_day(n->drawn_on, d->first_drawn)) d->first_drawn = n->drawn_on;
    }
    return GZ_OK;
}

static bool notes_have_same_interest_rates(const struct suit_claim_note *a,
                                           const struct suit_claim_note *b)
{
    const struct suit_rate_step *x = a->rate_steps.first, *y = b->rate_steps.first;
    if (!bytes_eq(a->annual_rate, b->annual_rate) || a->rate_steps.n != b->rate_steps.n)
        return false;
    for (size_t i = 0; i < a->rate_steps.n; i++)
        if (!bytes_eq(x[i].annual_rate, y[i].annual_rate) || is_earlier_day(x[i].from, y[i].from) ||
            is_earlier_day(y[i].from, x[i].from))
            return false;
    return true;
}

/* A credit line usually outlasts its drawdowns. A draft from an earlier version has no `due_on`,
 * and keeps its wording. */
static bool has_note_with_own_term(const struct suit_facts *s)
{
    const struct suit_note *notes = s->notes.first;
    for (size_t i = 0; i < s->notes.n; i++) {
        if (notes[i].due_on.year == 0) continue;
        if (notes[i].first_due_on.year != 0) return true;
        if (date_to_days(notes[i].due_on) != date_to_days(s->contract->to)) return true;
    }
    return false;
}

static bool is_note_due_by_complaint(const struct suit_facts *s, size_t i)
{
    return i < s->notes.n && ((const struct suit_note *)s->notes.first)[i].due_by_complaint;
}

static bool is_note_declared_by_this_complaint(const struct suit_facts *s, size_t i)
{
    if (!is_note_due_by_complaint(s, i)) return false;
    const struct suit_note *n = &((const struct suit_note *)s->notes.first)[i];
    return n->claim != NULL && n->result != NULL && n->claim->accelerated_on.year == 0;
}

static void derive_due_dates(const struct suit_facts *s, struct suit_derived *d)
{
    const struct suit_claim_note *notes = s->claim->notes.first;
    d->terms_differ = has_note_with_own_term(s);
    d->matured = true;
    for (size_t i = 0; i < s->claim->notes.n; i++) {
        const struct suit_claim_note *n = &notes[i];
        if (!is_earlier_day(n->maturity, s->claim->cutoff)) d->matured = false;
        if (i == 0 || is_earlier_day(d->last_maturity, n->maturity)) d->last_maturity = n->maturity;
        if (!notes_have_same_interest_rates(n, &notes[0])) d->rates_differ = true;
        struct date *first =
            is_note_due_by_complaint(s, i) ? &d->complaint_served_on : &d->accelerated_on;
        if (n->accelerated_on.year > 0 &&
            (first->year == 0 || is_earlier_day(n->accelerated_on, *first)))
            *first = n->accelerated_on;
    }
}

static enum gz_err list_moved_notes(struct arena *arena, const struct suit_facts *s,
                                    struct suit_derived *d)
{
    const struct suit_note *notes = s->notes.first;
    if (s->wording < SUIT_WORDING_OF_MOVED_MATURITY) return GZ_OK;
    struct suit_note *moved = arena_array(arena, s->notes.n, sizeof *moved);
    if (moved == NULL) return GZ_MEMORY;
    d->moved_notes.first = moved;
    for (const struct suit_note *n = notes; n < notes + s->notes.n; n++)
        if (n->claim != NULL && n->claim->accelerated_on.year == 0 && n->due_on.year != 0 &&
            is_earlier_day(n->due_on, n->claim->maturity) &&
            is_earlier_day(n->claim->maturity, s->claim->cutoff))
            moved[d->moved_notes.n++] = *n;
    return GZ_OK;
}

/* A surcharge may only be inferred from a record's penalty rate, and no paper may cite a clause for
 * it. So papers name it only if the sums need it: the rate has changed, or differs between notes.
 */
static bool is_penalty_one_rate(const struct suit_facts *s, const struct suit_derived *d)
{
    const struct suit_claim_note *first = s->claim->notes.first;
    return first->penalty_surcharge.n > 0 && first->rate_steps.n == 0 && !d->rates_differ &&
           s->result->notes.n > 0;
}

/* All notes of a contract have the same terms, so this copies the first note's. Missing values get
 * the claim calculation's defaults. */
static enum gz_err copy_terms_of_first_loan_note(struct arena *arena, const struct suit_facts *s,
                                                 struct suit_derived *d)
{
    struct suit_claim_note *terms = arena_alloc(arena, sizeof *terms);
    if (terms == NULL) return GZ_MEMORY;
    *terms = *(const struct suit_claim_note *)s->claim->notes.first;
    if (terms->day_base == 0) terms->day_base = DEFAULT_DAY_BASE;
    const struct suit_result_note *calculated = s->result->notes.first;
    if (s->wording > 0 && is_penalty_one_rate(s, d)) terms->penalty_rate = calculated->penalty_rate;
    if (terms->penalty_surcharge.n == 0) terms->penalty_surcharge = BYTES_LIT("50");
    if (terms->compound_mode.n == 0) terms->compound_mode = BYTES_LIT("contract_then_penalty");
    d->terms = terms;
    return GZ_OK;
}

static enum gz_err summarise_balances(struct arena *arena, const struct suit_facts *s,
                                      struct suit_derived *d)
{
    const struct suit_note *notes = s->notes.first;
    struct suit_on_books   *all = arena_alloc(arena, sizeof *all);
    if (all == NULL) return GZ_MEMORY;
    all->at = BYTES_LIT("/notes");
    for (size_t i = 0; i < s->notes.n; i++) {
        const struct suit_balance *b = notes[i].balance;
        if (b == NULL) continue;
        all->has_lump |= b->is_lump;
        all->reserves_interest |= !b->is_complete;
        all->lacks_compound |= b->lacks_compound;
        all->has_current_rate |= b->is_rate_current;
        all->lacks_default_day |= b->default_on.year == 0;
        d->on_books = all;
    }
    return GZ_OK;
}

/* --- finding the last day through which the borrower has paid interest ------------------------ */

/* Finds the day through which a loan note's interest is paid, by applying the interest payments to
 * the note's interest periods, oldest first. */
static enum gz_err find_note_interest_paid_through_date(const struct suit_facts *s,
                                                        size_t note_index, struct date *out)
{
    const struct suit_step *steps = s->result->steps.first;
    struct money            paid = {0};
    for (size_t i = 0; i < s->result->steps.n; i++)
        if (steps[i].note == note_index + 1 && steps[i].split != NULL)
            TRY(money_add(paid, steps[i].split->interest, &paid));
    *out = day_before(
        ((const struct suit_claim_note *)s->claim->notes.first)[note_index].interest_from);
    for (size_t i = 0; i < s->result->steps.n; i++) {
        const struct suit_step *step = &steps[i];
        if (step->note != note_index + 1 || !bytes_eq(step->kind, BYTES_LIT("interest"))) continue;
        *out = day_before(step->from);
        if (money_subtract(paid, step->amount, &paid) != GZ_OK) return GZ_OK;
        *out = day_before(step->to);
    }
    return GZ_OK;
}

/* Sets d->paid_through to the last day through which interest is paid on every loan note. Leaves it
 * unset if no interest was ever paid on the note that is furthest behind. */
static enum gz_err derive_interest_paid_through_date(const struct suit_facts *s,
                                                     struct suit_derived     *d)
{
    const struct suit_note *notes = s->notes.first;
    struct date             earliest = {0}, drawn_on = {0};
    for (size_t i = 0; i < s->notes.n && i < s->claim->notes.n; i++) {
        struct date through;
        TRY(find_note_interest_paid_through_date(s, i, &through));
        if (i > 0 && !is_earlier_day(through, earliest)) continue;
        earliest = through;
        drawn_on = notes[i].drawn_on;
    }
    if (!is_earlier_day(earliest, drawn_on)) d->paid_through = earliest;
    return GZ_OK;
}

/* --- collecting the claimed costs, and the amounts that keep bearing interest ----------------- */

static enum gz_err add_interest_bearing_amount(struct bytes rate, struct money amount,
                                               struct bytes               json_pointer,
                                               struct suit_interest_base *bases, size_t *n)
{
    if (rate_text_is_zero(rate) || money_cmp(amount, (struct money){0}) <= 0) return GZ_OK;
    size_t i = 0;
    while (i < *n && !bytes_eq(bases[i].rate, rate)) i++;
    if (i == *n) bases[(*n)++] = (struct suit_interest_base){.at = json_pointer, .rate = rate};
    return money_add(bases[i].base, amount, &bases[i].base);
}

/* Sums the amounts that keep bearing interest, separately for each interest rate. The judge who
 * enforces the judgment needs one amount per rate. */
static enum gz_err sum_interest_bearing_amounts_by_rate(struct arena            *arena,
                                                        const struct suit_facts *s,
                                                        struct suit_derived     *d)
{
    const struct suit_result_note *notes = s->result->notes.first;
    const size_t                   n = s->result->notes.n;
    struct suit_interest_base     *penalty = arena_array(arena, n, sizeof *penalty);
    struct suit_interest_base     *compound = arena_array(arena, n, sizeof *compound);
    const struct bytes             at = BYTES_LIT("/result/notes");
    if (penalty == NULL || compound == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < n; i++) {
        const struct suit_result_note *r = &notes[i];
        TRY(add_interest_bearing_amount(r->penalty_rate, r->overdue, at, penalty,
                                        &d->later_penalty.n));
        if (is_note_declared_by_this_complaint(s, i)) continue;
        TRY(add_interest_bearing_amount(r->compound_rate, r->interest, at, compound,
                                        &d->later_compound.n));
    }
    d->later_penalty.first = penalty;
    d->later_compound.first = compound;
    return GZ_OK;
}

static struct bytes contract_rate_at_cutoff(const struct suit_claim_note *n)
{
    const struct suit_rate_step *steps = n->rate_steps.first;
    return n->rate_steps.n == 0 ? n->annual_rate : steps[n->rate_steps.n - 1].annual_rate;
}

/* Sums the notes that this complaint declares due, separately for each pair of rates. */
static enum gz_err sum_declared_notes_by_rate(struct arena *arena, const struct suit_facts *s,
                                              struct suit_derived *d)
{
    const struct suit_note    *notes = s->notes.first;
    struct suit_declared_base *bases = arena_array(arena, s->notes.n, sizeof *bases);
    if (bases == NULL) return GZ_MEMORY;
    d->later_declared.first = bases;
    for (size_t i = 0; i < s->notes.n; i++) {
        if (!is_note_declared_by_this_complaint(s, i)) continue;
        const struct suit_result_note *r = notes[i].result;
        const struct bytes             rate = contract_rate_at_cutoff(notes[i].claim);
        struct suit_declared_base     *b = bases, *end = bases + d->later_declared.n;
        struct money                   not_due = {0};
        (void)(money_subtract(r->principal, r->overdue, &not_due) == GZ_OK);
        while (b < end && !(bytes_eq(b->rate, rate) && bytes_eq(b->penalty_rate, r->penalty_rate)))
            b++;
        if (b == end)
            bases[d->later_declared.n++] = (struct suit_declared_base){
                BYTES_LIT("/result/notes"), rate, r->penalty_rate,
                .compound_rate =
                    rate_text_is_zero(r->compound_rate) ? (struct bytes){0} : r->compound_rate};
        d->declares_due = true;
        TRY(money_add(b->base, not_due, &b->base));
        TRY(money_add(b->interest, r->interest, &b->interest));
        TRY(money_add(d->declared_principal, not_due, &d->declared_principal));
    }
    return GZ_OK;
}

static enum gz_err collect_claimed_costs(struct arena *arena, const struct suit_facts *s,
                                         struct suit_derived *d)
{
    const struct suit_step *steps = s->result->steps.first;
    size_t                  n = 0;
    for (size_t i = 0; i < s->result->steps.n; i++) n += bytes_eq(steps[i].kind, BYTES_LIT("cost"));
    struct suit_step *costs = arena_array(arena, n, sizeof *costs);
    if (costs == NULL) return GZ_MEMORY;
    d->costs.first = costs;
    for (size_t i = 0; i < s->result->steps.n; i++) {
        if (!bytes_eq(steps[i].kind, BYTES_LIT("cost"))) continue;
        costs[d->costs.n++] = steps[i];
        TRY(money_add(d->costs_spent, steps[i].amount, &d->costs_spent));
    }
    if (money_subtract(d->costs_spent, s->result->costs, &d->costs_paid) != GZ_OK)
        d->costs_paid = (struct money){0};
    return GZ_OK;
}

/* A branch's name continues after its bank's, as in 某某银行股份有限公司青棠支行. */
bool suit_is_name_of_head_office(struct bytes name)
{
    if (bytes_ends(name, BYTES_LIT("分公司"))) return false;
    return bytes_ends(name, BYTES_LIT("公司")) || bytes_ends(name, BYTES_LIT("银行"));
}

bool suit_has_agreed_service_address(const struct suit_facts *s)
{
    const struct suit_party *borrowers = s->derived->borrowers.first;
    for (size_t i = 0; i < s->derived->borrowers.n; i++)
        if (borrowers[i].service_address.n > 0) return true;
    return false;
}

enum gz_err suit_compute_derived_values(struct arena *arena, struct suit_facts *s)
{
    const struct suit_result *r = s->result;
    struct suit_derived      *d = arena_alloc(arena, sizeof *d);
    if (d == NULL) return GZ_MEMORY;
    d->is_head_office = suit_is_name_of_head_office(s->plaintiff->name);
    d->next = s->claim->cutoff;
    d->last = day_before(d->next);
    if (is_earlier_day(s->overdue_since, d->next))
        d->overdue_days = (uint64_t)(date_to_days(d->next) - date_to_days(s->overdue_since));
    TRY(money_add(r->interest, r->penalty, &d->interest));
    TRY(money_add(d->interest, r->compound, &d->interest));
    TRY(link_notes_to_claim_calculation(arena, s));
    TRY(sum_drawdowns_and_repayments(s, d));
    derive_due_dates(s, d);
    TRY(list_moved_notes(arena, s, d));
    TRY(copy_terms_of_first_loan_note(arena, s, d));
    TRY(summarise_balances(arena, s, d));
    if (d->on_books == NULL) TRY(derive_interest_paid_through_date(s, d));
    TRY(sum_interest_bearing_amounts_by_rate(arena, s, d));
    TRY(sum_declared_notes_by_rate(arena, s, d));
    TRY(collect_claimed_costs(arena, s, d));
    TRY(suit_derive_and_group_defendants(arena, s, d));
    TRY(suit_sort_and_number_exhibits(arena, s, d));
    s->derived = d;
    return GZ_OK;
}
