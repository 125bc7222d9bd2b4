#include "litigation/claim_input_json.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/statutory_rates.h"

/* The loan note being checked, its claim, and the JSON location for its validation errors. */
struct claim_validation_context {
    const struct claim_input     *in;
    const struct claim_loan_note *note;
    /* The note's location in the JSON; NULL for the document's root. */
    const struct json_location   *at;
    struct json_input_errors     *refusals;
};

static enum gz_err reject_claim_field(const struct claim_validation_context *c, const char *member,
                                      enum json_input_error_code code, const char *detail)
{
    const struct json_location here = {.parent = c->at, .name = bytes_str(member)};
    return json_input_errors_add(c->refusals, &here, code, detail);
}

static enum gz_err report_order_error_in_list_item(const struct claim_validation_context *c,
                                                   const char *list, size_t i, const char *member,
                                                   const char *detail)
{
    const struct json_location whole = {.parent = c->at, .name = bytes_str(list)};
    const struct json_location entry = {.parent = &whole, .index = i};
    const struct json_location here = {.parent = &entry, .name = bytes_str(member)};
    return json_input_errors_add(c->refusals, &here, REFUSAL_ORDER, detail);
}

/* Returns a number that sorts dates chronologically. */
static int sortable_date_key(struct date d)
{
    return (d.year * 12 + d.month) * 31 + d.day;
}

static bool is_before(struct date a, struct date b)
{
    return sortable_date_key(a) < sortable_date_key(b);
}

static enum gz_err check_loan_note_date_order(const struct claim_validation_context *c)
{
    const struct claim_loan_note *n = c->note;
    const bool                    may_be_due_earlier = n->from_books;
    if (!may_be_due_earlier && is_before(n->maturity, n->interest_from))
        TRY(reject_claim_field(c, "maturity", REFUSAL_ORDER, "到期日早于起息日：请核对两个日期"));
    if (n->accelerated_on.year != 0 &&
        ((!may_be_due_earlier && is_before(n->accelerated_on, n->interest_from)) ||
         is_before(n->maturity, n->accelerated_on)))
        TRY(reject_claim_field(c, "accelerated_on", REFUSAL_ORDER,
                               "提前到期日不在起息日与到期日之间：请核对，或者删去"));
    if (n->cutoff.year != 0 && is_before(n->cutoff, n->interest_from))
        TRY(reject_claim_field(c, "cutoff", REFUSAL_ORDER, "截止日早于起息日：请改用较晚的截止日"));
    if (n->bankruptcy_on.year != 0 && is_before(n->bankruptcy_on, n->interest_from))
        TRY(reject_claim_field(c, "bankruptcy_on", REFUSAL_ORDER,
                               "破产受理日早于起息日：请核对两个日期"));
    return GZ_OK;
}

static enum gz_err check_rate_change_order(const struct claim_validation_context *c)
{
    for (size_t i = 1; i < c->note->rate_steps_n; i++)
        if (!is_before(c->note->rate_steps[i - 1].from, c->note->rate_steps[i].from))
            TRY(report_order_error_in_list_item(c, "rate_steps", i, "from",
                                                "不晚于前一次调整：请按日期先后排列"));
    return GZ_OK;
}

static enum gz_err check_posting_date_order(const struct claim_validation_context *c)
{
    const struct interest_posting_date *days = c->note->pay_days;
    for (size_t i = 0; i < c->note->pay_days_n; i++) {
        if (i > 0 && !is_before(days[i - 1].to, days[i].to))
            TRY(report_order_error_in_list_item(c, "pay_days", i, "to",
                                                "不晚于前一个付息日：请按日期先后排列"));
        if (days[i].due.year != 0 && is_before(days[i].due, days[i].to))
            TRY(report_order_error_in_list_item(c, "pay_days", i, "due",
                                                "早于它的付息日：请核对，或者删去"));
    }
    return GZ_OK;
}

static enum gz_err check_instalment_schedule(const struct claim_validation_context *c)
{
    const struct claim_loan_note *n = c->note;
    int64_t                       sum = 0;
    for (size_t i = 0; i < n->schedule_n; i++) {
        const struct date due = n->schedule[i].due;
        sum += money_fen(n->schedule[i].principal);
        if ((i > 0 && !is_before(n->schedule[i - 1].due, due)) ||
            is_before(due, n->interest_from) || is_before(n->maturity, due))
            TRY(report_order_error_in_list_item(c, "schedule", i, "due",
                                                "各期请按日期先后排列，并在起息日与到期日之间"));
    }
    if (sum <= money_fen(n->principal)) return GZ_OK;
    return reject_claim_field(c, "schedule", REFUSAL_SUM,
                              "各期本金合计超过借据本金：请核对本金和各期金额");
}

/* Checks that each payment is on or after `earliest` and before the cutoff. */
static enum gz_err check_payment_dates(const struct claim_validation_context *c,
                                       const struct claim_payment *payments, size_t n,
                                       struct date earliest, struct date cutoff)
{
    for (size_t i = 0; i < n; i++) {
        if (is_before(payments[i].date, earliest))
            TRY(report_order_error_in_list_item(
                c, "payments", i, "date", "还款早于起息日：请用更早的起息日，或者删去这一笔"));
        else if (!is_before(payments[i].date, cutoff))
            TRY(report_order_error_in_list_item(c, "payments", i, "date",
                                                "还款不在截止日之前：请改用较晚的截止日"));
    }
    return GZ_OK;
}

static enum gz_err check_start_from_books(const struct claim_validation_context *c)
{
    const struct claim_loan_note *n = c->note;
    const int64_t                 stated =
        money_fen(n->books_interest) + money_fen(n->books_penalty) + money_fen(n->books_compound);
    const bool has_days = n->compound_from.year != 0 || n->overdue_since.year != 0;
    if (!n->from_books && (stated > 0 || has_days))
        return reject_claim_field(c, "from_books", REFUSAL_CONFLICT,
                                  "账面欠息只用于从账面余额起算：请写 true");
    for (size_t i = 0; i < n->split_payments_n; i++) {
        const struct date day = n->split_payments[i].date;
        if (is_before(day, n->interest_from) || !is_before(day, claim_cutoff_date(c->in, n)))
            TRY(report_order_error_in_list_item(c, "split_payments", i, "date",
                                                "还款不在起息日与截止日之间：请核对"));
    }
    return GZ_OK;
}

/* Whether every penalty rate that the note's surcharge gives is a whole number of 10⁻¹². */
static bool is_surcharge_exact(const struct claim_loan_note *n)
{
    bool is_exact = (exact)n->annual_rate * n->penalty_surcharge % RATE_WHOLE == 0;
    for (size_t i = 0; i < n->rate_steps_n; i++)
        is_exact &= (exact)n->rate_steps[i].annual_rate * n->penalty_surcharge % RATE_WHOLE == 0;
    return is_exact;
}

static enum gz_err check_penalty_terms(const struct claim_validation_context *c)
{
    const struct claim_loan_note *n = c->note;
    const bool                    has_rate = n->penalty_rate != CLAIM_RATE_NONE;
    const bool                    has_surcharge = n->penalty_surcharge != CLAIM_RATE_NONE;
    if (has_rate && has_surcharge)
        return reject_claim_field(c, "penalty_rate", REFUSAL_CONFLICT,
                                  "罚息年利率与罚息上浮幅度只能写一个：请删去其中一个");
    if (!has_rate && !has_surcharge && !statutory_surcharge_range_applies(n->contract_date))
        return reject_claim_field(c, "penalty_rate", REFUSAL_REQUIRED,
                                  "该合同的罚息利率由当事人约定：请写明罚息年利率或上浮幅度");
    if (has_surcharge && !is_surcharge_exact(n))
        return reject_claim_field(c, "penalty_surcharge", REFUSAL_RATE,
                                  "上浮后的罚息年利率超过十位小数：请改写 penalty_rate");
    return GZ_OK;
}

static enum gz_err check_loan_note(const struct claim_validation_context *c,
                                   struct date                            common_cutoff)
{
    const struct claim_loan_note *n = c->note;
    TRY(check_loan_note_date_order(c));
    TRY(check_rate_change_order(c));
    TRY(check_posting_date_order(c));
    TRY(check_instalment_schedule(c));
    TRY(check_payment_dates(c, n->payments, n->payments_n, n->interest_from,
                            claim_cutoff_date(c->in, n)));
    TRY(check_start_from_books(c));
    TRY(check_penalty_terms(c));
    if (n->cutoff.year != 0 && sortable_date_key(n->cutoff) != sortable_date_key(common_cutoff))
        return reject_claim_field(c, "cutoff", REFUSAL_CONFLICT,
                                  "各笔借据的截止日必须相同：请统一");
    return GZ_OK;
}

/* Some inputs are given once for the whole claim: the cutoff date, the bankruptcy date and
 * payments. Checks these against the dates of the loan notes that they apply to. */
static enum gz_err check_claim_wide_fields(const struct claim_input *in, struct date common_cutoff,
                                           struct json_input_errors *refusals)
{
    const struct claim_validation_context c = {.in = in, .refusals = refusals};
    struct date                           first = in->notes[0].interest_from;
    bool                                  cutoff_fits = true, bankruptcy_fits = true;
    for (size_t i = 0; i < in->notes_n; i++) {
        const struct claim_loan_note *n = &in->notes[i];
        if (is_before(n->interest_from, first)) first = n->interest_from;
        if (n->cutoff.year == 0 && is_before(in->cutoff, n->interest_from)) cutoff_fits = false;
        if (n->bankruptcy_on.year == 0 && in->bankruptcy_on.year != 0 &&
            is_before(in->bankruptcy_on, n->interest_from))
            bankruptcy_fits = false;
    }
    if (!cutoff_fits)
        TRY(reject_claim_field(&c, "cutoff", REFUSAL_ORDER,
                               "截止日早于一笔借据的起息日：请改用较晚的截止日"));
    if (!bankruptcy_fits)
        TRY(reject_claim_field(&c, "bankruptcy_on", REFUSAL_ORDER,
                               "破产受理日早于一笔借据的起息日：请核对，或者写在它适用的借据里"));
    return check_payment_dates(&c, in->payments, in->payments_n, first, common_cutoff);
}

enum gz_err claim_input_check(const struct claim_input *in, struct json_input_errors *refusals)
{
    const struct json_location list = {.name = BYTES_LIT("notes")};
    TRY(claim_input_check_bounds(in, refusals));
    if (refusals->n > 0) return GZ_MALFORMED;
    const struct date common = in->cutoff.year != 0 ? in->cutoff : in->notes[0].cutoff;
    for (size_t i = 0; i < in->notes_n; i++) {
        const struct json_location            at = {.parent = &list, .index = i};
        const struct claim_validation_context c = {in, &in->notes[i], in->is_single ? NULL : &at,
                                                   refusals};
        TRY(check_loan_note(&c, common));
    }
    TRY(check_claim_wide_fields(in, common, refusals));
    return refusals->n > 0 ? GZ_MALFORMED : GZ_OK;
}
