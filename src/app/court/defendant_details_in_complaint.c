#include "app/court/defendant_details_in_complaint.h"

#include <stdio.h>

#include "app/court/filing_json_helpers.h"
#include "app/court/pleaded_facts.h"
#include "app/docket_decoding.h"
#include "app/case_participant_roster.h"
#include "base/chinese_date.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "litigation/json_value_parsers.h"

enum { ELEMENT_NAME_SIZE = 64 };

const json_t *filed_suit_defendant(const struct filed_suit_defendant_view *s)
{
    if (s->defendant_position < 1) return NULL;
    return json_array_get(json_object_get(s->filing_json, "participants"),
                          (size_t)s->defendant_position - 1);
}

json_t *filed_suit_defendant_label(const struct filed_suit_defendant_view *s)
{
    const json_t *own = filed_suit_defendant(s);
    if (own == NULL) return NULL;
    return case_participant_display_name(json_object_get(s->filing_json, "participants"), own);
}

static json_t *filed_elements(const struct filed_suit_defendant_view *s)
{
    return json_object_get(s->filing_json, "elements");
}

const char *filed_suit_element(const struct filed_suit_defendant_view *s, const char *name)
{
    return json_member_str(filed_elements(s), name);
}

/* Counts `name` in a list separated by 、. Only whole names match, because a shop that is named
 * after a person is not that person. */
static size_t count_name_in_list(const char *names, const char *name)
{
    for (size_t found = 0;;) {
        const char  *end = strstr(names, "、");
        const size_t n = end == NULL ? strlen(names) : (size_t)(end - names);
        found += n == strlen(name) && memcmp(names, name, n) == 0;
        if (end == NULL) return found;
        names = end + strlen("、");
    }
}

bool filed_suit_defendant_is_among(const struct filed_suit_defendant_view *s, const char *names)
{
    DEFER(json_unref) json_t *label = filed_suit_defendant_label(s);
    return label != NULL && count_name_in_list(names, json_string_value(label)) > 0;
}

static size_t count_name_in_complaint_field(const struct filed_suit_defendant_view *s,
                                            const char *element, const char *name)
{
    const char *key;
    json_t     *value;
    size_t      found = 0;
    json_object_foreach(filed_elements(s), key, value)
        if (is_field_or_numbered_variant(key, element) && json_is_string(value))
            found += count_name_in_list(json_string_value(value), name);
    return found;
}

static size_t count_earlier_same_name_defendants(const struct filed_suit_defendant_view *s)
{
    const json_t *own = filed_suit_defendant(s);
    size_t        before = 0;
    JSON_EACH(other, json_object_get(s->filing_json, "participants")) {
        if (other == own) break;
        before += case_role_decode(other) == CASE_DEFENDANT &&
                  json_member_is(other, "name", json_member_str(own, "name"));
    }
    return before;
}

/* Returns why the defendant is sued. A complaint lists borrowers before guarantors, so defendants
 * with the same name are distinguished by their position. */
const char *filed_suit_defendant_role(const struct filed_suit_defendant_view *s)
{
    DEFER(json_unref) json_t *label = filed_suit_defendant_label(s);
    const char               *name = json_member_str(filed_suit_defendant(s), "name");
    const size_t              borrowers = count_name_in_complaint_field(s, "borrower", name);
    const size_t              before = count_earlier_same_name_defendants(s);
    if (before < borrowers) return "borrower";
    if (before < borrowers + count_name_in_complaint_field(s, "guarantor", name))
        return "guarantor";
    const char *called = label == NULL ? name : json_string_value(label);
    if (count_name_in_complaint_field(s, "collateral_provider", called) > 0) return "owner";
    /* The complaint lists a name only once even if two borrowers share it, so any match among the
     * borrowers makes this defendant a borrower. */
    return borrowers > 0 ? "borrower" : "other";
}

bool filed_suit_defendant_is_heir(const struct filed_suit_defendant_view *s)
{
    return pleaded_facts_heirship(s) == PLEADED_HEIR;
}

/* Returns the value of the complaint's field `field` that has the same numeric suffix as `key`.
 * For the key "guarantor.2", "guarantee_mode" gives the value of "guarantee_mode.2". */
static const char *complaint_field_with_same_number_suffix(const json_t *elements, const char *key,
                                                           const char *field)
{
    char name[ELEMENT_NAME_SIZE];
    (void)snprintf(name, sizeof name, "%s%s", field, key + strcspn(key, "."));
    return json_member_str(elements, name);
}

const char *filed_suit_guarantee_field(const struct filed_suit_defendant_view *s,
                                       const char                             *element)
{
    json_t      *elements = filed_elements(s), *value;
    const char  *name = json_member_str(filed_suit_defendant(s), "name"), *key;
    const size_t before = count_earlier_same_name_defendants(s);
    size_t       seen = count_name_in_complaint_field(s, "borrower", name);
    if (before < seen) return "";
    json_object_foreach(elements, key, value) {
        if (!is_field_or_numbered_variant(key, "guarantor") || !json_is_string(value)) continue;
        seen += count_name_in_list(json_string_value(value), name);
        if (seen > before) return complaint_field_with_same_number_suffix(elements, key, element);
    }
    return "";
}

/* Returns whether the asset is mortgaged or pledged. No field of the complaint says so, so the
 * claim's text is searched for wording such as 就张三提供抵押的某房屋 (the house that Zhang San has
 * mortgaged). */
static enum security_kind detect_mortgage_or_pledge(const char *claim_text, const char *asset_name)
{
    const size_t lead = strlen("抵押的");
    for (const char *at = claim_text; asset_name[0] != 0 && (at = strstr(at, asset_name)) != NULL;
         at++) {
        if ((size_t)(at - claim_text) < lead) continue;
        if (strncmp(at - lead, "抵押的", lead) == 0) return SECURITY_MORTGAGE;
        if (strncmp(at - lead, "质押的", lead) == 0) return SECURITY_PLEDGE;
    }
    return SECURITY_UNSPECIFIED;
}

static struct filed_collateral_item decode_collateral_item(
    const struct filed_suit_defendant_view *s, const char *key)
{
    const json_t                *elements = filed_elements(s);
    struct money                 limit = {0};
    struct filed_collateral_item out = {
        .asset = complaint_field_with_same_number_suffix(elements, key, "collateral"),
        .provider = complaint_field_with_same_number_suffix(elements, key, "collateral_provider"),
        .registration =
            complaint_field_with_same_number_suffix(elements, key, "collateral_registration")};
    out.kind = detect_mortgage_or_pledge(filed_suit_element(s, "security_claim"), out.asset);
    out.is_from_defendant = filed_suit_defendant_is_among(s, out.provider);
    (void)input_date_decode(bytes_str(complaint_field_with_same_number_suffix(
                                elements, key, "collateral_contract_date")),
                            &out.signed_on);
    (void)input_money_decode(
        bytes_str(complaint_field_with_same_number_suffix(elements, key, "collateral_limit")),
        &limit);
    out.secured_limit_fen = money_fen(limit);
    return out;
}

/* Returns whether the complaint's field `key` introduces an item of collateral: it names either the
 * asset or, if no asset is named, the person who provided it. */
static bool complaint_field_introduces_collateral(const json_t *elements, const char *key)
{
    const char *value = json_member_str(elements, key);
    if (value[0] == 0 || strcmp(value, "无") == 0) return false;
    return is_field_or_numbered_variant(key, "collateral") ||
           (is_field_or_numbered_variant(key, "collateral_provider") &&
            complaint_field_with_same_number_suffix(elements, key, "collateral")[0] == 0);
}

bool filed_suit_collateral_item_at(const struct filed_suit_defendant_view *s, size_t index,
                                   struct filed_collateral_item *out)
{
    json_t     *elements = filed_elements(s), *value;
    const char *key;
    json_object_foreach(elements, key, value) {
        if (!complaint_field_introduces_collateral(elements, key) || index-- > 0) continue;
        *out = decode_collateral_item(s, key);
        return true;
    }
    return false;
}

struct defendant_collateral_summary filed_suit_defendant_collateral(
    const struct filed_suit_defendant_view *s)
{
    struct defendant_collateral_summary out = {0};
    struct filed_collateral_item        one;
    bool                                is_unlimited = false;
    for (size_t i = 0; filed_suit_collateral_item_at(s, i, &one); i++) {
        if (!one.is_from_defendant) continue;
        is_unlimited |= one.secured_limit_fen == 0;
        out.assets_n++;
        out.secured_limit_fen += one.secured_limit_fen;
    }
    if (is_unlimited) out.secured_limit_fen = 0;
    return out;
}

json_t *filed_suit_acceleration_notice_day_json(const struct filed_suit_defendant_view *s)
{
    const struct date day = pleaded_facts_notice_day(filed_elements(s));
    return json_string(day.year == 0 ? "" : date_in_chinese(day).text);
}

json_t *filed_suit_defendant_contact_json(const struct filed_suit_defendant_view *s)
{
    const json_t *defendant = filed_suit_defendant(s);
    return json_pack("{s:s, s:s, s:s}", "address", json_member_str(defendant, "address"), "phone",
                     json_member_str(defendant, "phone"), "employer",
                     json_member_str(json_object_get(defendant, "elements"), "employer"));
}

/* Whether the contract clause from `text` to `end` lists an address for `name`. The clause has the
 * format "：name，address；name，address". */
static bool clause_has_address_for_name(const char *text, const char *end, const char *name)
{
    const size_t mark = strlen("：");
    for (const char *at = text + mark; at < end; at++)
        if (strncmp(at, name, strlen(name)) == 0 && strncmp(at + strlen(name), "，", mark) == 0 &&
            (memcmp(at - mark, "：", mark) == 0 || memcmp(at - mark, "；", mark) == 0))
            return true;
    return false;
}

/* Finds the defendant's contractual address for service by searching the lines of the complaint's
 * free-text field `other_facts`. That field has one line for each kind of defendant, numbered as in
 * "1. " if there are several. */
struct bytes filed_suit_service_address_clause(const struct filed_suit_defendant_view *s)
{
    const char *name = json_member_str(filed_suit_defendant(s), "name");
    const char *line = filed_suit_element(s, "other_facts");
    while (*line != 0) {
        line += strspn(line, "0123456789. \n");
        const char *end = line + strcspn(line, "\n"), *list = strstr(line, "送达地址：");
        if (list != NULL && clause_has_address_for_name(list, end, name))
            return (struct bytes){(const uint8_t *)line, (size_t)(end - line)};
        line = end;
    }
    return (struct bytes){0};
}
