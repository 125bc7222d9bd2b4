#include "app/case_participant_roster.h"

#include "host/json_type_conversions.h"
#include "litigation/namesake_party_labels.h"

static bool has_same_string_member(const json_t *a, const json_t *b, const char *member)
{
    return json_member_is(a, member, json_member_str(b, member));
}

static size_t find_roster_position(const json_t *roster, const json_t *participant,
                                   const char *member)
{
    for (size_t i = 0; i < json_array_size(roster); i++) {
        const json_t *known = json_array_get(roster, i);
        if (has_same_string_member(known, participant, "role") &&
            has_same_string_member(known, participant, member))
            return i + 1;
    }
    return 0;
}

size_t case_participant_position(const json_t *roster, const json_t *participant)
{
    return find_roster_position(roster, participant, "id_number");
}

json_t *case_participant_display_name(const json_t *roster, const json_t *participant)
{
    const char                 *name = json_member_str(participant, "name");
    struct namesake_label_input own = {bytes_str(name), json_member_bytes(participant, "id_number"),
                                       0};
    JSON_EACH(other, roster)
        if (has_same_string_member(other, participant, "role"))
            lengthen_id_suffix_to_distinguish_namesake(&own, json_member_bytes(other, "name"),
                                                       json_member_bytes(other, "id_number"));
    return json_sprintf("%s%s", name, party_namesake_suffix_of(&own).text);
}

/* Returns the 1-based roster position of a participant named in an amendment, or 0 if the
 * participant is new. A known name with a new identity number counts as the same person, unless the
 * amendment also lists the old number. */
static size_t find_position_of_amended_participant(const json_t *roster, const json_t *amended,
                                                   const json_t *participant)
{
    const size_t by_number = case_participant_position(roster, participant),
                 by_name = find_roster_position(roster, participant, "name");
    if (by_number != 0 || by_name == 0) return by_number;
    return case_participant_position(amended, json_array_get(roster, by_name - 1)) == 0 ? by_name
                                                                                        : 0;
}

json_t *case_participants_apply_amendment(const json_t *roster, const json_t *amended)
{
    json_t *list = json_deep_copy(roster);
    JSON_EACH(one, amended) {
        const size_t place = find_position_of_amended_participant(list, amended, one);
        json_t      *copy = json_deep_copy(one);
        if ((place == 0 ? json_array_append_new(list, copy)
                        : json_array_set_new(list, place - 1, copy)) == 0)
            continue;
        json_decref(list);
        return NULL;
    }
    return list;
}
