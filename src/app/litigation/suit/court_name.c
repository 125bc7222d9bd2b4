#include "app/litigation/suit/court_name.h"

#include <stdio.h>

#include "host/json_member.h"
#include "host/json_ref.h"

static json_t *load_rules(const struct court_feed *f)
{
    return f->policy.n == 0 ? NULL : json_loadb((const char *)f->policy.p, f->policy.n, 0, NULL);
}

void court_name_of(const struct court_feed *f, struct bytes code, char name[COURT_NAME_MAX + 1])
{
    DEFER(json_unref) json_t *rules = load_rules(f);
    const json_t             *courts = json_object_get(rules, "courts");
    (void)snprintf(name, COURT_NAME_MAX + 1, "%.*s", (int)code.n, (const char *)code.p);
    for (size_t i = 0; i < json_array_size(courts); i++) {
        const json_t *court = json_array_get(courts, i);
        const char   *found = json_string_value(json_object_get(court, "name"));
        const char   *its = json_string_value(json_object_get(court, "code"));
        if (found != NULL && its != NULL && bytes_eq(bytes_str(its), code))
            (void)snprintf(name, COURT_NAME_MAX + 1, "%s", found);
    }
}

void court_name_above(const struct court_feed *f, struct bytes name, char above[COURT_NAME_MAX + 1])
{
    DEFER(json_unref) json_t *rules = load_rules(f);
    const json_t             *courts = json_object_get(rules, "courts"), *court, *found = NULL;
    struct bytes              code = {0};
    size_t                    i;
    json_array_foreach(courts, i, court)
        if (bytes_eq(json_member_bytes(court, "name"), name))
            code = json_member_bytes(court, "code");
    const bool is_basic = code.n > strlen("鲁99"); /* never straight to the high court */
    json_array_foreach(courts, i, court) {
        const struct bytes its = json_member_bytes(court, "code");
        if (its.n < code.n && bytes_starts(code, its) &&
            its.n > json_member_bytes(found, "code").n &&
            (!is_basic || json_member_is(court, "tier", "intermediate")))
            found = court;
    }
    (void)snprintf(above, COURT_NAME_MAX + 1, "%s", json_member_str(found, "name"));
}
