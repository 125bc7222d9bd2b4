#include "app/litigation/board/guarantor_marks.h"

#include <string.h>

#include "host/json_member.h"

static void mark_guarantor(json_t *party, const json_t *events)
{
    const json_t *demand = NULL;
    for (size_t i = 0; i < json_array_size(events); i++) {
        const json_t *e = json_array_get(events, i);
        const char   *name = json_member_str(e, "event");
        if (!json_equal(json_object_get(e, "party"), json_object_get(party, "key"))) continue;
        if (strcmp(name, "demand") == 0 &&
            strcmp(json_member_str(e, "on"), json_member_str(demand, "on")) >= 0)
            demand = e;
    }
    if (json_is_false(json_object_get(demand, "sure")))
        json_object_set(party, "unproved_on", json_object_get(demand, "on"));
}

void life_mark_guarantors(json_t *life)
{
    const json_t *parties = json_object_get(life, "parties");
    for (size_t i = 0; i < json_array_size(parties); i++)
        if (json_is_true(json_object_get(json_array_get(parties, i), "is_guarantor")))
            mark_guarantor(json_array_get(parties, i), json_object_get(life, "events"));
}
