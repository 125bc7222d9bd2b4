#include <stdlib.h>
#include <string.h>

#include "app/litigation/collected/data_conflict_report.h"
#include "app/litigation/collected/fill_suit_from_robot_data.h"
#include "base/money.h"
#include "host/json_type_conversions.h"
#include "litigation/fen_amounts_and_rates.h"
#include "litigation/json_value_parsers.h"
#include "litigation/repayment_method_wording.h"
#include "litigation/lenient_text_compare.h"

struct loan_vs_robot_data_context {
    const struct loan_facts     *f;
    const struct voucher_record *contract;
    const json_t                *suit, *collected, *collected_value_sets;
    /* The values that a robot read about the loan in the bank's loan ledger; NULL if no ledger was
     * read. */
    const json_t                *ledger_loan;
    struct screening_results    *out;
};

/* --- comparing the loan's terms --------------------------------------------------------------- */

static bool is_same_text(struct bytes recorded, struct bytes external)
{
    return texts_compare_leniently(recorded, external) != TEXTS_DIFFER;
}

static bool is_same_amount(struct bytes recorded, struct bytes external)
{
    struct money a, b;
    return money_decode(recorded, &a) == GZ_OK && money_decode(external, &b) == GZ_OK &&
           money_cmp(a, b) == 0;
}

/* Compares two annual rates with a tolerance, because a ledger that stores monthly rates has
 * rounded them. */
static bool is_same_rate(struct bytes recorded, struct bytes external)
{
    static const int64_t rounding_error = RATE_PER_CENT / 200;
    int64_t              a = 0, b = 0;
    return input_rate_decode(recorded, &a) && input_rate_decode(external, &b) &&
           llabs(a - b) <= rounding_error;
}

static bool is_same_repayment_method(struct bytes recorded, struct bytes external)
{
    return bytes_eq(repayment_method_from_bank_text(recorded).court_form_label,
                    repayment_method_from_bank_text(external).court_form_label);
}

/* A ledger's 计收 says only that compound interest is charged, and not at which rate. */
static bool is_same_compound_rule(struct bytes recorded, struct bytes external)
{
    return is_same_text(recorded, external) || (bytes_eq(recorded, BYTES_LIT("按罚息利率计收")) &&
                                                is_same_text(BYTES_LIT("计收"), external));
}

static const struct loan_term_comparison_rule {
    enum screening_finding_code id;
    /* The value's display label, its field in the contract's record, and its name in the data read
     * from the loan ledger. */
    const char                 *label, *record_field, *ledger_key;
    bool (*is_same)(struct bytes recorded, struct bytes external);
    const char
        *default_value; /* the value that the claim assumes if the record has none, or NULL */
} terms[] = {
    {SCREENING_CONFLICT_AMOUNT, "合同金额", "amount", "合同金额", is_same_amount, NULL},
    {SCREENING_CONFLICT_TERMS, "年利率", "rate", "年利率", is_same_rate, NULL},
    {SCREENING_CONFLICT_TERMS, "罚息年利率", "penalty_rate", "罚息年利率", is_same_rate, NULL},
    {SCREENING_CONFLICT_TERMS, "起始日", "term.start", "起始日", is_same_text, NULL},
    {SCREENING_CONFLICT_TERMS, "到期日", "term.end", "到期日", is_same_text, NULL},
    {SCREENING_CONFLICT_TERMS, "还款方式", "repayment_method", "约定还款方式",
     is_same_repayment_method, NULL},
    {SCREENING_CONFLICT_TERMS, "计息年天数", "day_base", "计息年天数", is_same_text, "360"},
    {SCREENING_CONFLICT_TERMS, "复利", "compound_rule", "复利", is_same_compound_rule, "计收"},
    {SCREENING_CONFLICT_ID_TYPE, "借款人的证件类型", "borrower.id_type", "身份证件", is_same_text,
     NULL},
};

static enum gz_err compare_loan_term(const struct loan_vs_robot_data_context *x,
                                     const struct loan_term_comparison_rule  *term)
{
    DEFER(data_conflict_fini) struct data_conflict c = {.id = term->id, .mask = MASK_NONE};
    const struct bytes in_record = loan_field_value(x->f, x->contract, term->record_field);
    const struct bytes recorded = in_record.n == 0 && term->default_value != NULL
                                      ? bytes_str(term->default_value)
                                      : in_record;
    const struct bytes external = collected_value_by_name(x->ledger_loan, term->ledger_key);
    if (recorded.n == 0 || external.n == 0) return GZ_OK;
    screening_results_note_compared(x->out, term->label);
    if (term->is_same(recorded, external)) return GZ_OK;
    TRY(data_conflict_add_fact(&c, bytes_str(term->record_field)));
    TRY(buf_add_all(&c.message, term->label, "不一致"));
    TRY(data_conflict_add_source_value(&c, recorded,
                                       describe_record_as_source_of_value(x->f, x->contract)));
    TRY(data_conflict_add_source_value(&c, external,
                                       origin_of_robot_or_scan_values_json(x->ledger_loan)));
    if (external_value_is_outdated(x->f, x->contract, term->record_field, external,
                                   term->is_same)) {
        c.is_warning_only = true;
        return data_conflict_add_to_screening(x->out, &c, conflict_outdated_remedy);
    }
    return data_conflict_add_to_screening(x->out, &c, NULL);
}

/* --- comparing the loan's litigation status --------------------------------------------------- */

static enum gz_err report_if_ledger_shows_sued_or_settled(
    const struct loan_vs_robot_data_context *x)
{
    static const struct {
        const char                 *state;
        enum screening_finding_code id;
        const char                 *message;
    } states[] = {
        {"已起诉", SCREENING_CONFLICT_SUED, "台账显示该笔贷款曾起诉"},
        {"已结清", SCREENING_CONFLICT_SETTLED, "台账显示该笔贷款已结清"},
    };
    const struct bytes state = collected_value_by_name(x->ledger_loan, "诉讼状态");
    for (size_t i = 0; i < COUNT_OF(states); i++) {
        DEFER(data_conflict_fini) struct data_conflict c = {.id = states[i].id, .mask = MASK_NONE};
        if (!bytes_eq(state, bytes_str(states[i].state))) continue;
        TRY(buf_add_str(&c.message, states[i].message));
        TRY(data_conflict_add_source_value(&c, collected_value_by_name(x->ledger_loan, "贷款状态"),
                                           origin_of_robot_or_scan_values_json(x->ledger_loan)));
        TRY(data_conflict_add_to_screening(x->out, &c, NULL));
    }
    return GZ_OK;
}

/* --- comparing guarantors --------------------------------------------------------------------- */

/* Reads the next name from a list of names separated by commas or similar marks, and advances
 * *offset. Returns false at the end. */
static bool next_name_in_list(struct bytes list, size_t *offset, struct bytes *name)
{
    static const char *const marks[] = {"、", "，", ",", "；", ";", " ", "/"};
    for (size_t from = *offset; from < list.n; from = *offset) {
        size_t to = from, mark = 0;
        for (; to < list.n && mark == 0; to += mark == 0)
            for (size_t i = 0; i < COUNT_OF(marks) && mark == 0; i++)
                if (bytes_starts(bytes_slice(list, to, list.n), bytes_str(marks[i])))
                    mark = strlen(marks[i]);
        *offset = to + mark;
        *name = bytes_slice(list, from, to);
        if (name->n > 0) return true;
    }
    return false;
}

static bool name_list_contains(struct bytes list, struct bytes name)
{
    struct bytes one;
    for (size_t at = 0; next_name_in_list(list, &at, &one);)
        if (is_same_text(name, one)) return true;
    return false;
}

static bool is_name_in_list(struct bytes name, struct bytes list)
{
    return name_list_contains(list, name);
}

/* Returns true for a placeholder that means "no guarantor", such as 无, 无保证人 or -. */
static bool means_no_guarantor(struct bytes name)
{
    return name.n < 2 || bytes_eq(name, BYTES_LIT("无")) || bytes_starts(name, BYTES_LIT("无保证"));
}

static bool is_recorded_guarantor(const struct loan_vs_robot_data_context *x, struct bytes name)
{
    for (size_t i = 0; i < x->f->rows.records_n; i++) {
        const struct voucher_record *r = &x->f->rows.records[i];
        if (record_is_current_and_of_kind(x->f, r, "loan.party") &&
            bytes_eq(loan_field_value(x->f, r, "role"), BYTES_LIT("保证人")) &&
            (is_same_text(loan_field_value(x->f, r, "name"), name) ||
             external_value_is_outdated(x->f, r, "name", name, is_same_text)))
            return true;
    }
    return false;
}

/* Returns true if the records name this guarantor, or staff have added the guarantor to the suit by
 * hand. */
static bool is_guarantor_in_records_or_suit(const struct loan_vs_robot_data_context *x,
                                            struct bytes                             name)
{
    JSON_EACH(d, json_object_get(x->suit, "defendants"))
        if (strcmp(json_member_str(d, "role"), "guarantor") == 0 &&
            texts_compare_leniently(json_member_bytes(d, "name"), name) == TEXTS_SAME)
            return true;
    return is_recorded_guarantor(x, name);
}

/* A label that the loan's page lacks says nothing, whereas a blank beside it says "none". */
static bool has_line_of_guarantors(const struct loan_vs_robot_data_context *x)
{
    return collected_item_has_value(x->ledger_loan, "保证人");
}

static bool is_in_table_of_guarantors(const struct loan_vs_robot_data_context *x,
                                      const struct voucher_record             *r)
{
    JSON_EACH(card, x->collected_value_sets) {
        const struct bytes name = collected_value_by_name(card, "担保人姓名");
        if (!collected_item_has_type(card, CARD_GUARANTOR)) continue;
        const bool may_be_him =
            name.n == 0 || is_same_text(loan_field_value(x->f, r, "name"), name);
        if (may_be_him || external_value_is_outdated(x->f, r, "name", name, is_same_text))
            return true;
    }
    return false;
}

/* Whether the ledger names guarantors, and not this recorded one. */
static bool is_missing_in_ledger(const struct loan_vs_robot_data_context *x,
                                 const struct voucher_record             *r)
{
    const struct bytes line = collected_value_by_name(x->ledger_loan, "保证人");
    if (has_line_of_guarantors(x))
        return !name_list_contains(line, loan_field_value(x->f, r, "name")) &&
               !external_value_is_outdated(x->f, r, "name", line, is_name_in_list);
    return collected_count_items_of_type(x->collected_value_sets, CARD_GUARANTOR) > 0 &&
           !is_in_table_of_guarantors(x, r);
}

static enum gz_err report_guarantor_conflict(const struct loan_vs_robot_data_context *x,
                                             const json_t *collected_guarantor, struct bytes name)
{
    DEFER(data_conflict_fini) struct data_conflict c = {.id = SCREENING_CONFLICT_GUARANTOR,
                                                        .mask = MASK_NAME};
    const struct bytes recorded = is_recorded_guarantor(x, name) ? name : (struct bytes){0};
    TRY(buf_add_str(&c.message, "保证人不一致"));
    TRY(data_conflict_add_source_value(&c, recorded,
                                       describe_record_as_source_of_value(x->f, x->contract)));
    if (has_line_of_guarantors(x) || collected_guarantor == NULL)
        TRY(data_conflict_add_source_value(&c, collected_value_by_name(x->ledger_loan, "保证人"),
                                           origin_of_robot_or_scan_values_json(x->ledger_loan)));
    if (collected_guarantor != NULL)
        TRY(data_conflict_add_source_value(
            &c, name, origin_of_robot_or_scan_values_json(collected_guarantor)));
    return data_conflict_add_to_screening(x->out, &c, NULL);
}

/* Checks that the loan's records name the same guarantors as the bank's ledger system, both on its
 * guarantor page and on its loan page. */
static enum gz_err compare_guarantors(const struct loan_vs_robot_data_context *x)
{
    const struct bytes line = collected_value_by_name(x->ledger_loan, "保证人");
    if (has_line_of_guarantors(x)) screening_results_note_compared(x->out, "保证人");
    JSON_EACH(card, x->collected_value_sets) {
        const struct bytes name = collected_value_by_name(card, "担保人姓名");
        if (!collected_item_has_type(card, CARD_GUARANTOR) || name.n == 0) continue;
        screening_results_note_compared(x->out, "保证人");
        const bool is_missing_in_line =
            has_line_of_guarantors(x) && !name_list_contains(line, name);
        if (is_missing_in_line || !is_guarantor_in_records_or_suit(x, name))
            return report_guarantor_conflict(x, card, name);
    }
    for (size_t i = 0; i < x->f->rows.records_n; i++) {
        const struct voucher_record *r = &x->f->rows.records[i];
        const struct bytes           name = loan_field_value(x->f, r, "name");
        if (!record_is_current_and_of_kind(x->f, r, "loan.party") ||
            !bytes_eq(loan_field_value(x->f, r, "role"), BYTES_LIT("保证人")))
            continue;
        if (is_missing_in_ledger(x, r)) return report_guarantor_conflict(x, NULL, name);
    }
    struct bytes name;
    for (size_t at = 0; next_name_in_list(line, &at, &name);)
        if (!means_no_guarantor(name) && !is_guarantor_in_records_or_suit(x, name))
            return report_guarantor_conflict(x, NULL, name);
    return GZ_OK;
}

/* --- checking that collected documents belong to this loan ------------------------------------ */

static bool is_number_of_loan_party(const struct loan_vs_robot_data_context *x, struct bytes number)
{
    for (size_t i = 0; i < x->f->rows.records_n; i++) {
        const struct voucher_record *r = &x->f->rows.records[i];
        if (record_is_current_and_of_kind(x->f, r, "loan.party") &&
            (texts_compare_leniently(loan_field_value(x->f, r, "id_number"), number) ==
                 TEXTS_SAME ||
             texts_compare_leniently(loan_field_value(x->f, r, "credit_code"), number) ==
                 TEXTS_SAME))
            return true;
    }
    return false;
}

/* Reports a collected identity card or licence of someone who is not a party to the loan, or a file
 * that is recorded for another loan and not for this one. */
static enum gz_err report_scans_belonging_to_other_loans(const struct loan_vs_robot_data_context *x)
{
    const json_t *files = json_object_get(x->collected, "files");
    for (size_t i = 0; i < json_array_size(x->collected_value_sets); i++) {
        DEFER(data_conflict_fini) struct data_conflict c = {.id = SCREENING_CONFLICT_IMAGE,
                                                            .mask = MASK_ID};
        const json_t *card = json_array_get(x->collected_value_sets, i);
        const char   *of = json_string_value(json_object_get(card, "of"));
        if ((!collected_item_has_type(card, CARD_IDENTITY) &&
             !collected_item_has_type(card, CARD_LICENCE)) ||
            of[0] == 0 || is_number_of_loan_party(x, bytes_str(of)))
            continue;
        TRY(buf_add_str(&c.message, "影像中的证件不属于本案当事人"));
        TRY(data_conflict_add_source_value(&c, bytes_str(of),
                                           origin_of_robot_or_scan_values_json(card)));
        return data_conflict_add_to_screening(x->out, &c, NULL);
    }
    for (size_t i = 0; i < json_array_size(files); i++) {
        DEFER(data_conflict_fini) struct data_conflict c = {.id = SCREENING_CONFLICT_IMAGE,
                                                            .mask = MASK_NONE};
        const json_t                                  *file = json_array_get(files, i);
        if (!json_member_bool(file, "elsewhere")) continue;
        TRY(buf_add_str(&c.message, "影像中有一份文件属于另一笔贷款"));
        TRY(data_conflict_add_source_value(
            &c, bytes_str(json_string_value(json_object_get(file, "name"))),
            origin_of_robot_or_scan_values_json(file)));
        return data_conflict_add_to_screening(x->out, &c, NULL);
    }
    return GZ_OK;
}

/* --- running all comparisons of the loan ------------------------------------------------------ */

enum gz_err compare_loan_with_robot_data(const struct loan_facts *f, const json_t *suit,
                                         const json_t *collected, struct screening_results *out)
{
    const json_t *cards = json_object_get(collected, "cards");

    const struct loan_vs_robot_data_context x = {
        .f = f,
        .contract = loan_newest_record_of_kind(f, "loan.contract", 0),
        .suit = suit,
        .collected = collected,
        .collected_value_sets = cards,
        .ledger_loan = collected_first_item_of_type(cards, CARD_LOAN),
        .out = out};
    TRY(report_scans_belonging_to_other_loans(&x));
    if (x.ledger_loan == NULL) return GZ_OK;
    for (size_t i = 0; i < COUNT_OF(terms); i++) TRY(compare_loan_term(&x, &terms[i]));
    TRY(report_if_ledger_shows_sued_or_settled(&x));
    return compare_guarantors(&x);
}
