#include "app/litigation/collected/find_conflicts_with_robot_data.h"

#include <stdlib.h>
#include <string.h>

#include "app/litigation/collected/data_conflict_report.h"
#include "app/litigation/collected/fill_suit_from_robot_data.h"
#include "app/litigation/collected/ledger_balance.h"
#include "app/litigation/collected/ledger_repayments.h"
#include "app/loan/party_classification.h"
#include "host/json_type_conversions.h"
#include "litigation/lenient_text_compare.h"

struct party_comparison_context {
    const struct loan_facts  *f;
    const json_t             *suit, *collected_value_sets;
    struct screening_results *out;
};

/* --- matching collected data to the loan's parties -------------------------------------------- */

static bool is_party_a_guarantor(const struct party_comparison_context *x,
                                 const struct voucher_record           *party)
{
    return bytes_eq(loan_field_value(x->f, party, "role"), BYTES_LIT("保证人"));
}

static bool is_customer_in_collected_data(const struct party_comparison_context *x,
                                          struct bytes                           id_number)
{
    JSON_EACH(card, x->collected_value_sets) {
        const char *of = json_string_value(json_object_get(card, "of"));
        if (collected_item_has_type(card, CARD_CUSTOMER) && bytes_eq(bytes_str(of), id_number))
            return true;
    }
    return false;
}

/* Whether these values from another system or a scan are about this party. A match by name alone
 * counts only if no collected customer has the party's identity number. The differing number can
 * then be reported as a conflict. */
static bool collected_values_describe_party(const struct party_comparison_context *x,
                                            const json_t                          *value_set,
                                            const struct voucher_record           *party)
{
    const struct bytes number = party_id_or_credit_code(x->f, party),
                       name = loan_field_value(x->f, party, "name");
    const char        *of = json_string_value(json_object_get(value_set, "of"));
    if (collected_item_has_type(value_set, CARD_LOAN))
        return bytes_eq(loan_field_value(x->f, loan_newest_record_of_kind(x->f, "loan.contract", 0),
                                         "borrower.id_number"),
                        loan_field_value(x->f, party, "id_number")) &&
               party_role_and_type_of(x->f, party).is_main_borrower;
    if (collected_item_has_type(value_set, CARD_GUARANTOR))
        return is_party_a_guarantor(x, party) &&
               (bytes_eq(collected_value_by_name(value_set, "证件号码"), number) ||
                texts_compare_leniently(name, collected_value_by_name(value_set, "担保人姓名")) !=
                    TEXTS_DIFFER);
    if (collected_item_has_type(value_set, CARD_LICENCE)) return bytes_eq(bytes_str(of), number);
    /* An identity card matches only a natural person, not a firm, although a firm's record holds
     * the identity number of its head. */
    if (collected_item_has_type(value_set, CARD_IDENTITY))
        return strcmp(party_role_and_type_of(x->f, party).kind, "person") == 0 &&
               bytes_eq(bytes_str(of), number);
    if (!collected_item_has_type(value_set, CARD_CUSTOMER)) return false;
    return bytes_eq(bytes_str(of), number) ||
           (!is_customer_in_collected_data(x, number) &&
            texts_compare_leniently(name, collected_value_by_name(value_set, "客户名称")) ==
                TEXTS_SAME);
}

/* --- comparing each party's details ----------------------------------------------------------- */

/* Chooses the mask for a party's name. A firm's name is not personal data and would be meaningless
 * if masked. A shop that goes by its owner's name is masked like a person. */
static enum mask mask_for_party_name(const struct party_comparison_context *x,
                                     const struct voucher_record           *party)
{
    const bool is_firm = loan_field_value(x->f, party, "credit_code").n > 0 &&
                         !bytes_eq(loan_field_value(x->f, party, "name"),
                                   loan_field_value(x->f, party, "person.name"));
    return is_firm ? MASK_NONE : MASK_NAME;
}

/* The name begins the message. */
static enum gz_err add_masked_party_name(const struct party_comparison_context *x,
                                         const struct voucher_record           *party,
                                         struct data_conflict                  *c)
{
    TRY(mask_add(mask_for_party_name(x, party), loan_field_value(x->f, party, "name"),
                 &c->message));
    return data_conflict_add_fact(c, buf_bytes(&c->message));
}

static const struct party_field_comparison_rule {
    enum screening_finding_code id;
    enum mask                   mask;
    const char *label, *record_field; /* the display label, and the field in the party's record */
    /* The names under which this field appears in the loan, guarantor and customer data that robots
     * have collected; NULL where it does not appear. */
    const char *loan_key, *guarantor_key, *customer_key, *customer_alt_key;
    /* The value's name, and an alternative name, on a scanned licence or identity card. */
    const char *scan_key, *scan_alt_key;
    /* Advice to staff on resolving a conflict in this field; NULL selects the default advice. */
    const char *remedy;
} party_comparisons[] = {
    {SCREENING_CONFLICT_NAME, MASK_NAME, "名称", "name", "借款人", "担保人姓名", "客户名称", NULL,
     "名称", "姓名", NULL},
    {SCREENING_CONFLICT_NAME, MASK_NAME, "法定代表人或经营者", "person.name", "法定代表人", NULL,
     "法定代表人", NULL, "法定代表人", NULL, "请对照营业执照核实；存证记录无误的，说明理由后继续"},
    {SCREENING_CONFLICT_NUMBER, MASK_ID, "证件号码", "id_number", "证件号码", "证件号码",
     "证件号码", NULL, NULL, NULL, NULL},
    {SCREENING_CONFLICT_NUMBER, MASK_ID, "统一社会信用代码", "credit_code", "信用代码", NULL,
     "信用代码", NULL, NULL, NULL,
     "请对照营业执照核实并更正有误的一方；存证记录无误的，说明理由后继续"},
    {SCREENING_CONFLICT_PHONE, MASK_PHONE, "电话", "phone", "电话", "电话", "电话", NULL, NULL,
     NULL, NULL},
    {SCREENING_CONFLICT_ADDRESS, MASK_ADDRESS, "住所", "address", "地址", "地址", "登记地址",
     "户籍所在地", NULL, NULL, NULL},
    /* The borrower's type of identity document is read from the loan contract. The party's own
     * record is not used, because for a firm it says "business licence". */
    {SCREENING_CONFLICT_ID_TYPE, MASK_NONE, "证件类型", "id_type", NULL, "身份证件", NULL, NULL,
     NULL, NULL, NULL},
};

/* Two addresses match if one ends with the other, since a system may omit the province. */
static bool is_same_address(struct bytes recorded, struct bytes external)
{
    return text_ends_with_leniently(external, recorded) ||
           text_ends_with_leniently(recorded, external);
}

static bool is_same_collected_value(struct bytes recorded, struct bytes external)
{
    return texts_compare_leniently(recorded, external) != TEXTS_DIFFER;
}

/* A value that is missing or masked cannot conflict. */
static bool is_legible(struct bytes external)
{
    return external.n > 0 && memchr(external.p, '*', external.n) == NULL;
}

static enum text_match_result compare_recorded_with_collected(
    const struct party_field_comparison_rule *c, struct bytes recorded, struct bytes external)
{
    if (c->mask == MASK_ADDRESS && is_same_address(recorded, external)) return TEXTS_SAME;
    const enum text_match_result end = texts_compare_leniently(recorded, external);
    return end == TEXTS_SAME_BUT_RARE_CHARS && c->mask != MASK_NAME ? TEXTS_DIFFER : end;
}

static struct bytes party_field_from_collected_values(const struct party_field_comparison_rule *c,
                                                      const json_t *value_set)
{
    if (collected_item_has_type(value_set, CARD_LOAN))
        return collected_value_by_name(value_set, c->loan_key);
    if (collected_item_has_type(value_set, CARD_GUARANTOR))
        return collected_value_by_name(value_set, c->guarantor_key);
    const bool         is_paper = collected_item_has_type(value_set, CARD_LICENCE) ||
                                  collected_item_has_type(value_set, CARD_IDENTITY);
    const struct bytes value =
        collected_value_by_name(value_set, is_paper ? c->scan_key : c->customer_key);
    return value.n > 0 ? value
                       : collected_value_by_name(value_set,
                                                 is_paper ? c->scan_alt_key : c->customer_alt_key);
}

static enum gz_err compare_party_field(const struct party_comparison_context    *x,
                                       const struct voucher_record              *party,
                                       const struct party_field_comparison_rule *c)
{
    DEFER(data_conflict_fini) struct data_conflict found = {
        .id = c->id, .is_warning_only = true, .mask = c->mask};
    const struct bytes recorded = loan_field_value(x->f, party, c->record_field);
    const bool         is_number = strcmp(c->record_field, "id_number") == 0;
    const char        *remedy = "请确认起诉状采用存证记录的内容";
    if (strcmp(c->record_field, "name") == 0) found.mask = mask_for_party_name(x, party);
    for (size_t i = 0; recorded.n > 0 && i < json_array_size(x->collected_value_sets); i++) {
        const json_t      *card = json_array_get(x->collected_value_sets, i);
        const struct bytes external = party_field_from_collected_values(c, card);
        if (!is_legible(external) || !collected_values_describe_party(x, card, party)) continue;
        screening_results_note_compared(x->out, c->label);
        const enum text_match_result end = compare_recorded_with_collected(c, recorded, external);
        if (end == TEXTS_SAME) continue;
        /* It is no conflict if the other system has the firm's credit code in its field for
         * identity numbers. */
        if (is_number && bytes_eq(external, party_id_or_credit_code(x->f, party))) continue;
        const bool is_outdated = external_value_is_outdated(
            x->f, party, c->record_field, external,
            c->mask == MASK_ADDRESS ? is_same_address : is_same_collected_value);
        if (found.values == NULL) {
            TRY(add_masked_party_name(x, party, &found));
            TRY(data_conflict_add_fact(&found, bytes_str(c->record_field)));
            TRY(buf_add_all(&found.message, "的", c->label, "不一致"));
            TRY(data_conflict_add_source_value(&found, recorded,
                                               describe_record_as_source_of_value(x->f, party)));
        }
        TRY(data_conflict_add_source_value(&found, external,
                                           origin_of_robot_or_scan_values_json(card)));
        if (is_outdated && found.is_warning_only) remedy = conflict_outdated_remedy;
        if (end != TEXTS_DIFFER || is_outdated) continue;
        found.is_warning_only = false;
        remedy = c->remedy;
    }
    return found.values == NULL ? GZ_OK : data_conflict_add_to_screening(x->out, &found, remedy);
}

/* Reports an address that the party registered after the contract, because court documents may not
 * reach the old one. */
static enum gz_err report_newer_address(const struct party_comparison_context *x,
                                        const struct voucher_record           *party)
{
    const struct bytes recorded = loan_field_value(x->f, party, "address"),
                       number = party_id_or_credit_code(x->f, party);
    const struct bytes since = loan_field_value(x->f, party, "occurred_at");
    for (size_t i = 0; recorded.n > 0 && i < json_array_size(x->collected_value_sets); i++) {
        DEFER(data_conflict_fini) struct data_conflict found = {
            .id = SCREENING_CONFLICT_NEWER_ADDRESS, .mask = MASK_ADDRESS};
        const json_t      *card = json_array_get(x->collected_value_sets, i);
        const char        *of = json_string_value(json_object_get(card, "of"));
        const struct bytes external = collected_value_by_name(card, "详细地址"),
                           on = collected_value_by_name(card, "更新日期");
        if (!collected_item_has_type(card, CARD_ADDRESS) ||
            !bytes_eq(collected_value_by_name(card, "是否有效"), BYTES_LIT("是")) ||
            !bytes_eq(bytes_str(of), number) || external.n == 0 || on.n < 10 || since.n < 10 ||
            memcmp(on.p, since.p, 10) <= 0 ||
            texts_compare_leniently(recorded, external) == TEXTS_SAME)
            continue;
        TRY(add_masked_party_name(x, party, &found));
        TRY(buf_add_str(&found.message, "在签约后登记了新地址"));
        TRY(data_conflict_add_source_value(&found, recorded,
                                           describe_record_as_source_of_value(x->f, party)));
        TRY(data_conflict_add_source_value(&found, external,
                                           origin_of_robot_or_scan_values_json(card)));
        TRY(data_conflict_add_to_screening(x->out, &found, NULL));
    }
    return GZ_OK;
}

/* Returns true if a successor is already sued in place of the party with this name. */
static bool has_sued_successor(const struct party_comparison_context *x, struct bytes name)
{
    JSON_EACH(defendant, json_object_get(x->suit, "defendants")) {
        const char *of =
            json_string_value(json_object_get(json_object_get(defendant, "stands_for"), "name"));
        if (of != NULL && texts_compare_leniently(name, bytes_str(of)) == TEXTS_SAME) return true;
    }
    return false;
}

/* Returns true if staff have left the party out of the suit: no defendant has its name or
 * number. */
static bool is_party_left_out_of_suit(const struct party_comparison_context *x,
                                      const struct voucher_record           *party)
{
    const json_t      *defendants = json_object_get(x->suit, "defendants");
    const struct bytes name = loan_field_value(x->f, party, "name"),
                       number = party_id_or_credit_code(x->f, party);
    JSON_EACH(d, defendants)
        if (bytes_eq(json_member_bytes(d, "name"), name) ||
            bytes_eq(json_member_bytes(d, "id_number"), number) ||
            bytes_eq(json_member_bytes(d, "credit_code"), number))
            return false;
    return json_array_size(defendants) > 0;
}

static enum gz_err report_dissolved_or_dead_party(const struct party_comparison_context *x,
                                                  const struct voucher_record           *party)
{
    const struct bytes name = loan_field_value(x->f, party, "name");
    for (size_t i = 0; i < json_array_size(x->collected_value_sets); i++) {
        DEFER(data_conflict_fini) struct data_conflict found = {.id = SCREENING_CONFLICT_CLOSED,
                                                                .mask = MASK_NONE};
        const json_t      *card = json_array_get(x->collected_value_sets, i);
        const struct bytes state = collected_value_by_name(card, "主体状态");
        const bool         is_gone =
            bytes_eq(state, BYTES_LIT("已注销")) || bytes_eq(state, BYTES_LIT("已死亡"));
        if (!is_gone || !collected_values_describe_party(x, card, party) ||
            has_sued_successor(x, name) || is_party_left_out_of_suit(x, party))
            continue;
        TRY(add_masked_party_name(x, party, &found));
        const char *party_name = pool_copy_string(&x->out->pool, buf_bytes(&found.message));
        TRY(buf_add_str(&found.message, "已不能作为被告"));
        TRY(data_conflict_add_source_value(&found, collected_value_by_name(card, "客户状态"),
                                           origin_of_robot_or_scan_values_json(card)));
        TRY(data_conflict_add_to_screening(x->out, &found, NULL));
        screening_results_last_added(x->out)->party = party_name;
        break;
    }
    return GZ_OK;
}

static enum gz_err compare_parties_with_collected_data(const struct party_comparison_context *x)
{
    const struct voucher_record **rows = calloc(x->f->rows.records_n + 1, sizeof(void *));
    const size_t n = rows == NULL ? 0 : voucher_list(&x->f->rows, "loan.party", 0, "", rows);
    enum gz_err  e = rows == NULL ? GZ_MEMORY : GZ_OK;
    for (size_t i = 0; e == GZ_OK && i < n; i++) {
        for (size_t k = 0; e == GZ_OK && k < COUNT_OF(party_comparisons); k++)
            e = compare_party_field(x, rows[i], &party_comparisons[k]);
        if (e == GZ_OK) e = report_newer_address(x, rows[i]);
        if (e == GZ_OK) e = report_dissolved_or_dead_party(x, rows[i]);
    }
    free((void *)rows);
    return e;
}

enum gz_err find_conflicts_with_robot_data(const struct loan_facts       *f,
                                           const struct loan_calc_result *claim, const json_t *suit,
                                           const json_t *collected, struct screening_results *out)
{
    const struct party_comparison_context x = {f, suit, json_object_get(collected, "cards"), out};
    if (collected == NULL) return GZ_OK;
    TRY(compare_parties_with_collected_data(&x));
    TRY(compare_loan_with_robot_data(f, suit, collected, out));
    TRY(ledger_balance_screen(f, claim, collected, out));
    TRY(ledger_repayments_compare(f, claim, x.collected_value_sets, out));
    TRY(compare_notes_with_loan_ledger(f, suit, x.collected_value_sets, out));
    return compare_security_with_loan_ledger(f, suit, collected, out);
}
