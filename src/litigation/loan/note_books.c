/* Calculates a note's default and claim from its balance in the bank's books. */
#include "litigation/loan/note_books.h"

#include "litigation/json_value_parsers.h"
#include "litigation/loan_claim_calculation.h"
#include "litigation/repayment_method_wording.h"
#include "litigation/loan/loan_note_penalty.h"
#include "litigation/loan/note_basis.h"

enum {
    MONTH_DAYS = 31,
    HOLIDAY_DAYS = 10, /* the furthest that rest days move a due day */
};

/* --- what the repayment method tells ---------------------------------------------------------- */

static struct bytes method_of(const struct loan_calculation *c, const struct loan_note *n)
{
    return repayment_method_from_bank_text(note_recorded_repayment_method(c, n)).court_form_label;
}

/* Returns the most days of interest that can have accrued without being due. */
static int32_t interest_period_days(const struct loan_calculation *c, const struct loan_note *n)
{
    static const struct {
        const char *beginning;
        int32_t     months;
    } periods[] = {{"按月", 1}, {"等额", 1}, {"按半年", 6}, {"按年", 12}};
    if (bytes_eq(method_of(c, n), BYTES_LIT(REPAID_AT_ONCE)))
        return n->moved_maturity - n->drawn_on;
    for (size_t i = 0; i < COUNT_OF(periods); i++)
        if (bytes_starts(method_of(c, n), bytes_str(periods[i].beginning)))
            return periods[i].months * MONTH_DAYS;
    return 3 * MONTH_DAYS;
}

static bool repays_principal_at_end(const struct loan_calculation *c, const struct loan_note *n)
{
    const struct bytes method = method_of(c, n), end = BYTES_LIT(INTEREST_THEN_PRINCIPAL);
    return bytes_eq(method, BYTES_LIT(REPAID_AT_ONCE)) ||
           (method.n > end.n && bytes_eq(bytes_slice(method, method.n - end.n, method.n), end));
}

static int64_t interest_for_days(const struct loan_note *n, int64_t principal, int64_t rate,
                                 int32_t days)
{
    return (int64_t)divide_round_half_up((exact)principal * rate * days,
                                         (exact)RATE_WHOLE * n->day_base);
}

/* More interest than one period's cannot all have accrued since the last due day. Without a rate,
 * nobody can tell. */
static bool owes_more_than_accrued(const struct loan_calculation *c, const struct loan_note *n,
                                   const struct book_balance *b)
{
    if (!loan_entry_has_field(n->drawdown, LOAN_RATE)) return false;
    const int64_t rate = value_timeline_value_on_day(&n->rates, b->day + 1);
    const int64_t accrued = interest_for_days(n, b->principal, rate, interest_period_days(c, n));
    return book_balance_interest(b) > accrued + LOAN_LITTLE_FEN;
}

/* --- the default ------------------------------------------------------------------------------ */

/* Some books call the whole loan overdue once an instalment is. Only maturity or an acceleration
 * makes it so. */
static bool is_overdue_part_known(const struct loan_note *n)
{
    const struct book_balance *b = &n->books->balance;
    return b->overdue_principal != BOOK_BALANCE_UNKNOWN && b->overdue_principal < b->principal;
}

static int64_t overdue_principal_at_least(const struct loan_note *n)
{
    return is_overdue_part_known(n) ? n->books->balance.overdue_principal : 0;
}

static struct loan_sums repaid_after_balance(const struct loan_note *n, int32_t until)
{
    struct loan_sums paid = {0};
    for (size_t i = 0; i < n->payments_n && n->payments[i]->day <= until; i++)
        if (n->payments[i]->day > n->books->balance.day)
            paid = loan_sums_add(paid, loan_sums_of_repayment(n->payments[i]));
    return paid;
}

/* Penalty and compound interest arise only from arrears. */
static bool states_arrears(const struct book_balance *b)
{
    return b->overdue_principal > 0 || b->overdue_since != BOOK_BALANCE_UNKNOWN ||
           (!b->denies_arrears && b->penalty + b->compound > LOAN_LITTLE_FEN);
}

/* A count of zero overdue days may be the principal's alone, so it overrules only the interest that
 * may have accrued. */
enum stated_arrears note_books_stated_arrears(const struct loan_calculation *c,
                                              const struct loan_note        *n,
                                              const struct book_balance     *b)
{
    if (b->principal + book_balance_interest(b) <= LOAN_LITTLE_FEN) return ARREARS_DENIED;
    if (b->overdue_principal > 0 || b->overdue_since != BOOK_BALANCE_UNKNOWN) return ARREARS_STATED;
    if (states_arrears(b) || owes_more_than_accrued(c, n, b)) return ARREARS_OF_INTEREST;
    if (b->denies_arrears) return ARREARS_DENIED;
    if (b->interest > LOAN_LITTLE_FEN) return ARREARS_OF_INTEREST;
    if (!b->is_whole) return ARREARS_UNSTATED;
    return b->overdue_principal == 0 ? ARREARS_DENIED : ARREARS_NO_INTEREST;
}

static bool shows_arrears(const struct loan_calculation *c, const struct loan_note *n)
{
    return n->books->keeps_default ||
           balance_verdict_shows_default(note_books_stated_arrears(c, n, &n->books->balance));
}

static bool are_stated_arrears_paid_by(const struct loan_note *n, int32_t day)
{
    const int64_t paid = loan_sums_total(repaid_after_balance(n, day));
    return paid > 0 && paid + LOAN_LITTLE_FEN >= overdue_principal_at_least(n) +
                                                     book_balance_interest(&n->books->balance);
}

/* After one more period, further instalments have fallen due, of which the balance says nothing. */
static bool are_arrears_made_up(const struct loan_calculation *c, const struct loan_note *n)
{
    return !n->books->is_estimate &&
           are_stated_arrears_paid_by(n, n->books->balance.day + interest_period_days(c, n));
}

/* Nothing is missed before the first due day that the note's plan or interest day gives. */
static int32_t first_possible_due_day(const struct loan_calculation *c, const struct loan_note *n)
{
    const bool has_due_days = n->rows_n > 1 || bytes_eq(method_of(c, n), BYTES_LIT(REPAID_AT_ONCE));
    return has_due_days ? n->rows[0].due : n->drawn_on + 1;
}

/* Any other note may have missed its interest or an instalment earlier, unless the books say that
 * no interest from before its maturity is owed. */
static bool defaults_at_maturity(const struct loan_calculation *c, const struct loan_note *n)
{
    const struct book_balance *b = &n->books->balance;
    const bool                 owes_no_interest = b->is_complete && b->interest == 0;
    return n->overdue_since == n->moved_maturity &&
           (bytes_eq(method_of(c, n), BYTES_LIT(REPAID_AT_ONCE)) ||
            (repays_principal_at_end(c, n) && owes_no_interest));
}

static void find_default(struct loan_calculation *c, struct loan_note *n)
{
    struct note_books         *books = n->books;
    const struct book_balance *b = &books->balance;
    const int32_t              all_due = loan_note_all_due_day(n);
    const bool                 is_owed = b->principal + book_balance_interest(b) > LOAN_LITTLE_FEN;
    const bool                 is_all_due = is_owed && (all_due <= b->day || all_due < c->day);
    const bool                 is_stated = b->overdue_since != BOOK_BALANCE_UNKNOWN;
    books->is_estimate =
        all_due > b->day && !is_overdue_part_known(n) && !repays_principal_at_end(c, n);
    const bool is_behind = shows_arrears(c, n) && (all_due <= b->day || !are_arrears_made_up(c, n));
    n->overdue_since = is_all_due ? all_due : LOAN_NEVER;
    const int32_t latest = is_stated && b->overdue_since < b->day ? b->overdue_since : b->day;
    if (is_behind && latest < n->overdue_since)
        n->overdue_since = latest > n->drawn_on ? latest : n->drawn_on;
    books->is_default_day_known =
        n->overdue_since > b->day || is_stated || defaults_at_maturity(c, n);
    const int32_t first = first_possible_due_day(c, n);
    const bool    may_be_earlier =
        !is_stated && n->overdue_since <= b->day && first < n->overdue_since;
    books->earliest_default_day = may_be_earlier ? first : n->overdue_since;
}

struct note_arrears note_books_arrears_on_day(const struct loan_note *n, int32_t day)
{
    const struct book_balance *b = &n->books->balance;
    const int32_t              all_due = loan_note_all_due_day(n);
    const int64_t              left = n->drawn - value_timeline_value_on_day(&n->repaid, day);
    const int64_t              overdue =
        day >= all_due ? left : overdue_principal_at_least(n) - (b->principal - left);
    const int64_t interest = b->interest - repaid_after_balance(n, day).interest;
    const int32_t since =
        n->overdue_since == LOAN_NEVER && left > LOAN_LITTLE_FEN ? all_due : n->overdue_since;
    if (day < since) return (struct note_arrears){.since = LOAN_NEVER};
    return (struct note_arrears){since, overdue > 0 ? overdue : 0,
                                 .interest = interest > 0 ? interest : 0};
}

/* --- the claim -------------------------------------------------------------------------------- */

/* Returns a part as the record states it. Its number may include a share of the unsplit sum. */
static int64_t stated_part(const struct loan_entry *e, enum loan_field part)
{
    int64_t amount = 0;
    return loan_entry_has_field(e, part) &&
                   loan_field_decode(part, loan_entry_text(e, part), &amount)
               ? amount
               : 0;
}

struct claim_split_payment note_books_stated_split(const struct loan_entry *e)
{
    return (struct claim_split_payment){
        date_of_days(e->day), money_of_fen(stated_part(e, LOAN_PRINCIPAL)),
        money_of_fen(stated_part(e, LOAN_INTEREST)), money_of_fen(stated_part(e, LOAN_PENALTY)),
        money_of_fen(stated_part(e, LOAN_COMPOUND))};
}

static enum gz_err list_later_payments(struct loan_calculation *c, struct loan_note *n)
{
    struct claim_loan_note     *q = &n->claim_input;
    struct claim_payment       *unsplit = arena_array(c->arena, n->payments_n, sizeof *unsplit);
    struct claim_split_payment *split = arena_array(c->arena, n->payments_n, sizeof *split);
    if (unsplit == NULL || split == NULL) return GZ_MEMORY;
    q->payments = unsplit;
    q->split_payments = split;
    for (size_t i = 0; i < n->payments_n; i++) {
        const struct loan_entry *e = n->payments[i];
        if (e->day <= n->books->balance.day) continue;
        const int64_t rest = stated_part(e, LOAN_UNSPLIT);
        if (rest > 0)
            unsplit[q->payments_n++] =
                (struct claim_payment){date_of_days(e->day), money_of_fen(rest)};
        if (rest == loan_sums_total(loan_sums_of_repayment(e))) continue;
        split[q->split_payments_n++] = note_books_stated_split(e);
    }
    return GZ_OK;
}

/* Part of a running note's interest may only have accrued. It compounds once all of it is due. */
static struct date first_day_of_compounding(const struct loan_calculation *c,
                                            const struct loan_note        *n)
{
    const int32_t from = n->books->balance.day + 1, all_due = loan_note_all_due_day(n);
    const int32_t surely_due = from + interest_period_days(c, n) + HOLIDAY_DAYS +
                               (int32_t)loan_entry_numeric_value(&c->contract, LOAN_GRACE_DAYS);
    return date_of_days(all_due <= from ? from : surely_due < all_due ? surely_due : all_due);
}

static enum gz_err build_claim_input(struct loan_calculation *c, struct loan_note *n)
{
    const struct book_balance *b = &n->books->balance;
    struct claim_loan_note    *q = &n->claim_input;
    struct claim_instalment   *overdue = arena_alloc(c->arena, sizeof *overdue);
    if (overdue == NULL) return GZ_MEMORY;
    *q = claim_note_defaults;
    loan_note_penalty_set_terms(c, n);
    TRY(note_set_claim_terms(c, n, b->day + 1));
    q->from_books = true;
    q->months = false;
    q->posting = POSTING_AT_MATURITY;
    q->principal = money_of_fen(b->principal);
    q->books_interest = money_of_fen(b->interest);
    q->books_penalty = money_of_fen(b->penalty);
    q->books_compound = money_of_fen(b->compound);
    if (!b->is_lump) q->compound_from = first_day_of_compounding(c, n);
    if (n->books->is_default_day_known) q->overdue_since = date_of_days(n->overdue_since);
    *overdue =
        (struct claim_instalment){q->interest_from, money_of_fen(overdue_principal_at_least(n))};
    q->schedule = overdue;
    n->instalments_n = q->schedule_n =
        loan_note_all_due_day(n) > b->day && overdue_principal_at_least(n) > 0;
    return list_later_payments(c, n);
}

/* --- the principal over time ------------------------------------------------------------------ */

static void set_repaid(struct loan_note *n, int32_t day, int64_t repaid)
{
    value_timeline_set_from_day(&n->repaid, day, repaid < n->drawn ? repaid : n->drawn);
}

/* Each balance sets the repaid principal, and each repayment after it adds its own. Before the
 * first balance, only the repayments tell of a change. */
static enum gz_err follow_principal(struct loan_calculation *c, struct loan_note *n)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_BALANCE];
    const struct book_balance            *own = &n->books->balance;
    size_t                                paid = 0;
    int64_t                               repaid = -1;
    if (!value_timeline_init(&n->repaid, all->n + 2 * n->payments_n + 2, c->arena))
        return GZ_MEMORY;
    for (size_t i = 0; i < all->n; i++) {
        const struct loan_entry *e = all->list[i];
        if (!loan_entry_applies_to_note(e, n) || (e->day >= own->day && e != own->entry)) continue;
        if (e != own->entry && note_balances_pass_over(n, e->day)) continue;
        const int64_t stated = n->drawn - loan_entry_numeric_value(e, LOAN_BALANCE);
        if (repaid < 0) {
            repaid = stated;
            for (size_t k = 0; k < n->payments_n && n->payments[k]->day <= e->day; k++)
                repaid -= stated_part(n->payments[k], LOAN_PRINCIPAL);
            set_repaid(n, INT32_MIN, repaid = repaid > 0 ? repaid : 0);
        }
        for (; paid < n->payments_n && n->payments[paid]->day <= e->day; paid++)
            set_repaid(n, n->payments[paid]->day,
                       repaid += stated_part(n->payments[paid], LOAN_PRINCIPAL));
        set_repaid(n, e->day, stated);
        repaid = stated > 0 ? stated : 0;
    }
    return GZ_OK;
}

static void set_split_of_unsplit_repayment(struct loan_calculation *c, const struct loan_note *n,
                                           const struct payment_share_of_note *share)
{
    const struct claim_payment_split s = share->split;
    for (size_t i = 0; i < n->payments_n; i++) {
        struct loan_entry *e = &c->entries[n->payments[i]->record_index];
        const int64_t      total = loan_sums_total(loan_sums_of_repayment(e));
        if (e->day != date_to_days(share->date) || stated_part(e, LOAN_UNSPLIT) != total) continue;
        if (s.principal + s.interest + s.penalty + s.compound != total) continue;
        loan_entry_set_number(e, LOAN_PRINCIPAL, (int64_t)s.principal);
        loan_entry_set_number(e, LOAN_INTEREST, (int64_t)s.interest);
        loan_entry_set_number(e, LOAN_PENALTY, (int64_t)s.penalty);
        loan_entry_set_number(e, LOAN_COMPOUND, (int64_t)s.compound);
    }
}

/* Returns the most interest that everything drawn could have borne up to a day. */
static int64_t most_interest_until(const struct loan_note *n, int32_t day)
{
    const int64_t rate = claim_penalty_rate(&n->claim_input, n->claim_input.annual_rate);
    return interest_for_days(n, n->drawn, rate, day + 1 - n->drawn_on);
}

/* A later repayment may pay interest that an incomplete balance omits, but no more than could have
 * accrued. Otherwise its split or the balance is wrong, and the surplus would be claimed again. */
static void report_surplus_of_interest(struct loan_calculation *c, const struct loan_note *n,
                                       const struct claim_result *r)
{
    const struct book_balance *b = &n->books->balance;
    int64_t surplus = loan_sums_total(repaid_after_balance(n, c->day)) - (int64_t)r->overpaid;
    for (const struct payment_share_of_note *p = r->payment_shares; p != NULL; p = p->next)
        surplus -= (int64_t)(p->split.principal + p->split.interest + p->split.penalty +
                             p->split.compound);
    const int64_t omitted =
        b->is_complete ? 0 : most_interest_until(n, b->day) - book_balance_interest(b);
    const int64_t tolerance = note_interest_tolerance(c, n, b->day, b->principal);
    if (n->is_sued && surplus > tolerance && surplus > omitted)
        LOAN_REPORT(c, RECORD, .note = n, .record = n->payments[n->payments_n - 1]);
}

/* Continues the repaid principal after the balance's day, as the claim has allocated it. */
static enum gz_err follow_later_payments(struct loan_calculation *c, struct loan_note *n)
{
    struct arena             arena = *c->arena;
    struct json_input_errors refusals = {.arena = &arena};
    struct claim_result      r;
    const struct claim_input in = {
        .notes_n = 1, .notes = &n->claim_input, .cutoff = date_of_days(c->day)};
    int64_t repaid = n->drawn - n->books->balance.principal;
    if (n->claim_input.payments_n + n->claim_input.split_payments_n == 0) return GZ_OK;
    const enum gz_err e = claim_calculate(&in, &refusals, &r);
    if (e != GZ_OK) return e == GZ_MALFORMED ? GZ_OK : e;
    for (const struct payment_share_of_note *p = r.payment_shares; p != NULL; p = p->next) {
        set_repaid(n, (int32_t)date_to_days(p->date), repaid += (int64_t)p->split.principal);
        set_split_of_unsplit_repayment(c, n, p);
    }
    report_surplus_of_interest(c, n, &r);
    return GZ_OK;
}

/* Without arrears there is no claim that could allocate a repayment, so each keeps its split. */
static void follow_payments_as_recorded(struct loan_note *n)
{
    int64_t repaid = n->drawn - n->books->balance.principal;
    for (size_t i = 0; i < n->payments_n; i++)
        if (n->payments[i]->day > n->books->balance.day)
            set_repaid(n, n->payments[i]->day,
                       repaid += stated_part(n->payments[i], LOAN_PRINCIPAL));
}

/* --- what stops a suit on the books ----------------------------------------------------------- */

static void report_impossible_principal(struct loan_calculation *c, const struct loan_note *n)
{
    const struct book_balance *b = &n->books->balance;
    int64_t                    most = n->drawn;
    for (size_t i = 0; i < n->payments_n && n->payments[i]->day <= b->day; i++)
        most -= stated_part(n->payments[i], LOAN_PRINCIPAL);
    const int64_t tolerance = most < n->drawn ? LOAN_LITTLE_FEN : 0;
    if (loan_entry_has_field(n->drawdown, LOAN_AMOUNT) && b->principal > most + tolerance)
        LOAN_REPORT(c, BOOKS_OVER, .note = n, .record = b->entry,
                    .message_args = {loan_format_yuan(c, b->principal), loan_format_yuan(c, most)});
}

static void report_implausible_interest(struct loan_calculation *c, const struct loan_note *n)
{
    const struct book_balance *b = &n->books->balance;
    const int64_t              most = most_interest_until(n, b->day);
    const bool                 is_known = loan_entry_has_field(n->drawdown, LOAN_AMOUNT) &&
                                          loan_entry_has_field(n->drawdown, LOAN_OCCURRED_AT) &&
                                          loan_entry_has_field(n->drawdown, LOAN_RATE);
    if (is_known && book_balance_interest(b) > most + LOAN_LITTLE_FEN)
        LOAN_REPORT(c, BOOKS_HIGH, .note = n, .record = b->entry,
                    .message_args = {loan_format_yuan(c, book_balance_interest(b)),
                                     loan_format_yuan(c, most)});
}

static void report_impossible_arrears(struct loan_calculation *c, const struct loan_note *n)
{
    const struct book_balance *b = &n->books->balance;
    const bool precedes_drawdown = b->overdue_since != BOOK_BALANCE_UNKNOWN &&
                                   b->overdue_since < n->drawn_on &&
                                   loan_entry_has_field(n->drawdown, LOAN_OCCURRED_AT);
    if (precedes_drawdown || b->overdue_principal > b->principal)
        LOAN_REPORT(c, RECORD, .note = n, .record = b->entry);
}

static void report_acceleration_without_arrears(struct loan_calculation *c,
                                                const struct loan_note  *n)
{
    const struct book_balance *b = &n->books->balance;
    if (n->accelerated_on == LOAN_NEVER) return;
    const bool began_later = b->overdue_since >= n->accelerated_on;
    const bool were_paid = n->accelerated_on > b->day && are_stated_arrears_paid_by(n, c->day);
    if (!shows_arrears(c, n) || began_later || were_paid)
        LOAN_REPORT(c, CALLED_WITHOUT_ARREARS, .note = n);
}

/* Some books keep the day of arrears that have been paid. Beside a count of zero, a day more than a
 * period ago is therefore no proof. */
static bool may_state_former_arrears(const struct loan_calculation *c, const struct loan_note *n)
{
    const struct book_balance *b = &n->books->balance;
    if (!b->denies_arrears || b->overdue_principal > 0) return false;
    return b->overdue_since != BOOK_BALANCE_UNKNOWN &&
           b->day - b->overdue_since > interest_period_days(c, n);
}

/* Interest that has only accrued is no breach, and so no ground to declare the loan due. Nor are
 * arrears that have been paid since. */
static void report_unproved_default(struct loan_calculation *c, const struct loan_note *n)
{
    const struct book_balance *b = &n->books->balance;
    const bool                 has_matured = n->moved_maturity <= b->day;
    const bool                 is_proved =
        (states_arrears(b) && !may_state_former_arrears(c, n)) || owes_more_than_accrued(c, n, b);
    const bool has_rate = loan_entry_has_field(n->drawdown, LOAN_RATE);
    const bool may_be_accrued = has_rate && !has_matured && shows_arrears(c, n) && !is_proved;
    const bool may_be_made_up =
        loan_note_all_due_day(n) >= c->day && are_stated_arrears_paid_by(n, c->day);
    if (may_be_accrued || may_be_made_up)
        LOAN_REPORT(c, BOOKS_ACCRUED, .note = n, .record = b->entry,
                    .message_args = {loan_format_yuan(c, b->interest)});
}

/* Returns the last record after the note's balance that states only the principal, or NULL. */
static const struct loan_entry *find_later_principal(const struct loan_calculation *c,
                                                     const struct loan_note        *n)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_BALANCE];
    const struct loan_entry              *last = note_last_repayment_with_balance(n);
    for (size_t i = 0; i < all->n; i++) {
        const struct loan_entry *e = all->list[i];
        const bool counts = loan_entry_applies_to_note(e, n) && !note_balances_pass_over(n, e->day);
        if (counts && (last == NULL || e->day >= last->day)) last = e;
    }
    if (last == NULL || last->day <= n->books->balance.day) return NULL;
    return last->kind == LOAN_KIND_BALANCE && note_balances_is_whole(n, last) ? NULL : last;
}

/* A later record that states less principal than is claimed shows that repayments are missing. */
static enum gz_err report_lower_later_principal(struct loan_calculation *c,
                                                const struct loan_note  *n)
{
    const struct loan_entry *e = find_later_principal(c, n);
    struct loan_sums         ours;
    if (e == NULL) return GZ_OK;
    TRY(note_balance_on_day(c, n, e->day, &ours));
    const int64_t stated = loan_entry_numeric_value(e, LOAN_BALANCE);
    n->books->is_above_later_principal = ours.principal - stated > LOAN_LITTLE_FEN;
    if (n->books->is_above_later_principal)
        LOAN_REPORT(
            c, BALANCE, .note = n, .record = e,
            .message_args = {loan_format_yuan(c, stated), loan_format_yuan(c, ours.principal)});
    return GZ_OK;
}

static void report_repayment_of_today(struct loan_calculation *c, const struct loan_note *n)
{
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_REPAYMENT];
    for (size_t i = 0; i < all->n; i++) {
        const struct loan_entry *e = all->list[i];
        if (e->note == n && e->use == LOAN_USE_AFTER_CALCULATION_DATE &&
            e->day > n->books->balance.day)
            LOAN_REPORT(c, PAID_TODAY, .note = n);
    }
}

static enum gz_err report_problems(struct loan_calculation *c, const struct loan_note *n)
{
    const struct book_balance *b = &n->books->balance;
    report_impossible_principal(c, n);
    report_implausible_interest(c, n);
    report_impossible_arrears(c, n);
    report_acceleration_without_arrears(c, n);
    report_unproved_default(c, n);
    report_repayment_of_today(c, n);
    LOAN_REPORT(c, BOOKS, .note = n, .record = b->entry,
                .message_args = {loan_format_day(c, b->day)});
    return report_lower_later_principal(c, n);
}

/* --- calculating ------------------------------------------------------------------------------ */

/* An unknown maturity has not come, and an unknown amount is at least the balance. */
static void forget_claim_from_records(struct loan_note *n)
{
    n->is_sued = false;
    n->claimed = (struct loan_sums){0};
    n->is_due_by_complaint = note_is_due_by_served_complaint(n);
    if (!loan_entry_has_field(n->drawdown, LOAN_AMOUNT)) n->drawn = n->books->balance.principal;
    if (!loan_entry_has_field(n->drawdown, LOAN_TERM_END))
        n->moved_maturity = (int32_t)date_to_days((struct date){INPUT_YEAR_LAST, 12, 31});
}

enum gz_err note_books_calculate(struct loan_calculation *c, struct loan_note *n)
{
    forget_claim_from_records(n);
    TRY(follow_principal(c, n));
    find_default(c, n);
    note_find_reminder_since_default(c, n);
    if (n->overdue_since == LOAN_NEVER) {
        follow_payments_as_recorded(n);
        return GZ_OK;
    }
    if (n->books->balance.principal <= LOAN_LITTLE_FEN) {
        c->is_undecided = true;
        LOAN_REPORT(c, ONLY_INTEREST, .note = n, .message_args = {n->no});
        return GZ_OK;
    }
    TRY(build_claim_input(c, n));
    TRY(note_decide_on_claim(c, n));
    TRY(follow_later_payments(c, n));
    if (n->is_sued) return report_problems(c, n);
    if (!c->is_undecided) n->overdue_since = LOAN_NEVER; /* later repayments have paid it off */
    return GZ_OK;
}
