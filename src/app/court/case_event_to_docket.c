#include "app/court/case_event_to_docket.h"

#include <string.h>

#include "base/date.h"
#include "base/text.h"
#include "host/json_type_conversions.h"
#include "litigation/case/service.h"
#include "litigation/lenient_text_compare.h"
#include "litigation/suit_field_schema.h"

enum { DAYS_MAX = 1200, ASSET_NUMBER_MAX = 9999 };

static bool participant_field_matches_name(const json_t *participant, const char *member,
                                           const char *name)
{
    const struct bytes own = json_member_bytes(participant, member);
    return own.n > 0 && texts_compare_leniently(own, bytes_str(name)) == TEXTS_SAME;
}

/* Returns the 1-based position of the party whose name or identity number is `name`, or NULL unless
 * exactly one matches. Agents, and roles that the case system does not know, are not searched. */
static json_t *party_position_by_name(const json_t *mapping, const char *name,
                                      const json_t *participants)
{
    const json_t *roles = json_object_get(mapping, "roles"), *p;
    size_t        i, place = 0;
    json_array_foreach(participants, i, p) {
        const char *role = json_member_str(p, "role");
        if (json_object_get(roles, role) == NULL || strcmp(role, "agent") == 0) continue;
        if (!participant_field_matches_name(p, "name", name) &&
            !participant_field_matches_name(p, "filed_name", name) &&
            !participant_field_matches_name(p, "id_number", name))
            continue;
        if (place != 0) return NULL;
        place = i + 1;
    }
    return place == 0 ? NULL : json_integer((json_int_t)place);
}

/* Reads a JSON integer or a numeric string. Some case systems send every number as a string. */
static bool parse_integer_or_digit_string(const json_t *value, uint64_t max, uint64_t *out)
{
    if (json_is_string(value))
        return text_to_u64(bytes_str(json_string_value(value)), max, out) == GZ_OK;
    *out = (uint64_t)json_integer_value(value);
    return json_is_integer(value) && *out <= max;
}

/* Translates the result that a case system event reports into the docket's term. Returns NULL if
 * that result is not valid for the event's docket code, such as "judgment" where a type of
 * procedure is expected. */
static json_t *translate_event_result_code(const json_t *mapping, const json_t *rule,
                                           const char *result_code)
{
    static const char *const results[][2] = {{"accepted", "ordinary simple small"},
                                             {"decision", "judgment ruling mediation"},
                                             {"enforcement_ended", "paid none withdrawn"},
                                             {"preserved", "deposit movable other"}};
    const char *result = json_member_str(json_object_get(mapping, "results"), result_code);
    for (size_t i = 0; i < COUNT_OF(results); i++)
        if (strcmp(results[i][0], json_member_str(rule, "code")) == 0 &&
            !spaced_list_contains_word(bytes_str(results[i][1]), bytes_str(result)))
            return NULL;
    return result[0] == 0 ? NULL : json_string(result);
}

/* Converts the value of one field of a case system event for a docket entry. Returns NULL if the
 * value is unusable. */
static json_t *convert_event_field_for_docket(const json_t *mapping, const json_t *rule,
                                              const char *member, const json_t *value,
                                              const json_t *participants)
{
    const char *text = json_string_value(value);
    struct date day;
    uint64_t    n = 0;
    if (strcmp(member, "days") == 0)
        return parse_integer_or_digit_string(value, DAYS_MAX, &n) ? json_integer((json_int_t)n)
                                                                  : NULL;
    if (strcmp(member, "thing") == 0)
        return parse_integer_or_digit_string(value, ASSET_NUMBER_MAX, &n) && n > 0
                   ? json_sprintf("%u", (unsigned)n)
                   : NULL;
    if (text == NULL) return NULL;
    if (strcmp(member, "party") == 0) return party_position_by_name(mapping, text, participants);
    if (strcmp(member, "result") == 0) return translate_event_result_code(mapping, rule, text);
    if (strcmp(member, "until") == 0 || strcmp(member, "published_on") == 0)
        return date_decode(bytes_str(text), &day) == GZ_OK ? json_string(text) : NULL;
    const size_t max = strcmp(member, "judge") == 0  ? CASE_JUDGE_MAX
                       : strcmp(member, "room") == 0 ? CASE_ROOM_MAX
                                                     : 0;
    return strlen(text) <= max ? json_string(text) : NULL;
}

enum gz_err case_event_field_mark_unusable(json_t *fields, const char *field_name)
{
    if (json_object_get(fields, "set_aside") == NULL)
        (void)json_object_set_new(fields, "set_aside", json_array());
    json_t *list = json_object_get(fields, "set_aside");
    return json_append(list, json_string(field_name));
}

static bool is_missing_or_empty(const json_t *value)
{
    return value == NULL || json_is_null(value) ||
           (json_is_string(value) && json_string_length(value) == 0);
}

json_t *case_event_to_docket_fields(const json_t *mapping, const json_t *rule,
                                    const json_t *details, const json_t *participants)
{
    json_t     *members = json_object(), *detail_name;
    const char *member;
    json_object_foreach(json_object_get(rule, "members"), member, detail_name) {
        if (!json_is_string(detail_name)) continue;
        const json_t *detail = json_object_get(details, json_string_value(detail_name));
        if (is_missing_or_empty(detail)) continue;
        /* Courts have many words for a method of service, and only publication changes a day. */
        if (strcmp(member, "way") == 0) {
            const enum service_method method =
                service_method_from_text(json_member_str(details, json_string_value(detail_name)));
            json_member_set(members, member, bytes_str(service_method_name(method)));
            continue;
        }
        json_t *value = convert_event_field_for_docket(mapping, rule, member, detail, participants);
        if (value != NULL ? json_object_set_new(members, member, value) == 0
                          : case_event_field_mark_unusable(members, member) == GZ_OK)
            continue;
        json_decref(members);
        return NULL;
    }
    return members;
}
