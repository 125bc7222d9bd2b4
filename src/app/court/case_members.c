#include "app/court/case_members.h"

#include <string.h>

#include "base/date.h"

enum { MEMBER_TEXT_MAX = 64 /* bytes, as told_entries.c takes them back */, DAYS_MAX = 1200 };

/* An agent may have the name of a party; the case system knows only the roles that it is sent. */
static json_t *member_party(const json_t *mapping, const json_t *name, const json_t *participants)
{
    const json_t *roles = json_object_get(mapping, "roles"), *p;
    size_t        i, place = 0;
    json_array_foreach(participants, i, p) {
        const char *role = json_string_value(json_object_get(p, "role"));
        if (role == NULL || json_object_get(roles, role) == NULL) continue;
        if (!json_equal(json_object_get(p, "name"), name)) continue;
        if (place != 0) return NULL;
        place = i + 1;
    }
    return place == 0 ? NULL : json_integer((json_int_t)place);
}

static json_t *member_days(const json_t *value)
{
    const json_int_t days = json_integer_value(value);
    return json_is_integer(value) && days >= 0 && days <= DAYS_MAX ? json_integer(days) : NULL;
}

/* NULL: it is of no use. */
static json_t *member_value(const json_t *mapping, const char *member, const json_t *value,
                            const json_t *participants)
{
    const char *text = json_string_value(value);
    struct date day;
    if (strcmp(member, "days") == 0) return member_days(value);
    if (text == NULL || text[0] == 0) return NULL;
    if (strcmp(member, "party") == 0) return member_party(mapping, value, participants);
    if (strcmp(member, "result") == 0)
        return json_copy(json_object_get(json_object_get(mapping, "results"), text));
    if (strcmp(member, "until") == 0)
        return date_decode(bytes_str(text), &day) == GZ_OK ? json_string(text) : NULL;
    const bool is_text = strcmp(member, "judge") == 0 || strcmp(member, "room") == 0;
    return is_text && strlen(text) <= MEMBER_TEXT_MAX ? json_string(text) : NULL;
}

json_t *case_members_of(const json_t *mapping, const json_t *rule, const json_t *says,
                        const json_t *participants)
{
    json_t     *members = json_object(), *theirs;
    const char *member;
    json_object_foreach(json_object_get(rule, "members"), member, theirs) {
        if (!json_is_string(theirs)) continue;
        const json_t *said = json_object_get(says, json_string_value(theirs));
        json_t       *value = member_value(mapping, member, said, participants);
        if (value != NULL) (void)json_object_set_new(members, member, value);
    }
    return members;
}
