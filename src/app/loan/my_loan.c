#include "app/loan/my_loan.h"

#include "app/loan/loan_claim.h"
#include "litigation/loan/loan_count.h"

/* Year 0 is no day. */
static void take_earlier(struct date *day, int32_t other)
{
    if (other != LOAN_NEVER && (day->year == 0 || other < date_to_days(*day)))
        *day = date_of_days(other);
}

/* The day of the plan, for which he has the money ready; once that is past, the day to which it has
 * moved. */
static int32_t next_due_of(const struct loan_note *n, int64_t today)
{
    for (const struct loan_instalment *row = n->rows; row < n->rows + n->rows_n; row++)
        if (!row->was_early && row->moved >= today)
            return row->due >= today ? row->due : row->moved;
    return LOAN_NEVER;
}

static bool note_reaches_today(const struct loan_note *n, int64_t left)
{
    const struct loan_entry *last = n->payments_n == 0 ? NULL : n->payments[n->payments_n - 1];
    const bool               has_balance = last != NULL && loan_entry_has(last, LOAN_BALANCE);
    const bool               agrees = has_balance && loan_entry_number(last, LOAN_BALANCE) == left;
    return left <= 0 ? agrees : (agrees || !has_balance) && n->plans_n > 0;
}

/* May more, or less, have been repaid than is counted? */
static bool has_doubtful_records(const struct loan_answer *a)
{
    static const enum finding doubts[] = {FINDING_LOAN_BORROWER, FINDING_LOAN_DRAWDOWN,
                                          FINDING_LOAN_PLAN_SUM, FINDING_LOAN_REVERSAL,
                                          FINDING_LOAN_STRAY,    FINDING_LOAN_TRANSACTION,
                                          FINDING_LOAN_TWIN};
    for (size_t i = 0; i < COUNT_OF(doubts); i++)
        if (loan_answer_find(a, doubts[i]) != NULL) return true;
    return false;
}

static void add_note(const struct loan_answer *a, const struct loan_note *n, int64_t today,
                     struct my_loan *out)
{
    const int64_t left = n->drawn - history_on(&n->repaid, LOAN_NEVER);
    out->reaches_today &= note_reaches_today(n, left);
    take_earlier(&out->borrowed_on, n->drawn_on);
    if (a->standing == LOAN_IN_DEFAULT) take_earlier(&out->overdue_since, n->overdue_since);
    if (left <= 0) return;
    out->left = money_of_fen(money_fen(out->left) + left);
    take_earlier(&out->next_due, next_due_of(n, today));
}

enum gz_err my_loan_read(const struct loan_facts *f, const json_t *terms, struct date today,
                         struct my_loan *out)
{
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    const struct loan_answer                *a = &claim.counted;
    TRY(loan_claim_count(f, terms, date_of_days(date_to_days(today) + 1), &claim));
    if (loan_answer_find(a, FINDING_LOAN_RECORD) != NULL) return GZ_MALFORMED;
    if (a->contract == NULL) return GZ_MISSING;
    struct my_loan loan = {.is_drawn = a->notes_n > 0,
                           .reaches_today = f->rows.unpublished == 0 && !has_doubtful_records(a)};
    for (size_t i = 0; i < a->notes_n; i++) add_note(a, &a->notes[i], date_to_days(today), &loan);
    if (!loan.is_drawn) loan.borrowed_on = date_of_days(a->contract->day);
    *out = loan;
    return GZ_OK;
}

static int64_t at_least_zero(int64_t amount)
{
    return amount > 0 ? amount : 0;
}

/* n is counted to the end of the day and `morning` to its beginning, because the day of payment
 * bears no interest. */
static struct loan_sums arrears_of_note(const struct loan_note   *n,
                                        const struct loan_answer *morning, int32_t day)
{
    struct loan_sums claimed = {0}, paid = {0};
    for (size_t i = 0; i < morning->notes_n; i++)
        if (bytes_eq(morning->notes[i].no, n->no)) claimed = morning->notes[i].claimed;
    for (size_t i = 0; i < n->payments_n; i++)
        if (n->payments[i]->day == day) paid = loan_sums_add(paid, loan_sums_of(n->payments[i]));
    const struct note_arrears due = note_arrears_on(n, n->called_on, day);
    const bool                is_all_claimed =
        loan_sums_total(claimed) > 0 && (n->called_on <= day || n->moved_maturity <= day);
    return (struct loan_sums){
        at_least_zero(is_all_claimed ? claimed.principal - paid.principal : due.principal),
        at_least_zero(is_all_claimed ? claimed.interest - paid.interest : due.interest),
        at_least_zero(claimed.penalty - paid.penalty),
        at_least_zero(claimed.compound - paid.compound)};
}

enum gz_err my_loan_arrears(const struct loan_facts *f, const json_t *terms, struct date day,
                            struct loan_sums *out)
{
    DEFER(loan_claim_fini) struct loan_claim morning = {0}, evening = {0};
    TRY(loan_claim_count(f, terms, day, &morning));
    TRY(loan_claim_count(f, terms, date_of_days(date_to_days(day) + 1), &evening));
    *out = (struct loan_sums){0};
    for (size_t i = 0; i < evening.counted.notes_n; i++) {
        const struct loan_note *n = &evening.counted.notes[i];
        if (n->overdue_since == LOAN_NEVER) continue;
        if (loan_sums_total(n->claimed) == 0) return GZ_MISSING;
        *out =
            loan_sums_add(*out, arrears_of_note(n, &morning.counted, (int32_t)date_to_days(day)));
    }
    return loan_sums_total(*out) > 0 ? GZ_OK : GZ_MISSING;
}
