#include "app/loan/customer_loan_summary.h"

#include <stdlib.h>

#include "app/loan/loan_claim_calculation.h"
#include "app/record/intake_closed.h"
#include "litigation/loan/loan_calculation_state.h"

/* Sets *day to `other_day` if that is earlier. A *day with year 0 is unset. */
static void keep_earlier_date(struct date *day, int32_t other_day)
{
    if (other_day != LOAN_NEVER && (day->year == 0 || other_day < date_to_days(*day)))
        *day = date_of_days(other_day);
}

static int64_t at_least_zero(int64_t amount)
{
    return amount > 0 ? amount : 0;
}

static int64_t clamp_unpaid_to_amount_due(int64_t unpaid, int64_t due)
{
    return unpaid < due ? at_least_zero(unpaid) : due;
}

/* Returns the unpaid principal and interest of a planned instalment. Repayments count against the
 * earliest instalments first. The planned interest is used if the calculated interest differs only
 * by rounding or because of an unrecorded rate. Once the planned due date has passed, the postponed
 * date is used. */
struct upcoming_instalment customer_loan_unpaid_part_of_instalment(
    const struct loan_calc_result *a, const struct loan_note *n,
    const struct loan_instalment *instalment, struct date today)
{
    const int64_t day = date_to_days(today);
    if (n->books != NULL || instalment->is_early_repayment || instalment->adjusted_due < day ||
        n->accelerated_on <= day || value_timeline_value_on_day(&n->repaid, LOAN_NEVER) >= n->drawn)
        return (struct upcoming_instalment){0};
    const struct note_arrears then = note_arrears_on_day(n, LOAN_NEVER, instalment->adjusted_due);
    struct loan_sums          left = {
        .principal = clamp_unpaid_to_amount_due(then.principal, instalment->principal),
        .interest = clamp_unpaid_to_amount_due(then.interest, instalment->interest_due)};
    if (then.since == LOAN_NEVER) return (struct upcoming_instalment){0};
    const bool is_prepaid = then.principal < instalment->principal;
    if (left.interest == instalment->interest_due &&
        (llabs(instalment->interest_due - instalment->interest) <= LOAN_LITTLE_FEN ||
         (!is_prepaid && loan_find_screening_result(a, SCREENING_LOAN_RATE) != NULL)))
        left.interest = instalment->interest;
    if (loan_sums_total(left) == 0) return (struct upcoming_instalment){0};
    return (struct upcoming_instalment){
        date_of_days(instalment->due >= day ? instalment->due : instalment->adjusted_due), left,
        left.principal != instalment->principal || left.interest != instalment->interest};
}

static void set_next_instalment(const struct loan_calc_result *a, const struct loan_note *n,
                                struct date today, struct customer_loan_summary *out)
{
    struct upcoming_instalment next = {0};
    for (size_t i = 0; i < n->rows_n && next.on.year == 0; i++)
        next = customer_loan_unpaid_part_of_instalment(a, n, &n->rows[i], today);
    if (next.on.year == 0) return;
    const int64_t lead =
        out->next_due.year == 0 ? 1 : date_to_days(out->next_due) - date_to_days(next.on);
    if (lead < 0) return;
    out->next_due = next.on;
    out->next_sum =
        money_of_fen(loan_sums_total(next.sums) + (lead == 0 ? money_fen(out->next_sum) : 0));
}

/* Whether the newest balance, which later repayments do not repeat, agrees with the records either
 * at the end of its day or right after its repayment. */
static bool earlier_balance_agrees(const struct loan_note *n, int64_t outstanding_fen)
{
    const struct bank_balance_comparison *b = &n->bank_balances;
    if (b->statement == NULL || b->principal == b->our_principal) return true;
    if (b->statement->kind == LOAN_KIND_BALANCE) return false;
    for (size_t i = n->payments_n - 1; n->payments[i] != b->statement; i--)
        outstanding_fen += loan_sums_of_repayment(n->payments[i]).principal;
    return b->principal == outstanding_fen;
}

static bool loan_note_agrees_with_bank_balance(const struct loan_note *n, int64_t outstanding_fen)
{
    const struct loan_entry *last = n->payments_n == 0 ? NULL : n->payments[n->payments_n - 1];
    const bool               has_balance = last != NULL && loan_entry_has_field(last, LOAN_BALANCE);
    const bool               agrees =
        has_balance && loan_entry_numeric_value(last, LOAN_BALANCE) == outstanding_fen;
    const struct bank_balance_comparison *b = &n->bank_balances;
    if (n->books != NULL) return !n->books->is_above_later_principal;
    if (n->balance != NULL && b->statement == n->balance && b->is_unexplained) return false;
    if (outstanding_fen <= 0) return agrees;
    return n->plans_n > 0 && (has_balance ? agrees : earlier_balance_agrees(n, outstanding_fen));
}

/* Returns whether the loan's records have a problem that may falsify the balance, such as a
 * duplicate repayment. */
static bool is_balance_unreliable_due_to_records(const struct loan_calc_result *a)
{
    static const enum screening_finding_code doubts[] = {
        SCREENING_LOAN_BORROWER,   SCREENING_LOAN_DRAWDOWN,     SCREENING_LOAN_PLAN_SUM,
        SCREENING_LOAN_REVERSAL,   SCREENING_LOAN_STRAY,        SCREENING_LOAN_TRANSACTION,
        SCREENING_LOAN_TWIN,       SCREENING_LOAN_TYPED_TWIN,   SCREENING_LOAN_PENALTY_UNKNOWN,
        SCREENING_LOAN_BOOKS_OVER, SCREENING_LOAN_TERMS_MISSING};
    for (size_t i = 0; i < COUNT_OF(doubts); i++)
        if (loan_find_screening_result(a, doubts[i]) != NULL) return true;
    return false;
}

static void add_loan_note_to_summary(const struct loan_calc_result *a, const struct loan_note *n,
                                     struct date today, struct customer_loan_summary *out)
{
    const int64_t left = n->drawn - value_timeline_value_on_day(&n->repaid, LOAN_NEVER);
    out->is_up_to_date &= loan_note_agrees_with_bank_balance(n, left);
    if (n->books != NULL) {
        keep_earlier_date(&out->books_on, n->books->balance.day);
        out->is_lump |= n->books->balance.is_lump;
        out->lacks_default_day |= n->overdue_since != LOAN_NEVER && !n->books->is_default_day_known;
    }
    if (a->default_status == LOAN_IN_DEFAULT)
        keep_earlier_date(&out->overdue_since, n->overdue_since);
    if (left <= 0) return;
    out->outstanding_principal = money_of_fen(money_fen(out->outstanding_principal) + left);
    set_next_instalment(a, n, today, out);
}

enum gz_err customer_loan_summary_as_of_today(const struct loan_facts *f,
                                              struct interest_rules    interest_rules,
                                              struct date today, struct customer_loan_summary *out)
{
    return customer_loan_summary_calculate(
        &(struct customer_loan_query){f, interest_rules, .day = today}, out);
}

enum gz_err customer_loan_summary_calculate(const struct customer_loan_query *query,
                                            struct customer_loan_summary     *out)
{
    const struct loan_facts                 *f = query->facts;
    DEFER(loan_claim_fini) struct loan_claim claim = {0};
    const struct loan_calc_result           *a = &claim.calculation;
    TRY(loan_claim_calculate(f, query->interest_rules, date_of_days(date_to_days(query->day) + 1),
                             &claim));
    if (loan_find_screening_result(a, SCREENING_LOAN_RECORD) != NULL) return GZ_MALFORMED;
    if (a->contract == NULL) return GZ_MISSING;
    struct customer_loan_summary loan = {.is_drawn = a->notes_n > 0,
                                         .is_up_to_date = f->rows.unpublished == 0 &&
                                                          !is_balance_unreliable_due_to_records(a)};
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        keep_earlier_date(&loan.borrowed_on, n->drawn_on);
        if (!identifier_list_contains(query->excluded_notes, n->no))
            add_loan_note_to_summary(a, n, query->day, &loan);
    }
    if (intake_is_closed() && money_fen(loan.outstanding_principal) > 0) {
        /* No repayment arrives any more, so nobody here knows what is overdue. */
        loan.is_up_to_date = loan.lacks_default_day = false;
        loan.overdue_since = (struct date){0};
    }
    if (!loan.is_drawn) loan.borrowed_on = date_of_days(a->contract->day);
    *out = loan;
    return GZ_OK;
}

/* Returns what is overdue on the loan note `n` at the end of `day`: the debt in `start_of_day` less
 * that day's payments. The debt is taken at the day's start, because the day of payment bears no
 * interest. */
static struct loan_sums arrears_of_note(const struct loan_note        *n,
                                        const struct loan_calc_result *start_of_day, int32_t day)
{
    struct loan_sums claimed = {0}, paid = {0};
    for (size_t i = 0; i < start_of_day->notes_n; i++)
        if (bytes_eq(start_of_day->notes[i].no, n->no)) claimed = start_of_day->notes[i].claimed;
    for (size_t i = 0; i < n->payments_n; i++)
        if (n->payments[i]->day == day && (n->books == NULL || day > n->books->balance.day))
            paid = loan_sums_add(paid, loan_sums_of_repayment(n->payments[i]));
    const struct note_arrears due = note_arrears_on_day(n, n->accelerated_on, day);
    const bool                is_all_claimed =
        loan_sums_total(claimed) > 0 && (n->accelerated_on <= day || n->moved_maturity <= day);
    return (struct loan_sums){
        at_least_zero(is_all_claimed ? claimed.principal - paid.principal : due.principal),
        at_least_zero(is_all_claimed ? claimed.interest - paid.interest : due.interest),
        at_least_zero(claimed.penalty - paid.penalty),
        at_least_zero(claimed.compound - paid.compound)};
}

struct overdue_notes {
    struct loan_sums arrears;
    int64_t          principal_not_due;
    bool             lacks_sums; /* The records do not give the debt of one of the notes. */
};

static enum gz_err sum_overdue_notes(const struct customer_loan_query *query,
                                     struct overdue_notes             *out)
{
    DEFER(loan_claim_fini) struct loan_claim morning = {0}, evening = {0};
    const int32_t                            day = days_since_1970_or_zero(query->day);
    TRY(loan_claim_calculate(query->facts, query->interest_rules, query->day, &morning));
    TRY(loan_claim_calculate(query->facts, query->interest_rules, date_of_days(day + 1), &evening));
    *out = (struct overdue_notes){0};
    for (size_t i = 0; i < evening.calculation.notes_n; i++) {
        const struct loan_note *n = &evening.calculation.notes[i];
        if (n->overdue_since == LOAN_NEVER ||
            identifier_list_contains(query->excluded_notes, n->no))
            continue;
        out->lacks_sums = loan_sums_total(n->claimed) == 0;
        if (out->lacks_sums) break;
        const struct loan_sums due = arrears_of_note(n, &morning.calculation, day);
        out->arrears = loan_sums_add(out->arrears, due);
        out->principal_not_due += at_least_zero(n->claimed.principal - due.principal);
    }
    return GZ_OK;
}

enum gz_err customer_loan_calculate_arrears(const struct customer_loan_query *query,
                                            struct loan_sums                 *out)
{
    struct overdue_notes notes;
    TRY(sum_overdue_notes(query, &notes));
    *out = notes.arrears;
    return !notes.lacks_sums && loan_sums_total(*out) > 0 ? GZ_OK : GZ_MISSING;
}

enum gz_err customer_loan_calculate_principal_not_due(const struct customer_loan_query *query,
                                                      int64_t                          *out)
{
    struct overdue_notes notes;
    TRY(sum_overdue_notes(query, &notes));
    *out = notes.principal_not_due;
    return GZ_OK;
}
