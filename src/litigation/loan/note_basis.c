/* Chooses between a note's records and its balances, by the input's rule. */
#include "litigation/loan/loan_remainder.h"
#include "litigation/loan/note_basis.h"

#include <stdlib.h>

/* --- imported records that lack terms --------------------------------------------------------- */

static bool has_only_readable_fields(const struct loan_entry *e)
{
    int64_t number;
    for (enum loan_field field = 0; field < LOAN_FIELDS_N; field++)
        if (loan_entry_has_field(e, field) &&
            !loan_field_decode(field, loan_entry_text(e, field), &number))
            return false;
    return e->kind == LOAN_KIND_CONTRACT || loan_entry_has_field(e, LOAN_NOTE_NO);
}

/* A record without its own day is placed on the first day by which it is known to have existed. */
static void admit_record(struct loan_entry *e, int32_t first_balance_day)
{
    const int32_t end =
        loan_entry_has_field(e, LOAN_TERM_END) ? loan_entry_day(e, LOAN_TERM_END) : LOAN_NEVER;
    e->use = LOAN_USE_COUNTS;
    if (e->day == 0) e->day = loan_entry_day(e, LOAN_TERM_START);
    if (e->day == 0) e->day = end < first_balance_day ? end : first_balance_day;
}

void note_basis_admit_incomplete_terms(struct loan_calculation *c)
{
    struct loan_entry *const end = c->entries + c->input->records_n;
    int32_t                  first = LOAN_NEVER;
    if (c->input->basis.rule == LOAN_BASIS_RECORDS) return;
    for (const struct loan_entry *e = c->entries; e < end; e++)
        if (e->kind == LOAN_KIND_BALANCE && e->use == LOAN_USE_COUNTS && e->day < first)
            first = e->day;
    for (struct loan_entry *e = c->entries; first != LOAN_NEVER && e < end; e++) {
        const bool has_terms = e->kind == LOAN_KIND_CONTRACT || e->kind == LOAN_KIND_DRAWDOWN;
        if (has_terms && e->use == LOAN_USE_UNREADABLE && loan_entry_is_imported(e) &&
            has_only_readable_fields(e))
            admit_record(e, first);
    }
}

static const struct {
    enum loan_field field;
    const char     *label;
} needed_terms[] = {{LOAN_AMOUNT, "放款金额"},
                    {LOAN_OCCURRED_AT, "放款日"},
                    {LOAN_TERM_END, "到期日"},
                    {LOAN_RATE, "年利率（欠款暂不计息）"}};

static bool lacks_terms(const struct loan_note *n)
{
    for (size_t i = 0; i < COUNT_OF(needed_terms); i++)
        if (!loan_entry_has_field(n->drawdown, needed_terms[i].field)) return true;
    return false;
}

/* An import stores the earliest possible day for an extension's unknown first maturity. */
static bool lacks_first_maturity(const struct loan_note *n)
{
    return loan_note_first_maturity(n) <= n->drawn_on &&
           loan_entry_has_field(n->drawdown, LOAN_OCCURRED_AT);
}

static enum gz_err list_gaps(const struct loan_note *n, struct buf *out)
{
    for (size_t i = 0; i < COUNT_OF(needed_terms); i++)
        if (!loan_entry_has_field(n->drawdown, needed_terms[i].field))
            TRY(buf_add_all(out, out->n > 0 ? "、" : "", needed_terms[i].label));
    if (lacks_first_maturity(n))
        TRY(buf_add_all(out, out->n > 0 ? "、" : "",
                        "原到期日（暂记为放款日，保证期间可能已届满）"));
    if (n->books == NULL || n->books->balance.is_whole) return GZ_OK;
    return buf_add_all(out, out->n > 0 ? "、" : "", "欠息");
}

static void report_gaps(struct loan_calculation *c, const struct loan_note *n)
{
    const bool has_gap = lacks_terms(n) || lacks_first_maturity(n);
    if (n->books == NULL ? !has_gap : n->overdue_since == LOAN_NEVER) return;
    const struct bytes gaps = loan_move_scratch_text_to_arena(c, list_gaps(n, c->scratch));
    if (gaps.n > 0)
        LOAN_REPORT(c, TERMS_MISSING, .note = n, .record = n->drawdown,
                    .message_args = {n->no, gaps});
}

/* --- finding balances ------------------------------------------------------------------------- */

enum balance_need { ANY_BALANCE, COUNTING_BALANCE, WHOLE_BALANCE /* one that counts, too */ };

/* Returns the newest balance up to a day, or NULL. */
static const struct loan_entry *find_balance(const struct loan_calculation *c,
                                             const struct loan_note *n, int32_t until,
                                             enum balance_need need)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_BALANCE];
    const struct loan_entry              *found = NULL;
    for (size_t i = 0; i < all->n && all->list[i]->day <= until; i++) {
        const struct loan_entry *e = all->list[i];
        if (!loan_entry_applies_to_note(e, n)) continue;
        if (need != ANY_BALANCE && note_balances_pass_over(n, e->day)) continue;
        if (need == WHOLE_BALANCE && !note_balances_is_whole(n, e)) continue;
        if (found == NULL || book_balance_supersedes(e, found)) found = e;
    }
    return found;
}

static bool keeps_basis_of_suit(const struct loan_calculation *c)
{
    const enum loan_basis_rule rule = c->input->basis.rule;
    return rule == LOAN_BASIS_OF_SUIT || rule == LOAN_BASIS_OF_EXHIBIT;
}

/* Returns the balance with which the records are compared. If none counts, one that is booked out
 * shows why. */
static const struct loan_entry *find_balance_to_compare(const struct loan_calculation *c,
                                                        const struct loan_note        *n)
{
    const struct loan_basis basis = c->input->basis;
    if (basis.rule == LOAN_BASIS_RECORDS) return find_balance(c, n, c->day, ANY_BALANCE);
    if (keeps_basis_of_suit(c)) return find_balance(c, n, basis.cutoff - 1, COUNTING_BALANCE);
    const struct loan_entry *e = find_balance(c, n, c->day, COUNTING_BALANCE);
    return e != NULL ? e : find_balance(c, n, c->day, ANY_BALANCE);
}

/* An imported note has nothing else, so without a whole balance its principal alone serves to list
 * it. */
const struct loan_entry *note_basis_find_start(const struct loan_calculation *c,
                                               const struct loan_note        *n)
{
    const struct loan_entry *whole = find_balance(c, n, c->day, WHOLE_BALANCE);
    if (whole != NULL || !loan_entry_is_imported(n->drawdown)) return whole;
    return find_balance(c, n, c->day, COUNTING_BALANCE);
}

/* --- starting from a balance ------------------------------------------------------------------ */

static bool is_doubt_about_repayment(enum screening_finding_code code)
{
    return code == SCREENING_LOAN_TRANSACTION || code == SCREENING_LOAN_TWIN ||
           code == SCREENING_LOAN_TYPED_TWIN || code == SCREENING_LOAN_REVERSAL ||
           code == SCREENING_LOAN_REVERSED || code == SCREENING_LOAN_SAME_PAYMENT;
}

/* Whether the problem concerns a plan or history that the claim does not use, or is one that the
 * calculation from the balance finds anew. */
static bool is_outdated_by_books(const struct loan_note *n, enum screening_finding_code code,
                                 const struct loan_entry *record)
{
    if (book_balance_is_disputed_by(code)) return !n->books->awaits_choice;
    if (is_doubt_about_repayment(code)) return record->day <= n->books->balance.day;
    return code != SCREENING_LOAN_EXTENDED && code != SCREENING_LOAN_CALLED_OFF;
}

enum gz_err note_basis_start_from_balance(const struct basis_choice *x, const struct loan_entry *e,
                                          struct note_books books)
{
    struct loan_calculation *c = x->c;
    struct loan_note        *n = x->n;
    n->books = arena_alloc(c->arena, sizeof *n->books);
    if (n->books == NULL) return GZ_MEMORY;
    const struct judged_balance *judged = balance_verdict_of_day(&n->balances, e->day);
    books.balance = book_balance_decode(e);
    books.balance.is_complete &= !judged->has_stopped_interest;
    books.keeps_default =
        judged->standing_arrears == ARREARS_STATED && judged->arrears != ARREARS_STATED;
    *n->books = books;
    n->balance = e;
    loan_problems_withdraw(c, x->first_problem, is_outdated_by_books, n);
    c->is_undecided = x->was_undecided;
    c->too_large = NULL;
    return note_books_calculate(c, n);
}

/* --- the usual choice ------------------------------------------------------------------------- */

static bool prevents_calculation(const struct loan_note *n, enum screening_finding_code code,
                                 const struct loan_entry *record)
{
    return code == SCREENING_LOAN_NO_PLAN || code == SCREENING_LOAN_PLAN_SUM ||
           code == SCREENING_LOAN_RATE || (code == SCREENING_LOAN_RECORD && record == n->drawdown);
}

static bool records_miss_default(const struct loan_note *n, const struct loan_entry *start)
{
    const struct book_balance b = book_balance_decode(start);
    const bool shows_default = b.overdue_principal > 0 || b.overdue_since != BOOK_BALANCE_UNKNOWN;
    const bool is_current = n->payments_n == 0 || n->payments[n->payments_n - 1]->day <= b.day;
    return shows_default && is_current && b.principal > 0 && n->overdue_since == LOAN_NEVER;
}

static bool has_repayment_until(const struct loan_note *n, int32_t day)
{
    return n->payments_n > 0 && n->payments[0]->day <= day;
}

/* A balance may omit the interest that is not yet due, and so can hide one repayment of interest.
 * One whose interest is complete omits nothing, and one without interest can hide them all. */
static enum gz_err find_hidden_repayment(const struct basis_choice *x,
                                         const struct loan_entry *start, bool *is_found)
{
    struct bank_balance_comparison b;
    *is_found = false;
    if (has_repayment_until(x->n, x->n->balance->day) || !loan_entry_is_imported(x->n->drawdown))
        return GZ_OK;
    *is_found = x->n->is_sued && !note_balances_is_whole(x->n, x->n->balance);
    if (*is_found || !book_balance_decode(start).is_complete) return GZ_OK;
    TRY(note_compare_as_booked(x->c, x->n, start, &b));
    *is_found = b.our_principal + b.our_interest - b.principal - b.interest > LOAN_LITTLE_FEN;
    return GZ_OK;
}

static bool has_history(const struct basis_choice *x, int32_t day)
{
    const struct loan_note *n = x->n;
    return x->is_calculable && has_repayment_until(n, day) && n->bank_balances.statement != NULL;
}

/* A history that is off by more than 1 % puts the books in doubt too. */
static void report_difference_from_history(struct loan_calculation *c, const struct loan_note *n)
{
    enum { PER_CENT = 100 };
    const struct bank_balance_comparison *b = &n->bank_balances;
    const int64_t books = b->principal + b->interest, ours = b->our_principal + b->our_interest;
    if (n->is_sued && llabs(books - ours) * PER_CENT > books)
        LOAN_REPORT(c, BOOKS_DIFFER, .note = n,
                    .message_args = {n->no, loan_format_yuan(c, books), loan_format_yuan(c, ours)});
}

static enum gz_err start_from_books(const struct basis_choice *x, const struct loan_entry *start)
{
    struct loan_note                     *n = x->n;
    const struct bank_balance_comparison *b = &n->bank_balances;
    const struct note_books books = {.awaits_choice = x->c->input->basis.rule == LOAN_BASIS_USUAL &&
                                                      !loan_entry_is_imported(n->drawdown),
                                     .may_keep_records =
                                         x->is_calculable && n->is_sued &&
                                         b->our_principal - b->principal <= LOAN_LITTLE_FEN};
    if (!has_history(x, start->day)) n->bank_balances = (struct bank_balance_comparison){0};
    TRY(note_basis_start_from_balance(x, start, books));
    if (!books.awaits_choice) report_difference_from_history(x->c, n);
    return GZ_OK;
}

/* --- calculating a note ----------------------------------------------------------------------- */

static enum gz_err calculate_from_records(struct loan_calculation *c, struct loan_note *n)
{
    TRY(note_load_repayments(c, n));
    TRY(note_load_repayment_plans(c, n));
    TRY(loan_remainder_apply(c, n));
    TRY(note_compute_interest(c, n));
    note_find_default(c, n);
    return note_calculate_claim(c, n);
}

static enum gz_err choose_basis(struct basis_choice *x, enum gz_err from_records)
{
    struct loan_calculation *c = x->c;
    struct loan_note        *n = x->n;
    if (c->input->basis.rule == LOAN_BASIS_RECORDS || n->remainder != NULL) return from_records;
    const struct loan_entry *start = note_basis_find_start(c, n);
    x->is_calculable = from_records == GZ_OK && !lacks_terms(n) &&
                       !loan_problems_include(c, x->first_problem, prevents_calculation, n);
    if (keeps_basis_of_suit(c) && (start != NULL || x->is_calculable)) return suit_basis_keep(x);
    if (start == NULL) return from_records;
    bool needs_books =
        !x->is_calculable || n->bank_balances.is_unexplained || records_miss_default(n, start);
    if (!needs_books) TRY(find_hidden_repayment(x, start, &needs_books));
    return needs_books ? start_from_books(x, start) : GZ_OK;
}

/* A lagging balance is passed over, but no paper claims principal that it shows as repaid. */
static enum gz_err report_lagging_principal(struct loan_calculation *c, const struct loan_note *n)
{
    const struct judged_balance *b = balance_verdict_newest(&n->balances);
    struct loan_sums             ours;
    if (c->input->basis.rule == LOAN_BASIS_RECORDS || n->remainder != NULL) return GZ_OK;
    if (!n->is_sued || b == NULL || b->verdict != BALANCE_LAGS) return GZ_OK;
    TRY(note_balance_on_day(c, n, b->day, &ours));
    if (ours.principal - b->principal > LOAN_LITTLE_FEN)
        LOAN_REPORT(c, BOOKS_SPLIT, .note = n, .record = b->source,
                    .message_args = {loan_format_day(c, b->day), loan_format_yuan(c, b->principal),
                                     loan_format_yuan(c, ours.principal)});
    return GZ_OK;
}

enum gz_err note_basis_calculate(struct loan_calculation *c, struct loan_note *n)
{
    struct basis_choice x = {c, n, c->reports_n, .was_undecided = c->is_undecided};
    enum gz_err         from_records = calculate_from_records(c, n);
    const bool          has_steps_run =
        from_records == GZ_OK || (from_records == GZ_LIMIT && n->rates.n > 0);
    if (!has_steps_run) return from_records;
    TRY(note_balances_judge(c, n));
    n->balance = find_balance_to_compare(c, n);
    if (from_records == GZ_OK && n->balance != NULL)
        from_records = note_compare_with_bank_balances(c, n);
    if (from_records != GZ_LIMIT) TRY(from_records);
    TRY(choose_basis(&x, from_records));
    report_gaps(c, n);
    return report_lagging_principal(c, n);
}
