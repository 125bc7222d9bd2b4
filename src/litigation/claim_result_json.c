#include "litigation/claim_result_json.h"

#include "base/text.h"
#include "core/json.h"
#include "litigation/claim_input_json.h"
#include "litigation/json_calculation_in_growing_arena.h"

enum { PIECE_SIZE = 64 * 1024 };

static enum gz_err decode_and_calculate_claim(struct bytes              request_json,
                                              struct json_input_errors *refusals, void *out)
{
    struct claim_input *in = arena_alloc(refusals->arena, sizeof *in);
    if (in == NULL) return GZ_MEMORY;
    TRY(claim_input_decode(request_json, refusals, in));
    return claim_calculate(in, refusals, out);
}

enum gz_err claim_calculate_from_json(struct bytes request_json, struct buf *memory,
                                      struct json_input_errors *refusals, struct claim_result *out)
{
    return json_calculation_run_in_arena(decode_and_calculate_claim, request_json, memory, refusals,
                                         out);
}

/* --- writing JSON fields ---------------------------------------------------------------------- */

/* Appends a field such as ,"name":"1872.92". */
static enum gz_err append_amount_field(const char *name, fen a, struct buf *out)
{
    char text[FEN_TEXT_SIZE];
    return buf_add_all(out, ",\"", name, "\":\"", fen_format_as_yuan(a, text), "\"");
}

static enum gz_err append_rate_field(const char *name, int64_t rate, struct buf *out)
{
    char text[RATE_TEXT_SIZE];
    return buf_add_all(out, ",\"", name, "\":\"", rate_format_as_percent(rate, text), "\"");
}

static enum gz_err append_integer_field(const char *name, uint64_t value, struct buf *out)
{
    char digits[TEXT_U64_SIZE];
    return buf_add_all(out, ",\"", name, "\":", text_of_u64(value, digits));
}

/* Appends fields such as "from":"2024-03-21","to":"2024-04-21","days":31. */
static enum gz_err append_date_range_fields(struct date from, struct date to, int32_t days,
                                            struct buf *out)
{
    char a[DATE_TEXT_SIZE], b[DATE_TEXT_SIZE];
    TRY(buf_add_all(out, "\"from\":\"", date_encode(from, a), "\",\"to\":\"", date_encode(to, b),
                    "\""));
    return append_integer_field("days", (uint64_t)days, out);
}

/* Appends principal, interest, penalty and compound interest as JSON fields, without a leading
 * comma. */
static enum gz_err append_principal_and_interest_fields(fen principal, fen interest, fen penalty,
                                                        fen compound, struct buf *out)
{
    char text[FEN_TEXT_SIZE];
    TRY(buf_add_all(out, "\"principal\":\"", fen_format_as_yuan(principal, text), "\""));
    TRY(append_amount_field("interest", interest, out));
    TRY(append_amount_field("penalty", penalty, out));
    return append_amount_field("compound", compound, out);
}

/* --- writing the claim's totals and warnings -------------------------------------------------- */

static const struct claim_warning_text {
    enum claim_warning code;
    const char        *name, *detail;
} warnings[] = {
    {WARNING_OVER_24_PERCENT, "over_24",
     "部分日期的利息、罚息、复利合计超过年利率24%：借款人提出异议时，超过部分可能不获支持"},
    {WARNING_NOT_DUE, "not_due", "截止日前仍有未到期的本金：请确认已经宣布提前到期"},
    {WARNING_OVERPAID, "overpaid", "还款多于当时的全部欠款：请核对还款，多出的部分未作抵充"},
    {WARNING_AFTER_BANKRUPTCY, "after_bankruptcy",
     "破产受理日当日或之后有还款：对个别债权人的清偿可能无效"},
    {WARNING_SURCHARGE_HIGH, "surcharge_high",
     "罚息高于合同利率的1.5倍：请核对合同约定，超过部分可能不获支持"},
    {WARNING_UNDATED_COST_PAID, "undated_cost_paid",
     "有还款抵充了没有日期的费用：请补上费用发生的日期"},
};

static enum gz_err append_warnings_json(unsigned warning_bits, struct buf *out)
{
    const char *join = "";
    TRY(buf_add_str(out, ",\"warnings\":["));
    for (size_t i = 0; i < COUNT_OF(warnings); i++) {
        const struct claim_warning_text *w = &warnings[i];
        if ((warning_bits & w->code) == 0) continue;
        TRY(buf_add_all(out, join, "{\"code\":\"", w->name, "\",\"detail\":\"", w->detail, "\"}"));
        join = ",";
    }
    return buf_add_byte(out, ']');
}

static enum gz_err append_loan_notes_json(const struct claim_result *r, struct buf *out)
{
    TRY(buf_add_str(out, ",\"notes\":["));
    for (size_t i = 0; i < r->notes_n; i++) {
        const struct loan_note_outstanding *n = &r->notes[i];
        TRY(buf_add_str(out, i == 0 ? "{" : ",{"));
        TRY(append_principal_and_interest_fields(n->principal, n->interest, n->penalty, n->compound,
                                                 out));
        TRY(append_amount_field("overdue", n->overdue_principal, out));
        TRY(append_rate_field("penalty_rate", n->penalty_rate, out));
        TRY(append_rate_field("compound_rate", n->compound_rate, out));
        TRY(buf_add_byte(out, '}'));
    }
    return buf_add_byte(out, ']');
}

static enum gz_err append_claim_totals(const struct claim_result *r, struct buf *out)
{
    char text[FEN_TEXT_SIZE];
    TRY(buf_add_byte(out, '{'));
    TRY(append_principal_and_interest_fields(r->principal, r->interest, r->penalty, r->compound,
                                             out));
    TRY(append_amount_field("costs", r->costs, out));
    TRY(append_amount_field("total", r->total, out));
    /* `effective_rate` has two decimals, so it is formatted like an amount of money. */
    TRY(append_amount_field("effective_rate", r->effective_rate, out));
    TRY(buf_add_all(out, ",\"limit_24\":{\"cut\":\"",
                    fen_format_as_yuan(r->cap_24_percent.cut, text), "\""));
    TRY(append_amount_field("supportable", r->cap_24_percent.supportable, out));
    TRY(append_amount_field("by_average", r->cap_24_percent.by_average, out));
    TRY(buf_add_byte(out, '}'));
    TRY(append_amount_field("overpaid", r->overpaid, out));
    TRY(append_loan_notes_json(r, out));
    TRY(append_warnings_json(r->warnings, out));
    return buf_add_str(out, ",\"steps\":[");
}

/* --- writing the rows of the interest calculation table --------------------------------------- */

static enum gz_err append_interest_spans(const struct claim_table_row *step, struct buf *out)
{
    struct interest_span_iterator                parts = step->interest_spans;
    struct interest_base_and_rate_for_date_range part;
    const char                                  *begin = ",\"parts\":[{";
    for (; interest_span_iterator_next(&parts, &part); begin = ",{") {
        TRY(buf_add_str(out, begin));
        TRY(append_date_range_fields(part.from, part.to, part.days, out));
        TRY(append_amount_field("base", part.base, out));
        TRY(append_rate_field("rate", part.rate, out));
        TRY(buf_add_byte(out, '}'));
    }
    TRY(buf_add_str(out, "],\"formula\":\""));
    TRY(claim_table_append_formula(step, out));
    if (step->is_note_monthly) {
        TRY(buf_add_str(out, "\",\"printed_formula\":\""));
        TRY(claim_table_append_printed_formula(step, out));
    }
    return buf_add_byte(out, '"');
}

static enum gz_err append_payment_split(const struct claim_payment_split *s, struct buf *out)
{
    char text[FEN_TEXT_SIZE];
    TRY(buf_add_all(out, ",\"split\":{\"costs\":\"", fen_format_as_yuan(s->costs, text), "\""));
    TRY(append_amount_field("interest", s->interest, out));
    TRY(append_amount_field("penalty", s->penalty, out));
    TRY(append_amount_field("compound", s->compound, out));
    TRY(append_amount_field("principal", s->principal, out));
    return buf_add_byte(out, '}');
}

static enum gz_err append_calculation_row(const struct claim_table_row *step, struct buf *out)
{
    char date[DATE_TEXT_SIZE];
    TRY(buf_add_all(out, "{\"kind\":\"", claim_table_row_kind_name(step->kind), "\""));
    if (step->kind != STEP_COST) TRY(append_integer_field("note", step->note_number, out));
    if (step->kind == STEP_COST || step->kind == STEP_BOOKS) {
        TRY(buf_add_str(out, ",\"name\":"));
        TRY(json_add_string(step->name, out));
    }
    if (step->kind == STEP_PAYMENT || step->kind == STEP_BOOKS)
        TRY(buf_add_all(out, ",\"date\":\"", date_encode(step->payment_date, date), "\""));
    if (step->days > 0) {
        TRY(buf_add_byte(out, ','));
        TRY(append_date_range_fields(step->from, step->to, step->days, out));
    }
    TRY(append_amount_field("amount", step->amount, out));
    if (step->days > 0) TRY(append_interest_spans(step, out));
    if (step->kind == STEP_PAYMENT) TRY(append_payment_split(&step->split, out));
    return buf_add_byte(out, '}');
}

enum gz_err claim_json_write_next_chunk(struct claim_json_writer *w, struct buf *out, bool *more)
{
    const size_t           begin = out->n;
    struct claim_table_row step;
    *more = true;
    if (!w->has_begun) {
        TRY(append_claim_totals(w->steps.result, out));
        /* There is always a first row, for the principal. */
        *more = claim_table_next_row(&w->steps, &step);
        TRY(append_calculation_row(&step, out));
        w->has_begun = true;
    }
    while (out->n - begin < PIECE_SIZE) {
        if (!claim_table_next_row(&w->steps, &step)) {
            *more = false;
            return buf_add_str(out, "]}");
        }
        TRY(buf_add_byte(out, ','));
        TRY(append_calculation_row(&step, out));
    }
    return GZ_OK;
}
