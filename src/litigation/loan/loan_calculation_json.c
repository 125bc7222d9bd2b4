#include "litigation/loan/loan_calculation_json.h"

#include "base/text.h"
#include "core/json.h"
#include "litigation/claim_input_json.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/json_calculation_in_growing_arena.h"

static enum gz_err append_prefix_and_json_string(const char *prefix, struct bytes text,
                                                 struct buf *out)
{
    TRY(buf_add_str(out, prefix));
    return json_add_string(text, out);
}

static enum gz_err append_prefix_and_quoted_yuan(const char *prefix, int64_t amount,
                                                 struct buf *out)
{
    char text[FEN_TEXT_SIZE];
    return buf_add_all(out, prefix, "\"", fen_format_as_yuan(amount, text), "\"");
}

static enum gz_err add_screening_result_json(const struct loan_screening_result *f, struct buf *out)
{
    const struct screening_finding_definition *row = screening_finding_definition_of(f->code);
    TRY(buf_add_all(out, "{\"code\":\"", row->code, "\",\"level\":\"",
                    screening_severity_name(row->level), "\",\"note\":"));
    TRY(f->note == NULL ? buf_add_str(out, "null") : json_add_string(f->note->no, out));
    if (loan_result_is_flat_rate(f)) TRY(buf_add_str(out, ",\"unsupported\":\"flat_rate\""));
    TRY(buf_add_str(out, ",\"records\":["));
    for (size_t i = 0; i < f->records_n; i++)
        TRY(append_prefix_and_json_string(i == 0 ? "" : ",", f->records[i]->record->event_id, out));
    return buf_add_str(out, "]}");
}

static enum gz_err add_sued_notes_json(const struct loan_calc_result *a, struct buf *out)
{
    const char *begin = "{\"no\":";
    char        day[DATE_TEXT_SIZE];
    for (size_t i = 0; i < a->notes_n; i++) {
        const struct loan_note *n = &a->notes[i];
        if (!n->is_sued) continue;
        TRY(append_prefix_and_json_string(begin, n->no, out));
        TRY(buf_add_all(out, ",\"overdue_since\":\"",
                        date_encode(date_of_days(n->overdue_since), day)));
        TRY(append_prefix_and_json_string("\",\"box\":", n->repayment_method, out));
        TRY(buf_add_byte(out, '}'));
        begin = ",{\"no\":";
    }
    return GZ_OK;
}

static enum gz_err add_claim_input_and_totals_json(const struct loan_calc_result *a,
                                                   struct buf                    *out)
{
    if (a->claim.notes_n == 0) return buf_add_str(out, "\"claim\":null,\"result\":null");
    TRY(buf_add_str(out, "\"claim\":"));
    TRY(claim_input_encode(&a->claim, out));
    TRY(append_prefix_and_quoted_yuan(",\"result\":{\"principal\":", a->claimed.principal, out));
    TRY(append_prefix_and_quoted_yuan(",\"interest\":", a->claimed.interest, out));
    TRY(append_prefix_and_quoted_yuan(",\"penalty\":", a->claimed.penalty, out));
    TRY(append_prefix_and_quoted_yuan(",\"compound\":", a->claimed.compound, out));
    TRY(append_prefix_and_quoted_yuan(",\"total\":", loan_sums_total(a->claimed), out));
    return buf_add_byte(out, '}');
}

static enum gz_err add_basis_json(const struct loan_calc_result *a, struct buf *out)
{
    DEFER(buf_fini) struct buf balances = {0};
    char                       day[DATE_TEXT_SIZE];
    TRY(loan_basis_encode(a, &balances));
    if (balances.n == 0) return GZ_OK;
    TRY(append_prefix_and_json_string(",\"basis\":", buf_bytes(&balances), out));
    return buf_add_all(out, ",\"complaint_cutoff\":\"",
                       date_encode(loan_basis_complaint_cutoff(a), day), "\"");
}

static enum gz_err add_loan_parties_json(const struct loan_calc_result *a, struct buf *out)
{
    for (size_t i = 0; i < a->parties_n; i++) {
        TRY(append_prefix_and_json_string(i == 0 ? "[" : ",[", a->parties[i].role, out));
        TRY(append_prefix_and_json_string(",", a->parties[i].name, out));
        TRY(append_prefix_and_json_string(",", a->parties[i].number, out));
        TRY(buf_add_byte(out, ']'));
    }
    return GZ_OK;
}

static enum gz_err add_changes_since_suit_draft_json(
    const struct loan_changes_since_suit_draft *since, struct buf *out)
{
    static const char *const names[] = {"settled", "stopped", "party", "recount", "paid"};
    const char              *join = "";
    TRY(buf_add_str(out, ",\"since\":["));
    for (size_t i = 0; i < COUNT_OF(names); i++) {
        if ((since->change_kinds & 1U << i) == 0) continue;
        TRY(buf_add_all(out, join, "\"", names[i], "\""));
        join = ",";
    }
    return append_prefix_and_quoted_yuan("],\"paid\":", since->repaid_since, out);
}

enum gz_err loan_result_encode_json(const struct loan_calc_result              *a,
                                    const struct loan_changes_since_suit_draft *since,
                                    struct buf                                 *out)
{
    char facts[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(a->records_digest.b), facts);
    TRY(buf_add_str(out, "{\"findings\":["));
    for (size_t i = 0; i < a->findings_n; i++) {
        if (i > 0) TRY(buf_add_byte(out, ','));
        TRY(add_screening_result_json(&a->findings[i], out));
    }
    TRY(buf_add_str(out, "],\"notes\":["));
    TRY(add_sued_notes_json(a, out));
    TRY(buf_add_str(out, "],"));
    TRY(add_claim_input_and_totals_json(a, out));
    if (a->notes_n > 0) TRY(add_basis_json(a, out));
    TRY(buf_add_str(out, ",\"parties\":["));
    TRY(add_loan_parties_json(a, out));
    TRY(buf_add_all(out, "],\"facts\":\"", facts, "\""));
    if (since != NULL) TRY(add_changes_since_suit_draft_json(since, out));
    return buf_add_byte(out, '}');
}

/* --- calculating from JSON to JSON ------------------------------------------------------------ */

void loan_calculation_buffers_fini(struct loan_calculation_buffers *m)
{
    buf_fini(&m->input);
    buf_fini(&m->result);
}

static enum gz_err calculate_loan_and_encode_json(const struct loan_calculation_request *in,
                                                  struct buf *memory, struct buf *out,
                                                  const char **why)
{
    struct loan_calc_result              answer;
    struct loan_changes_since_suit_draft since;
    TRY(loan_calculate_claim(&in->input, memory, &answer, why));
    if (in->suit != NULL)
        TRY(loan_find_changes_since_suit_was_drafted(&in->input, &answer, in->suit, &since, why));
    return loan_result_encode_json(&answer, in->suit == NULL ? NULL : &since, out);
}

enum gz_err loan_calculate_json(struct bytes request_json, struct loan_calculation_buffers *m,
                                struct buf *out)
{
    struct json_input_error  too_large = {.code = REFUSAL_LENGTH, .pointer = BYTES_LIT("/records")};
    struct json_input_errors refusals;
    struct loan_calculation_request in;
    enum gz_err                     e =
        json_calculation_run_in_arena(loan_input_decode, request_json, &m->input, &refusals, &in);
    if (e == GZ_OK) e = calculate_loan_and_encode_json(&in, &m->result, out, &too_large.detail);
    if (e == GZ_LIMIT) refusals = (struct json_input_errors){.n = 1, .first = &too_large};
    else if (e != GZ_MALFORMED) return e;
    TRY(json_input_errors_encode(&refusals, out));
    return GZ_MALFORMED;
}
