#include "litigation/loan/loan_basis.h"

#include "litigation/loan/loan_claim.h"

enum gz_err loan_basis_encode(const struct loan_calc_result *a, struct buf *out)
{
    const char *join = "";
    char        day[DATE_TEXT_SIZE];
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (n->books == NULL) continue;
        TRY(buf_add_all(out, join, date_encode(date_of_days(n->books->balance.day), day), "#"));
        TRY(buf_add(out, n->normalised_no));
        join = " ";
    }
    return GZ_OK;
}

int32_t loan_basis_balance_day(struct bytes balances, struct bytes normalised_no)
{
    while (balances.n > 0) {
        const size_t end = bytes_find(balances, ' '), mark = bytes_find(balances, '#');
        struct date  day;
        if (mark < end && bytes_eq(bytes_slice(balances, mark + 1, end), normalised_no) &&
            date_decode(bytes_slice(balances, 0, mark), &day) == GZ_OK)
            return (int32_t)date_to_days(day);
        balances = bytes_slice(balances, end + (end < balances.n), balances.n);
    }
    return 0;
}

/* The complaint names one base and one rate for the time after its cutoff, so it must count through
 * whatever has changed them since the balance's day. */
static int32_t last_day_to_count(const struct loan_note *n, int32_t today)
{
    const int32_t days[] = {
        n->payments_n == 0 ? 0 : n->payments[n->payments_n - 1]->day,
        loan_note_all_due_day(n),
        n->rates.periods[value_timeline_period_index(&n->rates, today - 1)].first_day,
    };
    int32_t last = n->books->balance.day;
    for (size_t i = 0; i < COUNT_OF(days); i++)
        if (days[i] > last && days[i] < today) last = days[i];
    return last;
}

struct date loan_basis_complaint_cutoff(const struct loan_calc_result *a)
{
    int32_t last = 0;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (!n->is_sued) continue;
        if (n->books == NULL) return a->claim.cutoff;
        const int32_t own = last_day_to_count(n, (int32_t)date_to_days(a->day));
        if (own > last) last = own;
    }
    return last == 0 ? a->claim.cutoff : date_of_days(last + 1);
}

bool loan_basis_may_keep_records(const struct loan_calc_result *a)
{
    bool has_books = false;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        if (n->books != NULL && !n->books->may_keep_records) return false;
        has_books |= n->books != NULL;
    }
    return has_books;
}

bool loan_basis_is_question(const struct loan_screening_result *f)
{
    return f->note != NULL && f->note->books != NULL && f->note->books->awaits_choice &&
           book_balance_is_disputed_by(f->code) && !loan_basis_claims_repaid_principal(f);
}

bool loan_basis_claims_repaid_principal(const struct loan_screening_result *f)
{
    if (f->code != SCREENING_LOAN_BALANCE) return false;
    if (f->note->books != NULL) return f->note->books->is_above_later_principal;
    const struct bank_balance_comparison *b = &f->note->bank_balances;
    return b->our_principal - b->principal > LOAN_LITTLE_FEN;
}
