#include "app/court/case_system/case_request_builder.h"

#include "app/court/case_system/case_system_protocol.h"
#include "app/court/filing_json_helpers.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "litigation/json_value_parsers.h"

static json_t *flatten_party_json(json_t *participant)
{
    json_t *values = json_copy(participant);
    (void)json_object_del(values, "elements");
    (void)json_object_update_missing(values, json_object_get(participant, "elements"));
    return values;
}

json_t *filing_parties_and_fields_json(const struct filing_content *content)
{
    DEFER(json_unref) json_t *parties = json_array();
    POOL_EACH(p, content->parties) {
        json_t *participant = json_array_get(content->participants_json, (size_t)p->position - 1);
        if (!p->is_dropped && json_append(parties, flatten_party_json(participant)) != GZ_OK)
            return NULL;
    }
    return JSON_OBJECT_OF(
        PUT("cause", content->cause), PUT("amount", content->amount),
        PUT("elements", content->elements != NULL ? json_incref(content->elements) : json_object()),
        PUT("parties", json_incref(parties)));
}

/* --- merging complaint fields that have several values ---------------------------------------- */

/* Appends to `out` the value of the field `name` and of its numbered repeats, such as
 * "principal.2". Repeats that `field_map` maps to a field of their own are skipped. */
static enum gz_err collect_repeated_field_values(const json_t *field_map, json_t *values,
                                                 const char *name, json_t *out)
{
    const char *key;
    json_t     *value;
    json_object_foreach(values, key, value)
        if (strcmp(key, name) == 0 ||
            (is_field_or_numbered_variant(key, name) && json_object_get(field_map, key) == NULL))
            TRY(json_append(out, json_incref(value)));
    return GZ_OK;
}

static enum gz_err set_field_to_sum_of_amounts(json_t *out, const char *field,
                                               const json_t *amounts)
{
    struct money sum = {0}, one;
    JSON_EACH(row, amounts)
        if (!input_money_decode(json_string_bytes(row), &one) || money_add(sum, one, &sum) != GZ_OK)
            return GZ_OK;
    return json_put(out, field, json_of_money(sum));
}

/* Merges the values of a repeated complaint field into the case system's single `field`. Amounts
 * are added up, and different texts are joined. Different dates, rates or limits of a security
 * cannot be merged, so the field is then left out. */
static enum gz_err set_merged_field_value(json_t *out, const char *field, const json_t *rule,
                                          const json_t *values)
{
    DEFER(json_unref) json_t        *seen = json_object();
    DEFER(wiped_buf_fini) struct buf joined = {0};
    if (json_array_size(values) == 0) return GZ_OK;
    if (json_array_size(values) > 1 && json_member_is(rule, "type", "money") &&
        !json_member_is(rule, "name", "collateral_limit"))
        return set_field_to_sum_of_amounts(out, field, values);
    JSON_EACH(row, values) {
        const char *text = json_string_value(row);
        if (text == NULL || json_object_get(seen, text) != NULL) continue;
        TRY(json_put(seen, text, json_true()));
        TRY(buf_add_all(&joined, joined.n > 0 ? "；" : "", text));
    }
    if (json_object_size(seen) <= 1)
        return json_put(out, field, json_incref(json_array_get(values, 0)));
    return json_member_is(rule, "type", "text")
               ? json_put(out, field, json_of_bytes(buf_bytes(&joined)))
               : GZ_OK;
}

/* --- building requests to the case system ----------------------------------------------------- */

/* Copies `values` into `out` under the case system's field names. `table` names the part of the
 * mapping that translates them. */
static enum gz_err copy_fields_under_mapped_names(const struct case_system_config *s,
                                                  const char *table, json_t *values, json_t *out)
{
    json_t     *names = json_object_get(s->mapping, table), *remote_name;
    const char *local_name;
    json_object_foreach(names, local_name, remote_name) {
        DEFER(json_unref) json_t *rows = json_array();
        TRY(collect_repeated_field_values(names, values, local_name, rows));
        TRY(set_merged_field_value(out, json_string_value(remote_name),
                                   json_object_get(s->complaint_field_rules, local_name), rows));
    }
    return GZ_OK;
}

static enum gz_err add_translated_party_to_request(const struct case_system_config *s,
                                                   json_t *values, json_t *list)
{
    const char *role = case_system_translate_name(s, "roles", json_member_str(values, "role"));
    const char *type =
        case_system_translate_name(s, "party_types", json_member_str(values, "type"));
    if (role[0] == 0) return GZ_OK;
    json_t *party =
        json_pack("{s:s, s:s}", case_system_translate_name(s, "fields", "role"), role,
                  case_system_translate_name(s, "fields", "name"), json_member_str(values, "name"));
    TRY(json_append(list, party));
    json_member_set(values, "type", bytes_str(type));
    return copy_fields_under_mapped_names(s, "party_fields", values, party);
}

enum gz_err case_request_add_parties_and_fields(const struct case_system_config *s,
                                                const struct filing_content     *content,
                                                json_t                          *request)
{
    DEFER(json_unref) json_t *values = filing_parties_and_fields_json(content);
    const char               *group = case_system_translate_name(s, "fields", "elements");
    if (values == NULL) return GZ_MEMORY;
    json_t *parties = json_array();
    TRY(json_put(request, case_system_translate_name(s, "fields", "parties"), parties));
    JSON_EACH(party, json_object_get(values, "parties"))
        TRY(add_translated_party_to_request(s, party, parties));
    if (group[0] == 0 || content->elements == NULL)
        return copy_fields_under_mapped_names(s, "elements", content->elements, request);
    json_t *elements = json_object();
    TRY(json_put(request, group, elements));
    return copy_fields_under_mapped_names(s, "elements", content->elements, elements);
}

json_t *case_request_build_for_suit(const struct case_system_config *s,
                                    const struct filing_row         *suit,
                                    const struct filing_content     *content)
{
    DEFER(json_unref) json_t *request =
        json_pack("{s:s, s:s, s:s, s:s}", case_system_translate_name(s, "fields", "ref"),
                  suit->receipt_id, case_system_translate_name(s, "fields", "court"), suit->court,
                  case_system_translate_name(s, "fields", "cause"), content->cause,
                  case_system_translate_name(s, "fields", "amount"), content->amount);
    return case_request_add_parties_and_fields(s, content, request) == GZ_OK ? json_incref(request)
                                                                             : NULL;
}
