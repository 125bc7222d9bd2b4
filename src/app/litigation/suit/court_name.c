#include "app/litigation/suit/court_name.h"

#include <stdio.h>

#include "host/json_ref.h"

void court_name_of(const struct court_feed *f, struct bytes code, char name[COURT_NAME_MAX + 1])
{
    DEFER(json_unref)
    json_t *rules =
        f->policy.n == 0 ? NULL : json_loadb((const char *)f->policy.p, f->policy.n, 0, NULL);
    const json_t *courts = json_object_get(rules, "courts");
    (void)snprintf(name, COURT_NAME_MAX + 1, "%.*s", (int)code.n, (const char *)code.p);
    for (size_t i = 0; i < json_array_size(courts); i++) {
        const json_t *court = json_array_get(courts, i);
        const char   *found = json_string_value(json_object_get(court, "name"));
        const char   *its = json_string_value(json_object_get(court, "code"));
        if (found != NULL && its != NULL && bytes_eq(bytes_str(its), code))
            (void)snprintf(name, COURT_NAME_MAX + 1, "%s", found);
    }
}
