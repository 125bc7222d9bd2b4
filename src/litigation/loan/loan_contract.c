/* Determines the contract terms in force, from the first contract, the lender's settings for
 * missing fields, and supplementary agreements (补充协议). */
#include <stdlib.h>

#include "litigation/loan/loan_calculation_state.h"
#include "litigation/loan/loan_note_penalty.h"
#include "litigation/suit_field_schema.h"

/* The contract terms that are compared. A later contract record counts as a supplementary agreement
 * only if one of them differs. */
static const struct {
    enum loan_field field;
    const char     *label, *unit;
} terms[] = {{LOAN_AMOUNT, "金额", "元"},
             {LOAN_RATE, "年利率", "%"},
             {LOAN_TERM_END, "到期日", ""},
             {LOAN_REPAYMENT_METHOD, "还款方式", ""},
             {LOAN_PENALTY_RATE, "罚息年利率", "%"}};

static const struct {
    enum loan_field field;
    const char     *values[3];
} choices[] = {{LOAN_REST_DAYS, {"顺延", "仅到期日顺延", "不顺延"}},
               {LOAN_ALLOCATION, {"费用利息本金", "先本后息", "逾期90天后先本后息"}},
               {LOAN_COMPOUND_RULE, {"计收", "不计收", "按罚息利率计收"}}};

const char loan_settings_hint[] =
    "请写成带引号的文字：rest_days 是顺延、仅到期日顺延或不顺延，grace_days 是天数，"
    "allocation 是费用利息本金、先本后息或逾期90天后先本后息，"
    "compound_rule 是计收、不计收或按罚息利率计收，"
    "day_base 是 360 或 365；合同文本的 penalty_surcharge 是 0 至 100 的百分数，至多两位小数";

bool loan_contract_term_default_is_valid(struct loan_field_name_and_value setting)
{
    const enum loan_field field = loan_field_from_name(LOAN_KIND_CONTRACT, setting.name);
    int64_t               number = 0;
    if (bytes_eq(setting.name, BYTES_LIT(LOAN_SURCHARGE_SETTING)))
        return setting.value.n == 0 || loan_note_penalty_decode_surcharge(setting.value, &number);
    if ((loan_kinds[LOAN_KIND_CONTRACT].optional_fields & LOAN_FIELD_BIT(field)) == 0) return false;
    if (setting.value.n == 0) return true;
    for (size_t i = 0; i < COUNT_OF(choices); i++) {
        const char *const *values = choices[i].values;
        if (choices[i].field != field) continue;
        for (size_t k = 0; k < COUNT_OF(choices[i].values) && values[k] != NULL; k++)
            if (bytes_eq(setting.value, bytes_str(values[k]))) return true;
        return false;
    }
    return loan_field_decode(field, setting.value, &number);
}

static void fill_missing_contract_terms_with_defaults(struct loan_calculation *c)
{
    for (size_t i = 0; i < c->input->settings_n; i++) {
        const struct loan_field_name_and_value setting = c->input->settings[i];
        const enum loan_field field = loan_field_from_name(LOAN_KIND_CONTRACT, setting.name);
        if (field != LOAN_FIELDS_N && loan_contract_term_default_is_valid(setting) &&
            !loan_entry_has_field(&c->contract, field))
            (void)loan_entry_set_field(&c->contract, field, setting.value);
    }
}

/* --- applying later contract records, such as supplementary agreements ------------------------ */

static bool document_numbers_match(struct loan_calculation *c, struct bytes a, struct bytes b)
{
    return bytes_eq(a, b) ||
           bytes_eq(loan_normalise_document_number(c, a), loan_normalise_document_number(c, b));
}

static bool contract_field_equals_id_number(struct loan_calculation *c, enum loan_field field,
                                            struct bytes id_number)
{
    return id_number.n > 0 &&
           document_numbers_match(c, loan_entry_text(&c->contract, field), id_number);
}

static bool other_party_shares_borrower_name(struct loan_calculation *c)
{
    const struct parsed_loan_record_list *parties = &c->entries_by_kind[LOAN_KIND_PARTY];
    const struct bytes borrower = loan_entry_text(&c->contract, LOAN_BORROWER_NAME);
    for (size_t i = 0; i < parties->n; i++) {
        const struct loan_entry *e = parties->list[i];
        const struct bytes       id = loan_entry_text(e, LOAN_ID_NUMBER);
        const struct bytes       code = loan_entry_text(e, LOAN_CREDIT_CODE);
        if (spaced_list_contains_word(BYTES_LIT("共同借款人 保证人 抵押人 出质人"),
                                      loan_entry_text(e, LOAN_ROLE)) &&
            document_numbers_match(c, loan_entry_text(e, LOAN_NAME), borrower) &&
            id.n + code.n > 0 && !contract_field_equals_id_number(c, LOAN_BORROWER_ID_NUMBER, id) &&
            !contract_field_equals_id_number(c, LOAN_BORROWER_CREDIT_CODE, code))
            return true;
    }
    return false;
}

/* A company's loan contract also holds the identity number of the company's head. A record that
 * matches only that number is therefore not about the borrower. */
bool loan_record_is_about_borrower(struct loan_calculation *c, const struct loan_entry *e)
{
    const struct bytes name = loan_entry_text(e, LOAN_PARTY_NAME);
    const struct bytes number = loan_entry_text(e, LOAN_PARTY_NUMBER);
    const struct bytes borrower = loan_entry_text(&c->contract, LOAN_BORROWER_NAME);
    const bool has_code = contract_field_equals_id_number(c, LOAN_BORROWER_CREDIT_CODE, number);
    const bool has_id = contract_field_equals_id_number(c, LOAN_BORROWER_ID_NUMBER, number);
    if (name.n == 0)
        return number.n == 0 || has_code ||
               (has_id && !loan_entry_has_field(&c->contract, LOAN_BORROWER_CREDIT_CODE));
    return borrower.n > 0 && document_numbers_match(c, name, borrower) &&
           (has_code || has_id || !other_party_shares_borrower_name(c));
}

static bool record_names_different_borrower(struct loan_calculation *c, const struct loan_entry *e)
{
    static const enum loan_field numbers[] = {LOAN_BORROWER_ID_NUMBER, LOAN_BORROWER_CREDIT_CODE};
    for (size_t i = 0; i < COUNT_OF(numbers); i++) {
        const struct bytes in_contract = loan_entry_text(&c->contract, numbers[i]);
        const struct bytes its = loan_entry_text(e, numbers[i]);
        if (in_contract.n > 0 && its.n > 0 && !document_numbers_match(c, in_contract, its))
            return true;
    }
    return false;
}

static bool record_changes_contract_term(const struct loan_entry *in_force,
                                         const struct loan_entry *e, enum loan_field field)
{
    if (!loan_entry_has_field(e, field)) return false;
    if (field == LOAN_REPAYMENT_METHOD || !loan_entry_has_field(in_force, field))
        return !bytes_eq(loan_entry_text(e, field), loan_entry_text(in_force, field));
    return loan_entry_numeric_value(e, field) != loan_entry_numeric_value(in_force, field);
}

/* Appends, as Chinese text, each contract term that the record `e` changes, with its new value. */
static enum gz_err describe_changed_terms(const struct loan_entry *in_force,
                                          const struct loan_entry *e, struct buf *out)
{
    for (size_t i = 0; i < COUNT_OF(terms); i++) {
        if (!record_changes_contract_term(in_force, e, terms[i].field)) continue;
        TRY(buf_add_all(out, out->n > 0 ? "、" : "", terms[i].label));
        TRY(buf_add(out, loan_entry_text(e, terms[i].field)));
        TRY(buf_add_str(out, terms[i].unit));
    }
    return GZ_OK;
}

static void apply_supplementary_agreement(struct loan_calculation *c, const struct loan_entry *e)
{
    const int32_t start = loan_entry_day(e, LOAN_TERM_START);
    const int32_t end = loan_entry_day(&c->contract, LOAN_TERM_END);
    if (record_changes_contract_term(&c->contract, e, LOAN_RATE))
        c->changes[c->changes_n++] = (struct loan_rate_change){e, start > e->day ? start : e->day};
    if (loan_entry_day(e, LOAN_TERM_END) > end) c->postponed_ends[c->postponed_ends_n++] = end;
    if (loan_entry_has_field(e, LOAN_PENALTY_RATE))
        c->penalty_base_rate = loan_entry_numeric_value(e, LOAN_RATE);
    for (enum loan_field field = 0; field < LOAN_FIELDS_N; field++)
        if (loan_entry_has_field(e, field))
            (void)loan_entry_set_field(&c->contract, field, loan_entry_text(e, field));
}

static void apply_later_contract_record(struct loan_calculation *c, struct loan_entry *e)
{
    if (record_names_different_borrower(c, e)) {
        e->use = LOAN_USE_CONTRADICTS;
        LOAN_REPORT(c, BORROWER, .record = e);
        return;
    }
    const struct bytes changes =
        loan_move_scratch_text_to_arena(c, describe_changed_terms(&c->contract, e, c->scratch));
    if (changes.n == 0) {
        e->use = LOAN_USE_DUPLICATE;
        LOAN_REPORT(c, SAME_CONTRACT, .record = e);
        return;
    }
    LOAN_REPORT(c, SUPPLEMENT, .record = e, .message_args = {changes});
    apply_supplementary_agreement(c, e);
}

static int compare_rate_changes_by_day(const void *a, const void *b)
{
    const struct loan_rate_change *x = a, *y = b;
    if (x->from != y->from) return x->from < y->from ? -1 : 1;
    return (x->entry > y->entry) - (x->entry < y->entry);
}

enum gz_err loan_determine_contract_terms(struct loan_calculation *c)
{
    const struct parsed_loan_record_list *contracts = &c->entries_by_kind[LOAN_KIND_CONTRACT];
    const struct parsed_loan_record_list *rates = &c->entries_by_kind[LOAN_KIND_RATE];
    if (contracts->n == 0) {
        LOAN_REPORT(c, NO_CONTRACT, 0);
        return GZ_OK;
    }
    c->changes = arena_array(c->arena, contracts->n + rates->n, sizeof *c->changes);
    c->postponed_ends = arena_array(c->arena, contracts->n, sizeof *c->postponed_ends);
    if (c->changes == NULL || c->postponed_ends == NULL) return GZ_MEMORY;
    TRY(loan_entry_copy(contracts->list[0], c->arena, &c->contract));
    c->penalty_base_rate = loan_entry_numeric_value(&c->contract, LOAN_RATE);
    fill_missing_contract_terms_with_defaults(c);
    for (size_t i = 1; i < contracts->n; i++) apply_later_contract_record(c, contracts->list[i]);
    for (size_t i = 0; i < rates->n; i++)
        c->changes[c->changes_n++] =
            (struct loan_rate_change){rates->list[i], loan_entry_day(rates->list[i], LOAN_FROM)};
    qsort(c->changes, c->changes_n, sizeof *c->changes, compare_rate_changes_by_day);
    return GZ_OK;
}
