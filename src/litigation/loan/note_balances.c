/* Lists a note's balances and known money for their verdicts (balance_verdict.h). */
#include "litigation/loan/loan_note_penalty.h"
#include "litigation/loan/note_basis.h"
#include "litigation/loan_claim_calculation.h"

/* A principal alone cannot start a claim, so it does not hide a whole balance of its day. */
static bool stands_for_its_day(const struct loan_entry *e, const struct loan_entry *earlier)
{
    const bool is_whole = book_balance_decode(e).is_whole;
    if (is_whole != book_balance_decode(earlier).is_whole) return is_whole;
    return book_balance_supersedes(e, earlier);
}

static enum gz_err list_balances(struct loan_calculation *c, struct loan_note *n)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_BALANCE];
    struct balance_series                *s = &n->balances;
    size_t                                own_n = 0;
    for (size_t i = 0; i < all->n; i++) own_n += loan_entry_applies_to_note(all->list[i], n);
    s->all = arena_array(c->arena, own_n, sizeof *s->all);
    if (s->all == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < all->n && all->list[i]->day <= c->day; i++) {
        const struct loan_entry *e = all->list[i];
        if (!loan_entry_applies_to_note(e, n)) continue;
        if (s->n == 0 || s->all[s->n - 1].day != e->day) s->n++;
        else if (!stands_for_its_day(e, s->all[s->n - 1].source)) continue;
        s->all[s->n - 1] = (struct judged_balance){.source = e, .day = e->day};
    }
    return GZ_OK;
}

/* A balance of the calculation's own day is judged with that day's repayments. */
static enum gz_err list_known_money(struct loan_calculation *c, struct loan_note *n)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_REPAYMENT];
    struct dated_sums                    *money = &n->balances.money;
    struct void_payments                 *reversed = &n->balances.void_payments;
    size_t                                own_n = 0, reversed_n = 0;
    for (size_t i = 0; i < all->n; i++) {
        own_n += all->list[i]->note == n;
        reversed_n += all->list[i]->note == n && all->list[i]->reversed_on != 0;
    }
    reversed->all = arena_array(c->arena, reversed_n, sizeof *reversed->all);
    money->all = arena_array(c->arena, own_n, sizeof *money->all);
    if (money->all == NULL || reversed->all == NULL) return GZ_MEMORY;
    for (size_t i = 0; i < all->n; i++) {
        const struct loan_entry *e = all->list[i];
        const bool is_paid = e->use == LOAN_USE_COUNTS || e->use == LOAN_USE_AFTER_CALCULATION_DATE;
        if (e->note != n || (!is_paid && e->reversed_on == 0)) continue;
        const int64_t amount = loan_sums_total(loan_sums_of_repayment(e));
        if (is_paid) money->all[money->n++] = (struct dated_sum){e->day, amount};
        else reversed->all[reversed->n++] = (struct void_payment){e->day, e->reversed_on, amount};
    }
    return GZ_OK;
}

/* The claim reports what is doubtful about the penalty rate, if it uses it. */
static struct claim_loan_note find_penalty_terms(struct loan_calculation *c, struct loan_note n)
{
    struct loan_calculation unreported = *c;
    unreported.reports = NULL;
    unreported.reports_n = 0;
    n.claim_input = claim_note_defaults;
    loan_note_penalty_set_terms(&unreported, &n);
    c->is_full |= unreported.is_full;
    return n.claim_input;
}

static bool leaves_blank(const struct loan_entry *e, const struct loan_entry *earlier,
                         enum loan_field field)
{
    return !loan_entry_has_field(e, field) &&
           loan_entry_numeric_value(earlier, field) > LOAN_LITTLE_FEN;
}

/* A blank part of the interest is no payment, unless the stated interest includes that part: the
 * balance says that it is complete, or is high enough. */
static bool omits_part_of_interest(const struct balance_series *s, const struct judged_balance *b)
{
    if (book_balance_decode(b->source).is_complete) return false;
    const struct judged_balance *whole = b;
    do {
        if (whole == s->all) return false;
    } while ((--whole)->interest == BALANCE_UNSTATED);
    if (b->origin == BALANCE_TYPED || balance_verdict_total(b) <= LOAN_LITTLE_FEN) return false;
    if (!leaves_blank(b->source, whole->source, LOAN_BALANCE_PENALTY) &&
        !leaves_blank(b->source, whole->source, LOAN_BALANCE_COMPOUND))
        return false;
    const int64_t paid = balance_verdict_money_between(s, whole->day, b->day);
    return whole->interest - paid - b->interest > LOAN_LITTLE_FEN;
}

static void read_balance(const struct loan_calculation *c, const struct loan_note *n,
                         const struct claim_loan_note *terms, struct judged_balance *b)
{
    const struct book_balance stated = book_balance_decode(b->source);
    const bool is_typed = stated.entry->record->is_typed && !loan_entry_is_imported(stated.entry);
    const int64_t rate = value_timeline_value_on_day(&n->rates, b->day);
    if (n->balances.booked_out_on <= b->day) b->booked_out_on = n->balances.booked_out_on;
    b->principal = stated.principal;
    b->interest = stated.is_whole ? book_balance_interest(&stated) : BALANCE_UNSTATED;
    b->costs = BALANCE_UNSTATED;
    b->rate = rate > 0 ? claim_penalty_rate(terms, rate) : 0; /* Any part of it may be overdue. */
    b->origin = is_typed ? BALANCE_TYPED : BALANCE_FROM_BOOKS;
    if (stated.is_whole && omits_part_of_interest(&n->balances, b)) b->interest = BALANCE_UNSTATED;
    b->arrears = note_books_stated_arrears(c, n, &stated);
    if (b->interest == BALANCE_UNSTATED && !balance_verdict_shows_default(b->arrears))
        b->arrears = ARREARS_UNSTATED;
}

/* A payment may have paid more interest than the allowance, such as interest that the books had not
 * posted before. The records then show that the balance does not lag. */
static enum gz_err check_lags_against_records(struct loan_calculation *c, struct loan_note *n)
{
    struct balance_series *s = &n->balances;
    for (struct judged_balance *b = s->all; b < s->all + s->n; b++) {
        bool is_equal = false;
        if (b->verdict == BALANCE_LAGS) TRY(note_records_equal_balance(c, n, b->source, &is_equal));
        if (!is_equal) continue;
        b->included_money = b->known_money;
        balance_verdict_judge_all(s);
    }
    return GZ_OK;
}

enum gz_err note_balances_judge(struct loan_calculation *c, struct loan_note *n)
{
    struct balance_series *s = &n->balances;
    const bool             has_maturity = loan_entry_has_field(n->drawdown, LOAN_TERM_END);
    const int32_t booked_out_on = n->written_off_on < n->sold_on ? n->written_off_on : n->sold_on;
    *s = (struct balance_series){.booked_out_on = booked_out_on == LOAN_NEVER ? 0 : booked_out_on,
                                 .all_due_on =
                                     has_maturity ? loan_note_all_due_day(n) : n->accelerated_on,
                                 .day_base = n->day_base};
    if (c->entries_by_kind[LOAN_KIND_BALANCE].n == 0) return GZ_OK;
    TRY(list_balances(c, n));
    TRY(list_known_money(c, n));
    const struct claim_loan_note terms = find_penalty_terms(c, *n);
    for (size_t i = 0; i < s->n; i++) read_balance(c, n, &terms, &s->all[i]);
    balance_verdict_judge_all(s);
    return check_lags_against_records(c, n);
}

bool note_balances_pass_over(const struct loan_note *n, int32_t day)
{
    const struct judged_balance *b = balance_verdict_of_day(&n->balances, day);
    return b == NULL || !balance_verdict_counts(b);
}

bool note_balances_is_whole(const struct loan_note *n, const struct loan_entry *e)
{
    const struct judged_balance *b = balance_verdict_of_day(&n->balances, e->day);
    return book_balance_decode(e).is_whole && (b == NULL || b->interest != BALANCE_UNSTATED);
}

int64_t loan_note_principal_not_due(const struct loan_note *n)
{
    if (n->books == NULL || n->overdue_since != LOAN_NEVER) return 0;
    const int64_t left = n->drawn - value_timeline_value_on_day(&n->repaid, LOAN_NEVER);
    return left > LOAN_LITTLE_FEN ? left : 0;
}

bool loan_note_lacks_base_of_compounding(const struct loan_note *n)
{
    return n->is_sued && n->books != NULL && n->books->balance.is_lump &&
           n->books->balance.interest > 0 && n->claim_input.compound_mode != COMPOUND_NONE;
}
