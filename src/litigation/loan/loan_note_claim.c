/* Builds the claim calculation's input (loan_claim_calculation.h) for a note in default, and
 * decides whether to sue on the note. */
#include "litigation/loan/note_basis.h"
#include "litigation/loan_claim_calculation.h"
#include "litigation/loan/loan_calculation_state.h"
#include "litigation/loan/loan_note_penalty.h"
#include "litigation/loan/note_books.h"

enum {
    /* If the bank's own balance for a loan note is zero, no suit is filed for a claim below this
     * amount. */
    REST_OF_SETTLED_FEN = 100 * 100,
};

/* Returns the claim's first day of interest. All interest before that day was due and paid. */
static int32_t find_first_unpaid_interest_day(const struct loan_note *n)
{
    int32_t from = n->drawn_on;
    for (size_t i = 0; i < n->rows_n && n->rows[i].adjusted_due < n->overdue_since; i++)
        if (n->rows[i].interest > 0) from = n->rows[i].due;
    return from;
}

static void set_claim_contract_terms(const struct loan_calculation *c, struct loan_note *n,
                                     int32_t from)
{
    struct claim_loan_note  *q = &n->claim_input;
    const struct loan_entry *contract = &c->contract;
    q->annual_rate = value_timeline_value_on_day(&n->rates, from);
    q->interest_from = date_of_days(from);
    q->maturity = date_of_days(n->moved_maturity);
    q->day_base = n->day_base;
    q->months = n->by_months;
    if (n->accelerated_on != LOAN_NEVER) q->accelerated_on = date_of_days(n->accelerated_on);
    if (c->bankruptcy_on != LOAN_NEVER)
        q->bankruptcy_on = date_of_days(c->bankruptcy_on > from ? c->bankruptcy_on : from);
    if (loan_entry_text_is(contract, LOAN_COMPOUND_RULE, "不计收"))
        q->compound_mode = COMPOUND_NONE;
    if (loan_entry_text_is(contract, LOAN_COMPOUND_RULE, "按罚息利率计收"))
        q->compound_mode = COMPOUND_PENALTY_ALWAYS;
    q->allocation = claim_allocation_of_words(loan_entry_text(contract, LOAN_ALLOCATION));
}

/* --- listing the rate changes, instalments and payments for a claim's input ------------------- */

static enum gz_err list_claim_rate_changes(struct loan_calculation *c, struct loan_note *n,
                                           int32_t from)
{
    const size_t              first = value_timeline_period_index(&n->rates, from) + 1;
    const size_t              end = value_timeline_period_index(&n->rates, c->day) + 1;
    struct claim_rate_change *steps =
        arena_array(c->arena, end > first ? end - first : 0, sizeof *steps);
    if (steps == NULL) return GZ_MEMORY;
    for (size_t i = first; i < end; i++)
        steps[n->claim_input.rate_steps_n++] = (struct claim_rate_change){
            date_of_days(n->rates.periods[i].first_day), n->rates.periods[i].value};
    n->claim_input.rate_steps = steps;
    return GZ_OK;
}

enum gz_err note_set_claim_terms(struct loan_calculation *c, struct loan_note *n, int32_t from)
{
    set_claim_contract_terms(c, n, from);
    return list_claim_rate_changes(c, n, from);
}

static enum gz_err list_interest_due_days(struct loan_calculation *c, struct loan_note *n,
                                          int32_t from)
{
    struct interest_posting_date *days = arena_array(c->arena, n->rows_n, sizeof *days);
    if (days == NULL) return GZ_MEMORY;
    for (const struct loan_instalment *row = n->rows; row->due < n->maturity; row++)
        if (row->interest > 0 && row->due > from && row->due <= c->day)
            days[n->claim_input.pay_days_n++] = (struct interest_posting_date){
                date_of_days(row->due), date_of_days(row->adjusted_due)};
    n->claim_input.pay_days = days;
    if (n->claim_input.pay_days_n == 0) n->claim_input.posting = POSTING_AT_MATURITY;
    return GZ_OK;
}

/* Lists the principal instalments to show in the claim, including those after the calculation date.
 * Principal that was repaid early reduces the next instalments. A small shortfall from before the
 * default is added to the first listed instalment. The loop needs no count, because the plan's last
 * row is on the maturity date. */
static enum gz_err list_claim_instalments(struct loan_calculation *c, struct loan_note *n)
{
    struct claim_instalment *list = arena_array(c->arena, n->rows_n, sizeof *list);
    int64_t                  due = 0, listed = n->drawn - money_fen(n->claim_input.principal);
    if (list == NULL) return GZ_MEMORY;
    n->instalments_n = 0;
    for (const struct loan_instalment *row = n->rows; row->adjusted_due < n->moved_maturity;
         row++) {
        due = due + row->principal < n->drawn ? due + row->principal : n->drawn;
        if (row->adjusted_due < n->overdue_since || row->adjusted_due == row[1].adjusted_due ||
            due <= listed)
            continue;
        /* After an acceleration, future instalments never fall due. So they keep their planned
         * dates, even on a weekend or holiday. */
        const bool is_overtaken = n->accelerated_on != LOAN_NEVER && row->due > c->day &&
                                  (row == n->rows || row->due > row[-1].adjusted_due);
        list[n->instalments_n++] = (struct claim_instalment){
            date_of_days(is_overtaken ? row->due : row->adjusted_due), money_of_fen(due - listed)};
        listed = due;
        if (row->adjusted_due <= c->day) n->claim_input.schedule_n = n->instalments_n;
    }
    n->claim_input.schedule = list;
    return GZ_OK;
}

/* Returns the principal on which the claim charges interest from its first day. That includes an
 * unpaid instalment whose due day was moved, although the plan's interest on it has ended. */
static int64_t principal_left_at_default(const struct loan_note *n)
{
    const int64_t planned =
        value_timeline_value_on_day(&n->bearing_principal, n->overdue_since - 1);
    const int64_t claimed = money_fen(n->claim_input.principal);
    return claimed - planned > LOAN_LITTLE_FEN ? claimed : planned;
}

/* Computes how much interest the borrower had paid in advance when the default began. Interest on
 * principal that was already repaid is left out, because the claim covers only the remaining
 * principal. */
static enum gz_err find_interest_prepaid_at_default(struct loan_calculation *c,
                                                    const struct loan_note *n, int32_t from,
                                                    int64_t *out)
{
    const int32_t         eve = n->overdue_since - 1;
    const int64_t         left = principal_left_at_default(n);
    struct value_timeline gone;
    if (!value_timeline_init(&gone, n->bearing_principal.n, c->arena)) return GZ_MEMORY;
    for (size_t i = 0;
         i < n->bearing_principal.n && n->bearing_principal.periods[i].first_day <= eve; i++) {
        const int64_t then = n->bearing_principal.periods[i].value;
        value_timeline_set_from_day(&gone, n->bearing_principal.periods[i].first_day,
                                    then > left ? then - left : 0);
    }
    *out = note_arrears_on_day(n, n->accelerated_on, eve).interest_repaid -
           note_interest_between_days(&gone, &n->rates, from, n->overdue_since, n->day_base);
    return GZ_OK;
}

static enum gz_err list_payments_since_default(struct loan_calculation *c, struct loan_note *n,
                                               int32_t from)
{
    struct claim_payment *list = arena_array(c->arena, n->payments_n + 1, sizeof *list);
    int32_t               day = n->overdue_since;
    int64_t               sum = 0;
    if (list == NULL) return GZ_MEMORY;
    TRY(find_interest_prepaid_at_default(c, n, from, &sum));
    if (sum <= LOAN_LITTLE_FEN) sum = 0;
    for (size_t i = 0; i <= n->payments_n; i++) {
        const int32_t next = i < n->payments_n ? n->payments[i]->day : LOAN_NEVER;
        if (next < n->overdue_since) continue;
        if (next > day && sum > 0) {
            list[n->claim_input.payments_n++] =
                (struct claim_payment){date_of_days(day), money_of_fen(sum)};
            sum = 0;
        }
        day = next;
        if (i < n->payments_n) sum += loan_sums_total(loan_sums_of_repayment(n->payments[i]));
    }
    n->claim_input.payments = list;
    return GZ_OK;
}

static enum gz_err check_claim_size_limits(struct loan_calculation      *c,
                                           const struct claim_loan_note *note)
{
    if (note->pay_days_n > CLAIM_PAY_DAYS_MAX || note->schedule_n > CLAIM_INSTALMENTS_MAX)
        c->too_large = "一笔借据逾期未还的超过400期，不能自动计算：请改由人工办理";
    if (note->rate_steps_n > CLAIM_RATE_STEPS_MAX)
        c->too_large = "一笔借据逾期后的利率调整超过400次，不能自动计算：请改由人工办理";
    if (note->payments_n > CLAIM_PAYMENTS_MAX || note->split_payments_n > CLAIM_PAYMENTS_MAX)
        c->too_large = "一笔借据逾期后的还款超过1000天次，不能自动计算：请改由人工办理";
    return c->too_large == NULL ? GZ_OK : GZ_LIMIT;
}

static enum gz_err build_note_claim_input(struct loan_calculation *c, struct loan_note *n)
{
    const int32_t from = find_first_unpaid_interest_day(n);
    TRY(note_set_claim_terms(c, n, from));
    TRY(list_interest_due_days(c, n, from));
    TRY(list_claim_instalments(c, n));
    return list_payments_since_default(c, n, from);
}

/* --- calculating the claim -------------------------------------------------------------------- */

/* Calculates the claim on one loan note; the notes of a loan do not affect one another. The arena
 * memory that the calculation uses is released afterwards. */
static enum gz_err calculate_claim_on_note(struct loan_calculation *c, struct claim_loan_note note,
                                           int32_t cutoff, struct loan_sums *out,
                                           unsigned *warnings)
{
    struct arena             arena = *c->arena;
    struct json_input_errors refusals = {.arena = &arena};
    struct claim_result      r;
    const struct claim_input in = {.notes_n = 1, .notes = &note, .cutoff = date_of_days(cutoff)};
    while (note.payments_n > 0 && date_to_days(note.payments[note.payments_n - 1].date) >= cutoff)
        note.payments_n--;
    while (note.split_payments_n > 0 &&
           date_to_days(note.split_payments[note.split_payments_n - 1].date) >= cutoff)
        note.split_payments_n--;
    TRY(claim_calculate(&in, &refusals, &r));
    if (r.total > INT64_MAX / LOAN_NOTES_MAX) return GZ_MALFORMED;
    *out = (struct loan_sums){(int64_t)r.principal, (int64_t)r.interest, (int64_t)r.penalty,
                              (int64_t)r.compound};
    *warnings = r.warnings;
    return GZ_OK;
}

enum gz_err note_recalculate_claim_to_cutoff(struct loan_calculation *c, const struct loan_note *n,
                                             int32_t cutoff, struct loan_sums *out)
{
    unsigned warnings = 0;
    return calculate_claim_on_note(c, n->claim_input, cutoff, out, &warnings);
}

/* --- repayments after a complaint's service --------------------------------------------------- */

static struct loan_sums sum_stated_parts_of_day(const struct loan_note *n, int32_t day)
{
    struct loan_sums sum = {0};
    for (size_t i = 0; i < n->payments_n; i++) {
        if (n->payments[i]->day != day) continue;
        const struct claim_split_payment own = note_books_stated_split(n->payments[i]);
        sum =
            loan_sums_add(sum, (struct loan_sums){money_fen(own.principal), money_fen(own.interest),
                                                  money_fen(own.penalty), money_fen(own.compound)});
    }
    return sum;
}

/* The books do not know that a complaint has made all interest due, so they give more of a payment
 * to the principal than the contract's order does. The bank has accepted that money as principal,
 * and cannot claim that principal again. Such a payment keeps its split. LAW 民法典#561 */
static enum gz_err keep_booked_splits(struct loan_calculation *c, struct loan_note *n)
{
    struct claim_loan_note     *q = &n->claim_input;
    struct claim_payment       *whole = arena_array(c->arena, q->payments_n, sizeof *whole);
    struct claim_split_payment *split = arena_array(c->arena, q->payments_n, sizeof *split);
    const struct claim_payment *all = q->payments, *const end = all + q->payments_n;
    if (whole == NULL || split == NULL) return GZ_MEMORY;
    q->payments = whole;
    q->payments_n = 0;
    q->split_payments = split;
    for (const struct claim_payment *paid = all; paid < end; paid++) {
        const int32_t          day = (int32_t)date_to_days(paid->date);
        const struct loan_sums stated = sum_stated_parts_of_day(n, day);
        const int64_t          booked = n->drawn - value_timeline_value_on_day(&n->repaid, day);
        const int64_t          rest = money_fen(paid->amount) - loan_sums_total(stated);
        struct loan_sums       ours = {0};
        whole[q->payments_n++] = *paid;
        if (day < n->accelerated_on || stated.principal == 0 || rest < 0) continue;
        const enum gz_err e = note_recalculate_claim_to_cutoff(c, n, day + 1, &ours);
        if (e != GZ_MALFORMED) TRY(e); /* note_decide_on_claim reports that. */
        if (ours.principal - booked <= LOAN_LITTLE_FEN) continue;
        split[q->split_payments_n++] = (struct claim_split_payment){
            paid->date, money_of_fen(stated.principal), money_of_fen(stated.interest),
            money_of_fen(stated.penalty), money_of_fen(stated.compound)};
        q->payments_n--;
        if (rest > 0)
            whole[q->payments_n++] = (struct claim_payment){paid->date, money_of_fen(rest)};
    }
    return GZ_OK;
}

/* --- deciding whether to sue ------------------------------------------------------------------ */

static bool claim_reaches_minimum_to_sue(const struct loan_note *n)
{
    const struct loan_entry *newest = n->payments_n == 0 ? NULL : n->payments[n->payments_n - 1];
    const bool is_settled_in_books = newest != NULL && n->books == NULL &&
                                     n->written_off_on == LOAN_NEVER &&
                                     loan_entry_has_field(newest, LOAN_BALANCE) &&
                                     loan_entry_numeric_value(newest, LOAN_BALANCE) == 0;
    return loan_sums_total(n->claimed) >=
           (is_settled_in_books ? REST_OF_SETTLED_FEN : LOAN_LITTLE_FEN);
}

enum gz_err note_decide_on_claim(struct loan_calculation *c, struct loan_note *n)
{
    /* A balance of the calculation's own day includes that day's interest. */
    const int32_t from = (int32_t)date_to_days(n->claim_input.interest_from);
    const int32_t cutoff = n->books != NULL && from > c->day ? from : c->day;
    unsigned      warnings = 0;
    TRY(check_claim_size_limits(c, &n->claim_input));
    const enum gz_err e =
        calculate_claim_on_note(c, n->claim_input, cutoff, &n->claimed, &warnings);
    /* The loan note's data is inconsistent, such as a maturity before the drawdown. */
    if (e == GZ_MALFORMED) {
        c->is_undecided = true;
        LOAN_REPORT(c, RECORD, .record = n->drawdown);
        return GZ_OK;
    }
    TRY(e);
    n->is_sued = claim_reaches_minimum_to_sue(n);
    if (!n->is_sued || (warnings & WARNING_NOT_DUE) == 0) return GZ_OK;
    n->is_due_by_complaint = true;
    LOAN_REPORT(c, NOT_DUE, 0);
    return GZ_OK;
}

enum gz_err note_calculate_claim(struct loan_calculation *c, struct loan_note *n)
{
    if (n->overdue_since == LOAN_NEVER) return GZ_OK;
    const int64_t principal =
        n->drawn - value_timeline_value_on_day(&n->repaid, n->overdue_since - 1);
    n->claim_input = claim_note_defaults;
    n->claim_input.principal = money_of_fen(principal);
    loan_note_penalty_set_terms(c, n);
    if (principal <= LOAN_LITTLE_FEN) {
        c->is_undecided = true;
        LOAN_REPORT(c, ONLY_INTEREST, .note = n, .message_args = {n->no});
        return GZ_OK;
    }
    TRY(build_note_claim_input(c, n));
    if (note_is_due_by_served_complaint(n) && n->remainder == NULL) TRY(keep_booked_splits(c, n));
    return note_decide_on_claim(c, n);
}
