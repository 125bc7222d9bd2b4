#include "litigation/loan/book_balance.h"

/* A count includes the balance's own day, as the complaint's count does. */
static int32_t first_overdue_day(const struct loan_entry *e)
{
    const int64_t days = loan_entry_numeric_value(e, LOAN_OVERDUE_DAYS);
    if (loan_entry_has_field(e, LOAN_OVERDUE_SINCE)) return loan_entry_day(e, LOAN_OVERDUE_SINCE);
    return days > 0 ? e->day + 1 - (int32_t)days : BOOK_BALANCE_UNKNOWN;
}

struct book_balance book_balance_decode(const struct loan_entry *e)
{
    const bool has_interest = loan_entry_has_field(e, LOAN_BALANCE_INTEREST);
    const bool has_penalty = loan_entry_has_field(e, LOAN_BALANCE_PENALTY);
    const bool is_complete = loan_entry_text_is(e, LOAN_INTEREST_COMPLETE, "是");
    return (struct book_balance){
        .entry = e,
        .day = e->day,
        .principal = loan_entry_numeric_value(e, LOAN_BALANCE),
        .interest = loan_entry_numeric_value(e, LOAN_BALANCE_INTEREST),
        .penalty = loan_entry_numeric_value(e, LOAN_BALANCE_PENALTY),
        .compound = loan_entry_numeric_value(e, LOAN_BALANCE_COMPOUND),
        .overdue_principal = loan_entry_has_field(e, LOAN_BALANCE_OVERDUE)
                                 ? loan_entry_numeric_value(e, LOAN_BALANCE_OVERDUE)
                                 : BOOK_BALANCE_UNKNOWN,
        .overdue_since = first_overdue_day(e),
        .is_whole = has_interest || (has_penalty && is_complete),
        .is_lump = !has_penalty,
        .is_complete = is_complete,
        .denies_arrears = loan_entry_has_field(e, LOAN_OVERDUE_DAYS) &&
                          loan_entry_numeric_value(e, LOAN_OVERDUE_DAYS) == 0};
}

bool book_balance_supersedes(const struct loan_entry *e, const struct loan_entry *earlier)
{
    if (e->day != earlier->day) return e->day > earlier->day;
    return !e->record->is_typed || earlier->record->is_typed;
}

bool book_balance_is_disputed_by(enum screening_finding_code code)
{
    return code == SCREENING_LOAN_BALANCE || code == SCREENING_LOAN_BOOKS_GAP ||
           code == SCREENING_LOAN_BOOKS_LESS || code == SCREENING_LOAN_NO_PLAN ||
           code == SCREENING_LOAN_PLAN_SUM || code == SCREENING_LOAN_RATE;
}
