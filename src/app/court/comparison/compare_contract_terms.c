/* Compares the contract terms in the complaint with the contract's record. */
#include <stdio.h>

#include "app/court/comparison/complaint_evidence_comparison.h"
#include "app/court/filing_json_helpers.h"
#include "app/loan/claim_from_disclosed_records.h"
#include "base/beijing.h"
#include "host/json_type_conversions.h"
#include "litigation/daily_penalty_interest.h"
#include "litigation/json_value_parsers.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/loan/loan_record_fields.h"

enum { PLACE_SIZE = 128 };

/* --- comparing single contract terms ---------------------------------------------------------- */

static bool amounts_match(struct bytes filed, struct bytes proved)
{
    struct money a, b;
    return input_money_decode(filed, &a) && input_money_decode(proved, &b) && money_cmp(a, b) == 0;
}

/* A record may hold a timestamp where the complaint has a date, so Beijing dates are compared. */
static bool dates_match(struct bytes filed, struct bytes proved)
{
    struct time t;
    char        day[DATE_TEXT_SIZE];
    if (time_decode(proved, &t) == GZ_OK) proved = bytes_str(date_encode(date_in_beijing(t), day));
    return bytes_eq(filed, proved);
}

static const struct pleaded_term_comparison {
    const char *label, *complaint_field, *record_field;
    bool (*are_same)(struct bytes filed, struct bytes proved);
    bool is_amendable;
} terms[] = {{"合同编号", "contract_number", "contract_no", id_numbers_match, false},
             {"签订日期", "contract_date", "occurred_at", dates_match, false},
             {"合同金额", "agreed_amount", "amount", amounts_match, true},
             {"到期日", "term_until", "term.end", dates_match, true}};

/* Searches all contract records with the same number for one that matches the filed value. A
 * supplementary agreement (补充协议) may have changed the amount or term, or another system may
 * have recorded them again. */
static void find_contract_record_with_filed_value(const struct complaint_comparison_context *c,
                                                  const struct pleaded_term_comparison      *t,
                                                  struct complaint_field_comparison         *row)
{
    const struct bank_records_proved_by_evidence *p = c->evidence;
    for (const struct voucher_record *r = p->records; r < p->records + p->rows.records_n; r++) {
        const struct bytes own = proved_record_field(p, r, t->record_field);
        if (!proved_record_is_current_and_of_kind(p, r, "loan.contract") || own.n == 0 ||
            !comparison_record_is_for_sued_contract(c, r))
            continue;
        if (t->are_same(row->filed, row->proved)) return;
        row->record = r;
        row->proved = own;
    }
}

/* A term that a later agreement has changed is in the evidence, but no longer governs. */
static void doubt_superseded_term(const struct complaint_comparison_context *c,
                                  const struct pleaded_term_comparison      *t,
                                  struct complaint_field_comparison         *row)
{
    const struct bank_records_proved_by_evidence *p = c->evidence;
    const struct voucher_record                  *newest = row->record;
    int64_t                                       newest_day = INT64_MIN;
    for (const struct voucher_record *r = p->records; r < p->records + p->rows.records_n; r++) {
        struct date day;
        if (!proved_record_is_current_and_of_kind(p, r, "loan.contract") ||
            proved_record_field(p, r, t->record_field).n == 0 ||
            !comparison_record_is_for_sued_contract(c, r))
            continue;
        if (loan_parse_beijing_date(proved_record_field(p, r, "occurred_at"), &day) == GZ_OK) {
            if (date_to_days(day) < newest_day) continue;
            newest_day = date_to_days(day);
        }
        newest = r;
    }
    if (t->are_same(row->filed, proved_record_field(p, newest, t->record_field))) return;
    row->result = COMPARISON_DOUBTFUL;
    row->message = "此后的合同记录已变更该项，需人工审查";
    row->record = newest;
    row->proved = proved_record_field(p, newest, t->record_field);
}

/* Whether the complaint pleads the term for a further contract too, as in "agreed_amount.2". */
static bool is_term_pleaded_again(const struct complaint_comparison_context *c, const char *field)
{
    const char *name;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)c->elements, name, value)
        if (is_field_or_numbered_variant(name, field) && strcmp(name, field) != 0 &&
            json_string_length(value) > 0)
            return true;
    return false;
}

static enum gz_err compare_contract_term(const struct complaint_comparison_context *c,
                                         const struct pleaded_term_comparison      *t)
{
    char                              place[PLACE_SIZE];
    struct complaint_field_comparison row = {
        .label = t->label,
        .json_pointer = place,
        .reason = "claims_unclear",
        .filed = bytes_str(json_member_str(c->elements, t->complaint_field)),
        .proved = proved_record_field(c->evidence, c->contract, t->record_field)};
    (void)snprintf(place, sizeof place, "/elements/%s", t->complaint_field);
    if (row.proved.n == 0) return comparison_append_check(c, &row);
    row.record = c->contract;
    find_contract_record_with_filed_value(c, t, &row);
    if (row.filed.n == 0) row.message = "起诉状要素未填写，未核对";
    else row.result = t->are_same(row.filed, row.proved) ? COMPARISON_MATCHES : COMPARISON_DIFFERS;
    if (row.result == COMPARISON_MATCHES && t->is_amendable) doubt_superseded_term(c, t, &row);
    if (row.result == COMPARISON_MATCHES && is_term_pleaded_again(c, t->complaint_field)) {
        row.result = COMPARISON_UNCHECKED;
        row.message = "起诉状列有多份合同，第一份以外的未核对";
    }
    return comparison_append_check(c, &row);
}

/* Reports evidence that belongs to another contract. Records of two loans must not be combined into
 * one claim. */
static enum gz_err flag_records_of_other_contract(const struct complaint_comparison_context *c)
{
    for (size_t i = 0; i < c->evidence->rows.records_n; i++) {
        const struct voucher_record *r = &c->evidence->records[i];
        const struct bytes           own = proved_record_field(c->evidence, r, "contract_no");
        if (!comparison_record_is_for_other_contract(c, r)) continue;
        return comparison_append_check(
            c, &(struct complaint_field_comparison){
                   .label = "证据所属合同",
                   .json_pointer = "/elements/contract_number",
                   .result = COMPARISON_DIFFERS,
                   .message = "部分证据登记在另一份合同名下",
                   .filed = bytes_str(json_member_str(c->elements, "contract_number")),
                   .proved = own,
                   .record = r});
    }
    return GZ_OK;
}

/* --- comparing interest rates with the records ------------------------------------------------ */

static bool rates_match(struct bytes filed, struct bytes proved)
{
    int64_t a, b;
    if (proved.n > 0 && bytes_eq(filed, proved)) return true;
    return rate_parse_percent(filed, &a) == GZ_OK && rate_parse_percent(proved, &b) == GZ_OK &&
           a == b;
}

/* Returns a record that has this rate, or NULL. A loan note may have its own rate, and rates may
 * have changed, so drawdowns and rate changes count too. */
static const struct voucher_record *find_record_with_interest_rate(
    const struct complaint_comparison_context *c, struct bytes rate)
{
    if (rates_match(rate, proved_record_field(c->evidence, c->contract, "rate")))
        return c->contract;
    for (size_t i = 0; i < c->evidence->rows.records_n; i++) {
        const struct voucher_record *r = &c->evidence->records[i];
        if ((proved_record_is_current_and_of_kind(c->evidence, r, "loan.drawdown") ||
             proved_record_is_current_and_of_kind(c->evidence, r, "loan.rate") ||
             proved_record_is_current_and_of_kind(c->evidence, r, "loan.contract")) &&
            rates_match(rate, proved_record_field(c->evidence, r, "rate")) &&
            !comparison_record_is_for_other_contract(c, r))
            return r;
    }
    return NULL;
}

/* Returns the contract's record if it proves this penalty rate, or NULL. A rate also counts as
 * proved if it is a loan note's own rate plus the contract's penalty surcharge. */
static const struct voucher_record *find_record_with_penalty_rate(
    const struct complaint_comparison_context *c, struct bytes rate)
{
    if (rates_match(rate, proved_record_field(c->evidence, c->contract, "penalty_rate")))
        return c->contract;
    JSON_EACH(note, json_object_get(c->recalculated_claim, "notes"))
        if (rates_match(rate, bytes_str(json_member_str(note, "penalty_rate")))) return c->contract;
    return NULL;
}

static bool is_penalty_rate_pleaded(const struct complaint_comparison_context *c, struct bytes rate)
{
    const char *name;
    json_t     *value;
    json_object_foreach((json_t *)(uintptr_t)c->elements, name, value)
        if (is_field_or_numbered_variant(name, "penalty_rate") && json_is_string(value) &&
            rates_match(bytes_str(json_string_value(value)), rate))
            return true;
    return false;
}

/* The contract's penalty rate does not govern a loan note whose own rate is another or has changed.
 * So the complaint must also plead the rate that the court calculates for each note. */
static void doubt_unpleaded_penalty_rate(const struct complaint_comparison_context *c,
                                         struct complaint_field_comparison         *row)
{
    JSON_EACH(note, json_object_get(c->recalculated_claim, "notes")) {
        const struct bytes rate = json_member_bytes(note, "penalty_rate");
        if (rate.n == 0 || is_penalty_rate_pleaded(c, rate)) continue;
        row->result = COMPARISON_DOUBTFUL;
        row->message = "按记录计算，有借据适用其他罚息利率，需人工审查";
        row->proved = rate;
    }
}

static const struct pleaded_rate_comparison {
    const char *label, *complaint_field, *record_field;
    const struct voucher_record *(*find_proof)(const struct complaint_comparison_context *c,
                                               struct bytes                               rate);
} rates[] = {{"年利率（%）", "annual_rate", "rate", find_record_with_interest_rate},
             {"罚息年利率（%）", "penalty_rate", "penalty_rate", find_record_with_penalty_rate}};

/* The complaint pleads one rate for all loan notes or one for each. Every pleaded rate must appear
 * in the evidence. */
static enum gz_err compare_contract_rate(const struct complaint_comparison_context *c,
                                         const struct pleaded_rate_comparison      *t)
{
    char                              place[PLACE_SIZE];
    struct complaint_field_comparison row = {
        .label = t->label,
        .json_pointer = place,
        .reason = "claims_unclear",
        .proved = proved_record_field(c->evidence, c->contract, t->record_field)};
    const char *name;
    json_t     *value;
    (void)snprintf(place, sizeof place, "/elements/%s", t->complaint_field);
    if (t->find_proof == find_record_with_penalty_rate &&
        claim_from_disclosed_uses_stated_surcharge(c->recalculated_claim)) {
        row.result = COMPARISON_DOUBTFUL;
        row.message = "罚息按原告所述的上浮幅度计算，合同记录未予证明，请对照合同审查";
        row.record = c->contract;
        return comparison_append_check(c, &row);
    }
    if (row.proved.n == 0) return comparison_append_check(c, &row);
    json_object_foreach((json_t *)(uintptr_t)c->elements, name, value) {
        if (!is_field_or_numbered_variant(name, t->complaint_field) || !json_is_string(value))
            continue;
        row.filed = bytes_str(json_string_value(value));
        row.record = t->find_proof(c, row.filed);
        row.result = row.record == NULL ? COMPARISON_DIFFERS : COMPARISON_MATCHES;
        if (row.record == NULL) break;
    }
    if (row.record == NULL) row.record = c->contract;
    if (row.result == COMPARISON_MATCHES && t->find_proof == find_record_with_penalty_rate)
        doubt_unpleaded_penalty_rate(c, &row);
    if (row.filed.n == 0) row.message = "起诉状要素未填写，未核对";
    return comparison_append_check(c, &row);
}

enum gz_err comparison_check_contract_terms(const struct complaint_comparison_context *c)
{
    if (proved_record_field(c->evidence, c->contract, "contract_no").n == 0)
        return comparison_append_check(
            c, &(struct complaint_field_comparison){
                   .label = "合同的编号、金额、利率、期限",
                   .json_pointer = "/elements/contract_number",
                   .message = "缺少已通过核验且披露内容的借款合同证书，未核对"});
    for (size_t i = 0; i < COUNT_OF(terms); i++) TRY(compare_contract_term(c, &terms[i]));
    for (size_t i = 0; i < COUNT_OF(rates); i++) TRY(compare_contract_rate(c, &rates[i]));
    return flag_records_of_other_contract(c);
}
