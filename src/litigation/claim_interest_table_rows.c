#include "litigation/claim_interest_table_rows.h"

#include "base/text.h"
#include "litigation/claim_interest_account.h"

const char *claim_table_row_kind_name(enum claim_table_row_kind kind)
{
    static const char *const names[] = {"principal", "books", "interest", "penalty",
                                        "compound",  "cost",  "payment"};
    return names[kind];
}

/* --- splitting a period into spans with a constant balance and rate --------------------------- */

/* Moves *next through a timeline of interest rates or balances up to `day`, and stores the value
 * that applies on that day in *value. Returns the day on which it changes next. */
static int32_t advance_timeline_to_day(const struct value_timeline_period **next,
                                       const struct value_timeline_period *end, int32_t day,
                                       int64_t *value)
{
    for (; *next < end && (*next)->first_day <= day; (*next)++) *value = (*next)->value;
    return *next < end ? (*next)->first_day : INT32_MAX;
}

bool interest_span_iterator_next(struct interest_span_iterator                *p,
                                 struct interest_base_and_rate_for_date_range *out)
{
    while (p->day < p->end) {
        const int32_t from = p->day;
        const int32_t base_until =
            advance_timeline_to_day(&p->base, p->base_end, from, &p->base_now);
        const int32_t rate_until =
            advance_timeline_to_day(&p->rate, p->rate_end, from, &p->rate_now);
        const int32_t until = base_until < rate_until ? base_until : rate_until;
        p->day = until < p->end ? until : p->end;
        if (p->base_now == 0 || p->rate_now == 0) continue;
        *out = (struct interest_base_and_rate_for_date_range){
            date_of_days(from), date_of_days(p->day), p->day - from, p->base_now, p->rate_now};
        return true;
    }
    return false;
}

static struct interest_span_iterator iterate_interest_spans(const struct value_timeline *balance,
                                                            const struct value_timeline *rate,
                                                            int32_t from, int32_t to)
{
    return (struct interest_span_iterator){
        .base = balance->periods + value_timeline_period_index(balance, from),
        .base_end = balance->periods + balance->n,
        .rate = rate->periods + value_timeline_period_index(rate, from),
        .rate_end = rate->periods + rate->n,
        .day = from,
        .end = to};
}

static struct interest_span_iterator iterate_compound_interest_spans(
    const struct claim_interest_account *a, const struct claim_interest_period *period)
{
    const struct value_timeline        *rate = &a->compound_over_time;
    const struct value_timeline_period *payments = a->period_payments + period->payments;
    return (struct interest_span_iterator){.base = payments,
                                           .base_end = payments + period->payments_n,
                                           .base_now = period->posted,
                                           .rate = rate->periods +
                                                   value_timeline_period_index(rate, period->due),
                                           .rate_end = rate->periods + rate->n,
                                           .day = period->due,
                                           .end = a->cutoff};
}

/* --- generating the rows of the interest calculation table ------------------------------------ */

/* Sets an interest row's first day, last day and day count from its spans of equal amount and rate.
 * It iterates over a copy, so the caller can still read the spans. */
static void set_row_dates_from_spans(struct claim_table_row *out)
{
    struct interest_span_iterator                parts = out->interest_spans;
    struct interest_base_and_rate_for_date_range part;
    while (interest_span_iterator_next(&parts, &part)) {
        if (out->days == 0) out->from = part.from;
        out->to = part.to;
        out->days += part.days;
    }
}

/* Whether the period bears a twelfth of a year's interest, whatever the day base. */
static bool is_one_month(const struct claim_loan_note *note, int32_t period_days)
{
    return claim_days_per_year(0, note->months, period_days) != 0;
}

static void fill_row_of_books(const struct claim_loan_note *note, size_t part,
                              struct claim_table_row *out)
{
    const bool         is_lump = note->compound_from.year == 0;
    const char *const  names[] = {is_lump ? "利息" : "期内利息", "罚息", "复利"};
    const struct money amounts[] = {note->books_interest, note->books_penalty,
                                    note->books_compound};
    out->name = bytes_str(names[part]);
    out->payment_date = date_of_days(date_to_days(note->interest_from) - 1);
    out->amount = money_fen(amounts[part]);
}

/* Fills in row number `row_index` of this kind in a loan note's interest calculation table. Returns
 * false if there is no such row. */
static bool fill_row_of_interest_table(const struct claim_interest_account *a,
                                       enum claim_table_row_kind kind, size_t row_index,
                                       struct claim_table_row *out)
{
    const size_t counts[] = {1, CLAIM_INTEREST_KINDS, a->periods_n, a->penalty_spans_n,
                             a->periods_n};
    if (row_index == counts[kind]) return false;
    if (kind == STEP_PRINCIPAL) {
        out->amount = a->principal;
    } else if (kind == STEP_BOOKS) {
        fill_row_of_books(a->note, row_index, out);
    } else if (kind == STEP_INTEREST) {
        const struct claim_interest_period *item = &a->periods[row_index];
        out->amount = item->interest; /* 0 for the interest of the books */
        out->year_days = item->year_days;
        if (is_one_month(a->note, item->pay_day - item->from))
            out->month_days = item->pay_day - item->from;
        out->interest_spans = iterate_interest_spans(&a->not_due_over_time, &a->contract_over_time,
                                                     item->from, item->pay_day);
    } else if (kind == STEP_PENALTY) {
        const struct penalty_interest_for_date_range *s = &a->penalty_spans[row_index];
        out->amount = s->amount;
        out->interest_spans =
            iterate_interest_spans(&a->overdue_over_time, &a->penalty_over_time, s->from, s->to);
    } else {
        out->amount = claim_period_compound_interest(a, &a->periods[row_index]);
        out->interest_spans = iterate_compound_interest_spans(a, &a->periods[row_index]);
    }
    return true;
}

static bool next_loan_note_row(struct claim_table_row_iterator *s, struct claim_table_row *out)
{
    while (s->note_index < s->result->notes_n) {
        const struct claim_interest_account *a = &s->result->accounts[s->note_index];
        *out = (struct claim_table_row){.kind = s->kind,
                                        .note_number = s->note_index + 1,
                                        .year_days = a->note->day_base,
                                        .is_note_monthly = a->note->months};
        if (fill_row_of_interest_table(a, s->kind, s->row_index, out)) {
            s->row_index++;
            if (out->amount == 0) continue;
            set_row_dates_from_spans(out);
            return true;
        }
        s->row_index = 0;
        if (s->kind++ < STEP_COMPOUND) continue;
        s->kind = STEP_PRINCIPAL;
        s->note_index++;
    }
    *s = (struct claim_table_row_iterator){.result = s->result, .kind = STEP_COST};
    return false;
}

/* Yields the next cost row of the calculation table: first the costs of the whole claim, then those
 * of each loan note. Returns false after the last. */
static bool next_cost_row(struct claim_table_row_iterator *s, struct claim_table_row *out)
{
    const struct claim_input *in = s->result->input;
    for (; s->note_index <= in->notes_n; s->note_index++, s->row_index = 0) {
        const struct claim_loan_note *note =
            s->note_index == 0 ? NULL : &in->notes[s->note_index - 1];
        const struct claim_recovery_cost *costs = note == NULL ? in->costs : note->costs;
        if (s->row_index == (note == NULL ? in->costs_n : note->costs_n)) continue;
        const struct claim_recovery_cost *c = &costs[s->row_index++];
        *out = (struct claim_table_row){
            .kind = STEP_COST, .name = c->name, .amount = money_fen(c->amount)};
        return true;
    }
    s->kind = STEP_PAYMENT;
    s->next_payment = s->result->payment_shares;
    return false;
}

static bool next_payment_row(struct claim_table_row_iterator *s, struct claim_table_row *out)
{
    const struct payment_share_of_note *paid = s->next_payment;
    if (paid == NULL) return false;
    const struct claim_payment_split *p = &paid->split;
    *out = (struct claim_table_row){.kind = STEP_PAYMENT,
                                    .note_number = paid->note_index + 1,
                                    .payment_date = paid->date,
                                    .split = *p};
    out->amount = -(p->costs + p->interest + p->penalty + p->compound + p->principal);
    s->next_payment = paid->next;
    return true;
}

bool claim_table_next_row(struct claim_table_row_iterator *s, struct claim_table_row *out)
{
    if (s->kind <= STEP_COMPOUND && next_loan_note_row(s, out)) return true;
    if (s->kind == STEP_COST && next_cost_row(s, out)) return true;
    return next_payment_row(s, out);
}

/* --- writing a row's formula ------------------------------------------------------------------ */

/* Appends what a span's amount and annual rate are multiplied by: "÷360×71天". */
static enum gz_err append_time_in_days(const struct claim_table_row *step, int32_t days,
                                       struct buf *out)
{
    char year[TEXT_U64_SIZE], count[TEXT_U64_SIZE];
    return buf_add_all(out, "÷", text_of_u64((uint64_t)step->year_days, year), "×",
                       text_of_u64((uint64_t)days, count), "天");
}

/* A month in which the amount or the rate changes has several spans, each "÷12×10/31个月". */
static enum gz_err append_time_in_months(const struct claim_table_row *step, int32_t days,
                                         struct buf *out)
{
    char month[TEXT_U64_SIZE], count[TEXT_U64_SIZE];
    if (days == step->month_days) return buf_add_str(out, "÷12×1个月");
    return buf_add_all(out, "÷12×", text_of_u64((uint64_t)days, count), "/",
                       text_of_u64((uint64_t)step->month_days, month), "个月");
}

enum formula_wording { WORDING_BY_DAYS, WORDING_BY_MONTHS };

static enum gz_err append_formula(const struct claim_table_row *step, enum formula_wording wording,
                                  struct buf *out)
{
    static const char *const names[] = {
        [STEP_INTEREST] = "期内利息", [STEP_PENALTY] = "罚息", [STEP_COMPOUND] = "复利"};
    struct interest_span_iterator                parts = step->interest_spans;
    struct interest_base_and_rate_for_date_range part;
    const bool                                   by_months = wording == WORDING_BY_MONTHS;
    char                                         base[FEN_TEXT_SIZE], rate[RATE_TEXT_SIZE];
    assert(step->kind >= STEP_INTEREST && step->kind <= STEP_COMPOUND);
    TRY(buf_add_str(out, names[step->kind]));
    for (const char *join = " = "; interest_span_iterator_next(&parts, &part); join = " + ") {
        TRY(buf_add_str(out, join));
        TRY(by_months ? money_add_grouped(money_of_fen(part.base), out)
                      : buf_add_str(out, fen_format_as_yuan(part.base, base)));
        TRY(buf_add_all(out, "元×", rate_format_as_percent(part.rate, rate), "%"));
        TRY(by_months && step->month_days > 0 ? append_time_in_months(step, part.days, out)
                                              : append_time_in_days(step, part.days, out));
    }
    return GZ_OK;
}

enum gz_err claim_table_append_formula(const struct claim_table_row *step, struct buf *out)
{
    return append_formula(step, WORDING_BY_DAYS, out);
}

enum gz_err claim_table_append_printed_formula(const struct claim_table_row *step, struct buf *out)
{
    return append_formula(step, step->is_note_monthly ? WORDING_BY_MONTHS : WORDING_BY_DAYS, out);
}
