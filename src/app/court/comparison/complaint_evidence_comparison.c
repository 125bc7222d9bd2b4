#include "app/court/comparison/complaint_evidence_comparison.h"

#include <stdio.h>

#include "app/court/filing_json_helpers.h"
#include "base/folded_number.h"
#include "document/imported_record.h"
#include "host/json_object_builder.h"
#include "litigation/lenient_text_compare.h"

enum { WITH_SIZE = 256 };

/* Writes a label for the evidence that a value was compared with, such as
 * "银行记录的字段：借款合同，证据 4" (the bank's recorded fields: loan contract, exhibit 4).
 * Nothing compares those fields with the exhibit's own text. The label says if the evidence was
 * imported or recorded late, because a record proves a value only from the time of recording. */
static void write_label_of_compared_evidence(const struct complaint_comparison_context *c,
                                             const struct complaint_field_comparison   *row,
                                             char out[WITH_SIZE])
{
    (void)snprintf(out, WITH_SIZE, "%s", row->source_label == NULL ? "" : row->source_label);
    if (row->record == NULL) return;
    const struct evidence_source_of_record *o =
        proved_record_find_evidence_source(c->evidence, row->record);
    const char *timing = o->is_late ? "，存证明显延迟" : "";
    (void)snprintf(out, WITH_SIZE, "银行记录的字段：%s%s，证据 %lld%s",
                   row->source_label == NULL ? json_member_str(o->record, "kind_label")
                                             : row->source_label,
                   row->record->corrected_by.n > 0 ? "（有更正）" : "", (long long)o->item_number,
                   voucher_is_imported(row->record) ? "，事后导入" : timing);
}

enum gz_err comparison_append_check(const struct complaint_comparison_context *c,
                                    const struct complaint_field_comparison   *row)
{
    static const char *const result_texts[][3] = {
        [COMPARISON_UNCHECKED] = {"unchecked", "wait", "未从证据中读取到，未核对"},
        [COMPARISON_DOUBTFUL] = {"unchecked", "warn", "与证据不一致，需人工审查"},
        [COMPARISON_DIFFERS] = {"differs", "bad", "与证据不符"},
        [COMPARISON_MATCHES] = {"matches", "ok", "相符"}};
    const char *const *word = result_texts[row->result];
    const bool         matches = row->result == COMPARISON_MATCHES;
    char               with[WITH_SIZE];
    write_label_of_compared_evidence(c, row, with);
    assert(!matches || with[0] != 0);
    json_t *number =
        row->record == NULL
            ? NULL
            : json_integer(
                  proved_record_find_evidence_source(c->evidence, row->record)->item_number);
    const bool is_routine = row->result == COMPARISON_UNCHECKED && row->record == NULL &&
                            row->proved.n == 0 && (row->message == NULL || row->is_routine);
    json_t    *check = JSON_OBJECT_OF(
        PUT("what", row->label), PUT("result", word[0]), PUT("tone", word[1]),
        PUT("says", row->message ? row->message : word[2]), PUT("at", row->json_pointer),
        PUT_IF_ANY("with", json_of_bytes_unless_empty(bytes_str(with))),
        PUT_IF_ANY("filed", json_of_bytes_unless_empty(row->filed)),
        PUT_IF_ANY("proved", matches ? NULL : json_of_bytes_unless_empty(row->proved)),
        PUT_IF_ANY("evidence", number), PUT_IF(is_routine, "is_routine", json_true()),
        PUT_IF(row->result == COMPARISON_DIFFERS, "reason", row->reason));
    return json_append(c->checks, check);
}

static bool contract_numbers_match(struct bytes a, struct bytes b)
{
    DEFER(buf_fini) struct buf folded_a = {0}, folded_b = {0};
    return id_numbers_match(a, b) ||
           (folded_number_add(a, &folded_a) == GZ_OK && folded_number_add(b, &folded_b) == GZ_OK &&
            folded_a.n > 0 && bytes_eq(buf_bytes(&folded_a), buf_bytes(&folded_b)));
}

bool comparison_record_is_for_sued_contract(const struct complaint_comparison_context *c,
                                            const struct voucher_record               *r)
{
    return contract_numbers_match(proved_record_field(c->evidence, c->contract, "contract_no"),
                                  proved_record_field(c->evidence, r, "contract_no"));
}

bool comparison_complaint_names_contract(const json_t *elements, struct bytes number)
{
    const char *name;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)elements, name, value)
        if (is_field_or_numbered_variant(name, "contract_number") && json_is_string(value) &&
            contract_numbers_match(bytes_str(json_string_value(value)), number))
            return true;
    return false;
}

bool comparison_record_is_for_other_contract(const struct complaint_comparison_context *c,
                                             const struct voucher_record               *r)
{
    const struct bytes own = proved_record_field(c->evidence, r, "contract_no");
    return own.n > 0 && !comparison_record_is_for_sued_contract(c, r) &&
           !comparison_complaint_names_contract(c->elements, own);
}

/* Returns the first contract record with the contract number in the complaint; later records only
 * repeat or supplement it. If none has that number, returns any contract record, so that the number
 * is reported as different. */
static const struct voucher_record *find_record_of_sued_contract(
    const struct bank_records_proved_by_evidence *p, struct bytes number)
{
    for (size_t i = 0; i < p->rows.records_n; i++)
        if (proved_record_is_current_and_of_kind(p, &p->records[i], "loan.contract") &&
            id_numbers_match(proved_record_field(p, &p->records[i], "contract_no"), number))
            return &p->records[i];
    return voucher_find(&p->rows, "loan.contract", 0);
}

/* Whether the plaintiff has filed every bank record that its calculation of the claim cites. The
 * calculation is recognised as the exhibit that cites the loan contract, because no other exhibit
 * cites it. */
bool exhibits_include_all_records_cited_in_claim(const struct complaint_comparison_context *c)
{
    return c->contract != NULL &&
           proved_record_find_evidence_source(c->evidence, c->contract)->has_all_cited_records;
}

void complaint_comparison_outcome_fini(struct complaint_comparison_outcome *c)
{
    json_decref(c->checks);
    json_decref(c->recalculated_claim);
    repayment_review_fini(&c->repayment_review);
}

enum gz_err comparison_run_all_checks(const struct complaint_comparison_input *in,
                                      struct complaint_comparison_outcome     *out)
{
    const json_t      *elements = json_object_get(in->filing_json, "elements");
    const struct bytes number = bytes_str(json_member_str(elements, "contract_number"));
    TRY(json_assign_or_fail_if_null(&out->checks, json_array()));
    struct complaint_comparison_context c = {.filing_json = in->filing_json,
                                             .elements = elements,
                                             .evidence = in->evidence,
                                             .loan_records = in->loan_records,
                                             .contract =
                                                 find_record_of_sued_contract(in->evidence, number),
                                             .recalculate = in->recalculate,
                                             .checks = out->checks,
                                             .review = &out->repayment_review};
    TRY(comparison_check_parties(&c));
    TRY(comparison_check_signers(&c));
    TRY(comparison_check_notice_delivery(&c));
    const enum gz_err e = comparison_check_claim_amounts(&c);
    out->recalculated_claim = c.recalculated_claim;
    TRY(e);
    return comparison_check_contract_terms(&c);
}
