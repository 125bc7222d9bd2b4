#include "litigation/loan/loan_remainder.h"

#include "litigation/loan/loan_calculation_state.h"

/* --- comparing a judgment with the repayment plan --------------------------------------------- */

int64_t loan_remainder_planned_after(const struct loan_note *n, int32_t day)
{
    int64_t left = n->drawn;
    for (size_t i = 0; i < n->rows_n && n->rows[i].adjusted_due <= day; i++)
        left -= n->rows[i].principal;
    return left;
}

/* Returns an upper bound of the interest in arrears. An instalment whose day was moved bears
 * interest until the new day. */
static int64_t most_interest_due(const struct loan_note *n, int32_t day)
{
    const int32_t since = note_arrears_on_day(n, LOAN_NEVER, day).since;
    int64_t       sum = LOAN_LITTLE_FEN;
    for (const struct loan_instalment *row = n->rows; row < n->rows + n->rows_n; row++) {
        if (row->adjusted_due < since || row->adjusted_due > day) continue;
        const exact moved = (exact)row->principal * (row->adjusted_due - row->due) *
                            value_timeline_value_on_day(&n->rates, row->due);
        sum += (row->interest > row->interest_due ? row->interest : row->interest_due) +
               (int64_t)(moved / RATE_WHOLE / claim_days_per_year(n->day_base, n->by_months, 28)) +
               LOAN_LITTLE_FEN;
    }
    return sum;
}

/* Interest up to the eve of a due day belongs to that day's instalment, so that day comes first. */
bool loan_remainder_fit_to_plan(struct loan_remainder *r, const struct loan_note *n,
                                int32_t counted_until, int64_t interest)
{
    const int64_t open = n->drawn - value_timeline_value_on_day(&n->repaid, r->deducted_until);
    for (r->due_until = counted_until + 1; r->due_until >= counted_until; r->due_until--) {
        const int64_t planned = loan_remainder_planned_after(n, r->due_until);
        if (r->principal <= planned + LOAN_LITTLE_FEN &&
            r->principal >= (open < planned ? open : planned) - LOAN_LITTLE_FEN)
            return r->principal + r->awarded <= n->drawn &&
                   interest <= most_interest_due(n, r->due_until);
    }
    return false;
}

/* --- the terms as text ------------------------------------------------------------------------ */

static enum gz_err encode_dated_amount(int32_t day, int64_t amount, struct buf *out)
{
    char on[DATE_TEXT_SIZE], sum[MONEY_TEXT_SIZE];
    return buf_add_all(out, date_encode(date_of_days(day), on), " ",
                       money_encode(money_of_fen(amount), sum), " ");
}

enum gz_err loan_remainder_encode(const struct loan_remainder *r, struct buf *out)
{
    char on[DATE_TEXT_SIZE];
    TRY(buf_add_all(out, date_encode(date_of_days(r->decided_on), on), " "));
    TRY(encode_dated_amount(r->deducted_until, r->awarded, out));
    TRY(encode_dated_amount(r->due_until, r->principal, out));
    for (size_t i = 0; i < r->judged_n; i++)
        TRY(encode_dated_amount(r->judged[i].day, r->judged[i].amount, out));
    return buf_add_all(out, "#", r->note);
}

static enum gz_err decode_word(struct bytes *text, enum loan_field type, int64_t *out)
{
    const size_t end = bytes_find(*text, ' ');
    if (end == text->n || !loan_field_decode(type, bytes_slice(*text, 0, end), out))
        return GZ_MALFORMED;
    *text = bytes_slice(*text, end + 1, text->n);
    return GZ_OK;
}

static enum gz_err decode_dated_amount(struct bytes *text, int32_t *day, int64_t *amount)
{
    int64_t on;
    TRY(decode_word(text, LOAN_DUE_DATE, &on));
    *day = (int32_t)on;
    return decode_word(text, LOAN_AMOUNT, amount);
}

enum gz_err loan_remainder_decode(struct bytes text, struct loan_remainder *out)
{
    int64_t decided_on;
    TRY(decode_word(&text, LOAN_DUE_DATE, &decided_on));
    struct loan_remainder r = {.decided_on = (int32_t)decided_on};
    TRY(decode_dated_amount(&text, &r.deducted_until, &r.awarded));
    TRY(decode_dated_amount(&text, &r.due_until, &r.principal));
    for (; !bytes_starts(text, BYTES_LIT("#")); r.judged_n++) {
        if (r.judged_n == REMAINDER_PAYMENTS_MAX) return GZ_MALFORMED;
        TRY(decode_dated_amount(&text, &r.judged[r.judged_n].day, &r.judged[r.judged_n].amount));
    }
    if (text.n > sizeof r.note) return GZ_MALFORMED;
    memcpy(r.note, text.p + 1, text.n - 1);
    *out = r;
    return GZ_OK;
}

/* --- reducing a note to its remainder --------------------------------------------------------- */

static int64_t take_up_to(int64_t *amount, int64_t limit)
{
    const int64_t taken = limit < 0 ? 0 : *amount < limit ? *amount : limit;
    *amount -= taken;
    return taken;
}

/* Splits a payment by what the remainder makes due on its day. The books' split does not serve,
 * because the books keep the judged part and the remainder in one account. LAW 民法典#561 */
static enum gz_err split_payment(const struct loan_calculation *c, struct loan_note n,
                                 const struct loan_entry *e, int64_t amount, struct loan_sums *out)
{
    struct arena            arena = *c->arena;
    struct loan_calculation then = *c;
    then.arena = &arena;
    then.day = e->day;
    TRY(note_compute_interest(&then, &n));
    note_find_default(&then, &n);
    struct note_arrears due = note_arrears_on_day(&n, n.accelerated_on, e->day);
    struct loan_sums    today = {0};
    for (; n.payments_n > 0 && n.payments[n.payments_n - 1]->day == e->day; n.payments_n--)
        today = loan_sums_add(today, loan_sums_of_repayment(n.payments[n.payments_n - 1]));
    if (note_calculate_claim(&then, &n) == GZ_MEMORY) return GZ_MEMORY;
    if (n.is_sued && (n.accelerated_on <= e->day || n.moved_maturity <= e->day))
        due.interest = n.claimed.interest - today.interest;
    *out = (struct loan_sums){0};
    if (n.claim_input.allocation == ALLOCATION_PRINCIPAL_FIRST ||
        (n.claim_input.allocation == ALLOCATION_PRINCIPAL_FIRST_90 && e->day - due.since > 90))
        out->principal = take_up_to(&amount, due.principal);
    out->interest = take_up_to(&amount, due.interest);
    out->penalty = take_up_to(&amount, n.claimed.penalty - today.penalty);
    out->compound = take_up_to(&amount, n.claimed.compound - today.compound);
    out->principal += take_up_to(&amount, due.principal - out->principal);
    /* Only the books can say that a payment ahead of its day includes interest. */
    const struct loan_sums booked = loan_sums_of_repayment(e);
    if (loan_sums_total(*out) + amount == loan_sums_total(booked))
        out->interest += take_up_to(&amount, booked.interest - out->interest);
    out->principal += amount;
    return GZ_OK;
}

/* The books' balances include the judged part. Only a principal below the remainder's still tells
 * something, namely that a repayment is missing. */
static void rewrite_repayment(struct loan_entry *e, struct loan_sums s, int64_t left)
{
    static const enum loan_field of_whole_note[] = {LOAN_BALANCE_INTEREST, LOAN_BALANCE_PENALTY,
                                                    LOAN_BALANCE_COMPOUND, LOAN_OVERDUE_SINCE};
    loan_entry_set_number(e, LOAN_PRINCIPAL, s.principal);
    loan_entry_set_number(e, LOAN_INTEREST, s.interest);
    loan_entry_set_number(e, LOAN_PENALTY, s.penalty);
    loan_entry_set_number(e, LOAN_COMPOUND, s.compound);
    if (loan_entry_numeric_value(e, LOAN_BALANCE) > left)
        loan_entry_set_number(e, LOAN_BALANCE, left > 0 ? left : 0);
    for (size_t i = 0; i < COUNT_OF(of_whole_note); i++)
        (void)loan_entry_set_field(e, of_whole_note[i], (struct bytes){0});
}

enum gz_err loan_remainder_apply(struct loan_calculation *c, struct loan_note *n)
{
    if (c->input->remainder == NULL || !bytes_eq(n->no, bytes_str(c->input->remainder->note)))
        return GZ_OK;
    const struct parsed_loan_record_list *all = &c->entries_by_kind[LOAN_KIND_REPAYMENT];
    struct loan_remainder                 r = *c->input->remainder;
    int64_t                               repaid = n->drawn - r.principal;
    if (repaid < r.awarded) {
        LOAN_REPORT(c, RECORD, .record = n->drawdown);
        return GZ_OK;
    }
    n->remainder = c->input->remainder;
    n->paid_before = (struct loan_sums){repaid - r.awarded, .interest = r.awarded - repaid};
    n->payments_n = 0;
    if (!value_timeline_init(&n->repaid, all->n + 1, c->arena)) return GZ_MEMORY;
    value_timeline_set_from_day(&n->repaid, INT32_MIN, repaid);
    for (size_t i = 0; i < all->n; i++) {
        struct loan_entry *e = all->list[i];
        struct loan_sums   split;
        int64_t            amount = loan_sums_total(loan_sums_of_repayment(e));
        if (e->note != n ||
            (e->use != LOAN_USE_COUNTS && e->use != LOAN_USE_AFTER_CALCULATION_DATE))
            continue;
        for (size_t k = 0; k < r.judged_n; k++)
            if (r.judged[k].day == e->day) amount -= take_up_to(&r.judged[k].amount, amount);
        if (e->day <= r.deducted_until) n->paid_before.interest += take_up_to(&amount, amount);
        if (amount == 0) {
            e->use = LOAN_USE_NONE;
            continue;
        }
        TRY(split_payment(c, *n, e, amount, &split));
        repaid += split.principal;
        rewrite_repayment(e, split, n->drawn - repaid);
        if (e->use != LOAN_USE_COUNTS) continue;
        n->payments[n->payments_n++] = e;
        value_timeline_set_from_day(&n->repaid, e->day, repaid);
    }
    return GZ_OK;
}
