/* Keeps a note on the basis of its suit, until the verdict on a newer balance moves it. */
#include "litigation/loan/note_basis.h"

static const struct loan_entry *entry_of(const struct judged_balance *b)
{
    return b->source;
}

static bool is_whole(const struct judged_balance *b)
{
    return b->interest != BALANCE_UNSTATED;
}

/* A first balance has no last one, so a suit on the records judges it against its own claim. Only
 * complete interest can be compared with calculated interest. */
static enum gz_err find_fall_below_claim(const struct basis_choice   *x,
                                         const struct judged_balance *b, int64_t *out)
{
    const int32_t    day = x->c->input->basis.cutoff - 1;
    struct loan_sums claimed;
    TRY(note_balance_on_day(x->c, x->n, day, &claimed));
    struct judged_balance pair[] = {
        {.day = day, .principal = claimed.principal, .interest = BALANCE_UNSTATED}, *b};
    if (book_balance_decode(entry_of(b)).is_complete)
        pair[0].interest = loan_sums_total(claimed) - claimed.principal;
    struct balance_series series = x->n->balances;
    series.all = pair;
    series.n = COUNT_OF(pair);
    balance_verdict_judge_all(&series);
    const int64_t money = balance_verdict_unexplained(&pair[1]);
    const bool is_rounding = claimed.principal - b->principal <= LOAN_LITTLE_FEN &&
                             money <= note_interest_tolerance(x->c, x->n, day, claimed.principal);
    *out = is_rounding ? 0 : money;
    return GZ_OK;
}

/* `money` is what the books have lost without a known payment since the note's present start.
 * Whatever the verdict, a suit claims no more principal than the newest balance: books may split a
 * payment in another way than the contract does. */
static enum gz_err find_departure(const struct basis_choice *x, const struct judged_balance *b,
                                  int64_t money, struct note_books *out)
{
    struct loan_sums ours;
    TRY(note_balance_on_day(x->c, x->n, b->day, &ours));
    const int64_t excess = ours.principal - b->principal;
    *out = (struct note_books){.unexplained = money};
    if (b->verdict == BALANCE_ROSE && excess < -LOAN_LITTLE_FEN)
        *out = (struct note_books){.departure = DEPARTURE_RISE, .unexplained = excess};
    else if (money > 0) out->departure = DEPARTURE_MONEY;
    else if (b->verdict == BALANCE_IS_CURED || b->verdict == BALANCE_IS_ZERO)
        out->departure = DEPARTURE_NO_ARREARS;
    else if (excess > LOAN_LITTLE_FEN) out->departure = DEPARTURE_LESS_PRINCIPAL;
    return GZ_OK;
}

/* A note that a balance has settled or cured comes back if a later one shows arrears again. */
static bool has_relapsed(const struct loan_note *n, const struct judged_balance *b)
{
    const bool has_left = !n->is_sued && n->books != NULL && n->books->departure != DEPARTURE_NONE;
    return has_left && balance_verdict_shows_default(b->standing_arrears);
}

/* Only a note that was still claimed has left its suit, and only a rise undoes that. */
static enum gz_err restart_from_balance(const struct basis_choice *x, const struct loan_entry *e,
                                        struct note_books books)
{
    struct loan_note       *n = x->n;
    const struct note_books before = n->books == NULL ? (struct note_books){0} : *n->books;
    const bool is_undone = before.departure != DEPARTURE_NONE && books.departure == DEPARTURE_RISE;
    if (!n->is_sued && !is_undone) books = (struct note_books){.departure = before.departure};
    books.unexplained += before.unexplained;
    n->bank_balances = (struct bank_balance_comparison){0};
    return note_basis_start_from_balance(x, e, books);
}

/* Known money that has paid a note on its records leaves them as they are. */
static bool is_explained_by_records(const struct loan_note *n, const struct note_books *books)
{
    return n->books == NULL && !n->is_sued && books->departure == DEPARTURE_NO_ARREARS;
}

static enum gz_err follow_newer_balances(const struct basis_choice *x, int32_t after)
{
    struct loan_note            *n = x->n;
    const struct judged_balance *newest = NULL;
    int64_t                      money = 0;
    for (size_t i = 0; i < n->balances.n; i++) {
        const struct judged_balance *b = &n->balances.all[i];
        struct note_books            books;
        if (b->day <= after || !balance_verdict_counts(b)) continue;
        newest = b;
        if (b->last == NULL) TRY(find_fall_below_claim(x, b, &money));
        else money += balance_verdict_unexplained(b);
        if (!is_whole(b)) continue;
        TRY(find_departure(x, b, money, &books));
        money = 0;
        const bool has_departed =
            books.departure != DEPARTURE_NONE && !is_explained_by_records(n, &books);
        if (has_departed || has_relapsed(n, b)) TRY(restart_from_balance(x, entry_of(b), books));
    }
    /* No claim can start from a principal alone, so that is only compared. */
    if (n->books != NULL || newest == NULL || is_whole(newest)) return GZ_OK;
    n->balance = entry_of(newest);
    return note_compare_with_bank_balances(x->c, n);
}

/* A court repeats the claim from the balance that the exhibit names, even if it lags. At the bank,
 * a payment that is entered or reversed late takes the note back to the last balance. If a
 * correction has moved the suit's balance to another day, the newest one takes its place. */
static const struct loan_entry *find_start_of_suit(const struct basis_choice *x)
{
    const struct loan_basis *basis = &x->c->input->basis;
    const int32_t            day = loan_basis_balance_day(basis->balances, x->n->normalised_no);
    if (day == 0) return x->is_calculable ? NULL : note_basis_find_start(x->c, x->n);
    const struct judged_balance *b = balance_verdict_of_day(&x->n->balances, day);
    if (b == NULL || b->verdict == BALANCE_IS_BOOKED_OUT) return note_basis_find_start(x->c, x->n);
    if (balance_verdict_counts(b) || basis->rule == LOAN_BASIS_OF_EXHIBIT) return entry_of(b);
    do b = b->last;
    while (!is_whole(b) && b->last != NULL);
    return entry_of(b);
}

/* Earlier versions let a reason claim principal that the books show as repaid. */
static bool was_drafted_above_books(const struct basis_choice *x)
{
    const struct loan_note               *n = x->n;
    const struct bank_balance_comparison *b = &n->bank_balances;
    if (x->c->input->basis.rule == LOAN_BASIS_OF_EXHIBIT || !n->is_sued) return false;
    if (n->balance == NULL || b->statement != n->balance) return false;
    return book_balance_decode(n->balance).is_whole &&
           b->our_principal - b->principal > LOAN_LITTLE_FEN;
}

enum gz_err suit_basis_keep(const struct basis_choice *x)
{
    const struct loan_entry *start = find_start_of_suit(x);
    struct note_books        books = {0};
    if (start == NULL && was_drafted_above_books(x)) {
        start = x->n->balance;
        books.departure = DEPARTURE_LESS_PRINCIPAL;
    }
    if (start == NULL) return follow_newer_balances(x, x->c->input->basis.cutoff - 1);
    TRY(restart_from_balance(x, start, books));
    return follow_newer_balances(x, start->day);
}
