#include "app/litigation/collected/fill_suit_from_robot_data.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/record/robot_collected_data.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/lenient_text_compare.h"

enum { POINTER_MAX = 128, FROM_MAX = 3 };
#define SECURITIES "/collateral"
// clang-format off
#define ANY_PHONE {{CARD_CUSTOMER, "电话"}, {CARD_GUARANTOR, "电话"}, {CARD_LOAN, "电话"}}
// clang-format on

/* For each field of a defendant, the collected values that can fill it, the best source first. */
static const struct defendant_field_fill_rule {
    const char *party_kind; /* the kind of defendant */
    const char *member;     /* the field: "employer", or a nested one such as "head/post" */
    const char *label;
    /* The defendant's field that holds the identity number or credit code by which his collected
     * data is looked up. */
    const char *number_field;
    struct {
        enum collected_item_type about;
        const char              *name;
    } from[FROM_MAX];
    /* If set, the collected value replaces the suit's. For example, a shop's record has only the
     * shop's address, whereas the operator's identity card has his home address. */
    bool overrides_existing;
} rules[] = {
    {"person", "employer", "工作单位", "id_number", {{CARD_CUSTOMER, "就业单位"}}, false},
    {"person", "post", "职务", "id_number", {{CARD_CUSTOMER, "担任职务"}}, false},
    {"person", "residence", "经常居住地", "id_number", {{CARD_CUSTOMER, "经常居住地"}}, false},
    {"person",
     "people",
     "民族",
     "id_number",
     {{CARD_IDENTITY, "民族"}, {CARD_CUSTOMER, "民族"}},
     false},
    {"person",
     "address",
     "住所地",
     "id_number",
     {{CARD_IDENTITY, "地址"}, {CARD_CUSTOMER, "户籍所在地"}},
     false},
    {"person", "phone", "联系电话", "id_number", ANY_PHONE, false},
    {"firm",
     "registered",
     "注册地",
     "credit_code",
     {{CARD_CUSTOMER, "登记地址"}, {CARD_LICENCE, "地址"}},
     false},
    {"firm", "type", "类型", "credit_code", {{CARD_LICENCE, "组织形式"}}, false},
    {"firm", "ownership", "所有制性质", "credit_code", {{CARD_LICENCE, "所有制"}}, false},
    {"firm",
     "head/name",
     "法定代表人",
     "credit_code",
     {{CARD_LICENCE, "法定代表人"}, {CARD_CUSTOMER, "法定代表人"}},
     false},
    {"firm", "head/post", "法定代表人职务", "credit_code", {{CARD_CUSTOMER, "担任职务"}}, false},
    {"firm", "head/phone", "法定代表人电话", "credit_code", ANY_PHONE, false},
    {"firm", "phone", "联系电话", "credit_code", ANY_PHONE, false},
    {"trader", "phone", "联系电话", "credit_code", ANY_PHONE, false},
    {"trader", "phone", "联系电话", "operator/id_number", ANY_PHONE, false},
    {"trader",
     "registered",
     "注册地",
     "credit_code",
     {{CARD_CUSTOMER, "登记地址"}, {CARD_LICENCE, "地址"}},
     false},
    {"trader",
     "operator/people",
     "经营者民族",
     "operator/id_number",
     {{CARD_IDENTITY, "民族"}},
     false},
    {"trader", "operator/people", "经营者民族", "credit_code", {{CARD_CUSTOMER, "民族"}}, false},
    {"trader",
     "operator/address",
     "经营者住址",
     "operator/id_number",
     {{CARD_IDENTITY, "地址"}, {CARD_CUSTOMER, "户籍所在地"}},
     true},
};

/* --- looking up the values that robots have collected ----------------------------------------- */

/* Returns the JSON object that holds the field with the path "a" or "a/b", and sets *last_key to
 * the field's own name. With `create`, a missing inner object is created. */
static json_t *json_parent_object_of_path(json_t *object, const char *path, bool create,
                                          const char **last_key)
{
    const char *slash = strchr(path, '/');
    char        first[32];
    *last_key = slash == NULL ? path : slash + 1;
    if (slash == NULL) return object;
    (void)snprintf(first, sizeof first, "%.*s", (int)(slash - path), path);
    json_t *inner = json_object_get(object, first);
    if (inner != NULL || !create) return inner;
    inner = json_object();
    return json_object_set_new(object, first, inner) == 0 ? inner : NULL;
}

static const char *json_text_at_nested_path(const json_t *object, const char *path)
{
    const char   *last;
    const json_t *owner =
        json_parent_object_of_path((json_t *)(uintptr_t)object, path, false, &last);
    const char *text = json_string_value(json_object_get(owner, last));
    return text == NULL ? "" : text;
}

/* A ledger's page names its borrower or guarantor among its values. That of a firm may also show
 * the identity number of the firm's head, but the page is not about him. */
static struct bytes number_of_subject(const json_t *card)
{
    const char *const numbers[] = {json_member_str(card, "of"),
                                   collected_item_get_value(card, "信用代码"),
                                   collected_item_get_value(card, "证件号码")};
    for (size_t i = 0; i < COUNT_OF(numbers); i++)
        if (numbers[i][0] != 0) return bytes_str(numbers[i]);
    return (struct bytes){0};
}

/* Returns the newest values about one party that were collected from a source of this type and
 * show `value_name` unmasked. `party_number` is his identity number or credit code. */
static const json_t *find_newest_values_of_party(const json_t            *collected,
                                                 enum collected_item_type source_type,
                                                 const char *party_number, const char *value_name)
{
    const json_t *found = NULL;
    if (party_number[0] == 0) return NULL;
    JSON_EACH(card, json_object_get(collected, "cards")) {
        const char *value = collected_item_get_value(card, value_name);
        if (collected_item_has_type(card, source_type) && value[0] != 0 &&
            strchr(value, '*') == NULL &&
            id_numbers_match(number_of_subject(card), bytes_str(party_number)))
            found = card;
    }
    return found;
}

json_t *origin_of_robot_or_scan_values_json(const json_t *value_set)
{
    static const char *const members[] = {"system", "page", "at", "picture", "record"};
    json_t                  *source = json_object();
    for (size_t i = 0; i < COUNT_OF(members); i++)
        json_object_set(source, members[i], json_object_get(value_set, members[i]));
    return source;
}

/* --- filling the suit's empty fields ---------------------------------------------------------- */

struct suit_fill_context {
    const json_t *collected;
    /* `suit` is the suit to fill in. `listed_values`, unless NULL, receives every collected value
     * that was found. */
    json_t       *suit, *listed_values;
};

static const char *defendant_or_proprietor_name(const json_t *defendant)
{
    const char *name = json_text_at_nested_path(defendant, "name");
    return name[0] != 0 ? name : json_text_at_nested_path(defendant, "operator/name");
}

static enum gz_err add_value_and_source_to_list(const struct suit_fill_context *x,
                                                size_t defendant_index, const char *field_name,
                                                const char *label, const char *value,
                                                const json_t *value_set)
{
    const json_t *d = json_array_get(json_object_get(x->suit, "defendants"), defendant_index);
    char          at[POINTER_MAX];
    if (x->listed_values == NULL) return GZ_OK;
    (void)snprintf(at, sizeof at, "/defendants/%zu/%s", defendant_index, field_name);
    JSON_EACH(item, x->listed_values) /* Skip the field if a preferred source has filled it. */
        if (strcmp(json_text_at_nested_path(item, "at"), at) == 0) return GZ_OK;
    json_t *fact = json_pack("{s:s, s:s, s:s, s:s, s:o}", "at", at, "who",
                             defendant_or_proprietor_name(d), "label", label, "value", value,
                             "source", origin_of_robot_or_scan_values_json(value_set));
    return json_append(x->listed_values, fact);
}

static enum gz_err fill_defendant_field(const struct suit_fill_context *x, size_t defendant_index,
                                        const struct defendant_field_fill_rule *r)
{
    json_t       *d = json_array_get(json_object_get(x->suit, "defendants"), defendant_index);
    const json_t *card = NULL;
    const char   *value = "", *last;
    for (size_t i = 0; card == NULL && i < FROM_MAX && r->from[i].name != NULL; i++) {
        card = find_newest_values_of_party(x->collected, r->from[i].about,
                                           json_text_at_nested_path(d, r->number_field),
                                           r->from[i].name);
        if (card != NULL) value = collected_item_get_value(card, r->from[i].name);
    }
    if (card == NULL) return GZ_OK;
    TRY(add_value_and_source_to_list(x, defendant_index, r->member, r->label, value, card));
    json_t *owner = json_parent_object_of_path(d, r->member, true, &last);
    if (owner == NULL) return GZ_MEMORY;
    if (json_text_at_nested_path(owner, last)[0] != 0 && !r->overrides_existing) return GZ_OK;
    /* The complaint must not put this number down to the contract's clause on service. */
    if (strcmp(r->member, "phone") == 0) TRY(json_put(d, "is_contact_corrected", json_true()));
    return json_put(owner, last, json_string(value));
}

/* Fills in a guarantor's type of guarantee (joint or general) and guarantee period, as a robot read
 * them from the loan contract. A period that the robot could not read is left out for staff to
 * enter; null would mean that none was agreed. Staff also enter all terms of a separate guarantee
 * contract, because it has its own title, date and perhaps a limit. */
static enum gz_err fill_guarantee_from_collected_data(const struct suit_fill_context *x,
                                                      size_t defendant_index)
{
    json_t       *d = json_array_get(json_object_get(x->suit, "defendants"), defendant_index);
    const json_t *contract = json_object_get(x->suit, "contract");
    const char   *number = json_text_at_nested_path(d, "id_number");
    if (number[0] == 0) number = json_text_at_nested_path(d, "credit_code");
    const json_t *card =
        find_newest_values_of_party(x->collected, CARD_GUARANTEE, number, "保证责任");
    if (card == NULL || strcmp(json_text_at_nested_path(d, "role"), "guarantor") != 0) return GZ_OK;
    const char *months = collected_item_get_value(card, "保证月数");
    TRY(add_value_and_source_to_list(x, defendant_index, "guarantee/mode", "保证方式",
                                     collected_item_get_value(card, "保证责任"), card));
    TRY(add_value_and_source_to_list(x, defendant_index, "guarantee/months", "保证期间（月）",
                                     months, card));
    if (json_object_get(d, "guarantee") != NULL ||
        collected_item_get_value(card, "保证合同")[0] != 0)
        return GZ_OK;
    json_t *guarantee = json_pack(
        "{s:s, s:O?, s:O?}", "mode", collected_item_get_value(card, "保证责任"), "title",
        json_object_get(contract, "title"), "signed_on", json_object_get(contract, "signed_on"));
    if (months[0] != 0)
        json_object_set_new(guarantee, "months", json_integer(strtol(months, NULL, 10)));
    return json_put(d, "guarantee", guarantee);
}

/* Adds the loan's type of security, as the bank's ledger shows it, to the list of collected values.
 * This needs its own step because the value may be "unsecured", which fills no field of the
 * suit. */
static enum gz_err add_ledger_security_type_to_list(const struct suit_fill_context *x)
{
    const json_t *loan =
        collected_first_item_of_type(json_object_get(x->collected, "cards"), CARD_LOAN);
    const char *kind = loan == NULL ? "" : collected_item_get_value(loan, "担保种类");
    if (x->listed_values == NULL || *kind == 0) return GZ_OK;
    json_t *fact =
        json_pack("{s:s, s:s, s:s, s:s, s:o}", "at", SECURITIES, "who", "", "label", "担保方式",
                  "value", kind, "source", origin_of_robot_or_scan_values_json(loan));
    return json_append(x->listed_values, fact);
}

enum gz_err fill_suit_from_robot_data(const json_t *collected, json_t *suit, json_t *listed_values)
{
    const json_t                  *defendants = json_object_get(suit, "defendants");
    const struct suit_fill_context x = {collected, suit, listed_values};
    for (size_t i = 0; collected != NULL && i < json_array_size(defendants); i++) {
        const char *kind = json_text_at_nested_path(json_array_get(defendants, i), "kind");
        for (size_t k = 0; k < COUNT_OF(rules); k++)
            if (strcmp(rules[k].party_kind, kind) == 0) TRY(fill_defendant_field(&x, i, &rules[k]));
        TRY(fill_guarantee_from_collected_data(&x, i));
    }
    return collected == NULL ? GZ_OK : add_ledger_security_type_to_list(&x);
}

/* --- finding which of the suit's values came from robots or scans ----------------------------- */

/* Returns true if the suit has mortgages and pledges exactly when the ledger's text, such as
 * "保证、抵押", names them. */
static bool suit_collateral_matches_ledger(const json_t *suit, const char *value)
{
    static const char *const kinds[] = {"抵押", "质押"};
    const json_t            *collateral = json_object_get(suit, "collateral");
    for (size_t k = 0; k < COUNT_OF(kinds); k++) {
        bool is_listed = false;
        JSON_EACH(asset, collateral)
            is_listed |= strcmp(json_text_at_nested_path(asset, "kind"), kinds[k]) == 0;
        if (is_listed != (strstr(value, kinds[k]) != NULL)) return false;
    }
    return true;
}

/* Whether the suit has this value at the JSON pointer, such as "/defendants/0/head/post". */
static bool suit_has_value_at_pointer(const json_t *suit, const char *json_pointer,
                                      const char *value)
{
    static const char prefix[] = "/defendants/";
    const char       *last;
    char             *end;
    if (strcmp(json_pointer, SECURITIES) == 0) return suit_collateral_matches_ledger(suit, value);
    if (strncmp(json_pointer, prefix, sizeof prefix - 1) != 0) return false;
    const size_t defendant_index = strtoul(json_pointer + sizeof prefix - 1, &end, 10);
    if (*end != '/') return false;
    json_t       *d = json_array_get(json_object_get(suit, "defendants"), defendant_index);
    const json_t *owner = json_parent_object_of_path(d, end + 1, false, &last);
    const json_t *suit_value = json_object_get(owner, last);
    if (json_is_integer(suit_value))
        return json_integer_value(suit_value) == strtol(value, NULL, 10);
    return json_is_string(suit_value) && strcmp(json_string_value(suit_value), value) == 0;
}

enum gz_err list_robot_and_scan_values_for_suit(const json_t *collected, const json_t *suit,
                                                json_t *listed_values)
{
    DEFER(json_unref) json_t *copy = json_deep_copy(suit);
    TRY(fill_suit_from_robot_data(collected, copy, listed_values));
    JSON_EACH(fact, listed_values) {
        const char *at = json_string_value(json_object_get(fact, "at"));
        const char *value = json_string_value(json_object_get(fact, "value"));
        json_object_set_new(fact, "is_used",
                            json_boolean(suit_has_value_at_pointer(suit, at, value)));
    }
    return GZ_OK;
}

enum gz_err add_provenance_of_robot_and_scan_values(const json_t *collected, const json_t *suit,
                                                    json_t *sources)
{
    DEFER(json_unref) json_t *facts = json_array();
    TRY(list_robot_and_scan_values_for_suit(collected, suit, facts));
    JSON_EACH(item, facts) {
        const json_t *fact = item, *source = json_object_get(fact, "source");
        const char   *at = json_string_value(json_object_get(fact, "at"));
        const json_t *before = json_object_get(json_object_get(sources, at), "value");
        /* The evidence number of the scan that the value came from; NULL if a robot read it from a
         * web page. */
        json_t       *scan = json_object_get(source, "record");
        if (!json_member_bool(fact, "is_used") ||
            json_equal(before, json_object_get(fact, "value")))
            continue;
        json_t *row = JSON_OBJECT_OF(
            PUT("label", json_member_as_const(fact, "label")),
            PUT("value", json_member_as_const(fact, "value")),
            PUT("record", scan == NULL ? "起诉信息采集" : "图像识别"),
            PUT("system", json_member_as_const(source, "system")),
            PUT("at", json_member_as_const(source, "at")),
            PUT_OR_NULL("id",
                        json_incref(scan == NULL ? json_object_get(collected, "record") : scan)),
            PUT("page", json_member_as_const(source, "page")),
            PUT("picture", json_member_as_const(source, "picture")));
        TRY(json_put(sources, at, row));
    }
    return GZ_OK;
}
