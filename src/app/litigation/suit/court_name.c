#include "app/litigation/suit/court_name.h"

#include <stdio.h>

#include "host/json_parse.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static json_t *parse_courts_of_rules(const struct court_sync_state *f)
{
    return json_parse_members(buf_bytes(&f->court_rules), (const char *const[]){"courts", NULL});
}

void court_name_from_code(const struct court_sync_state *f, struct bytes code,
                          char name[COURT_NAME_MAX + 1])
{
    DEFER(json_unref) json_t *rules = parse_courts_of_rules(f);
    const json_t             *courts = json_object_get(rules, "courts");
    (void)snprintf(name, COURT_NAME_MAX + 1, "%.*s", (int)code.n, (const char *)code.p);
    JSON_EACH(court, courts) {
        const char *found = json_string_value(json_object_get(court, "name"));
        const char *its = json_string_value(json_object_get(court, "code"));
        if (found != NULL && its != NULL && bytes_eq(bytes_str(its), code))
            (void)snprintf(name, COURT_NAME_MAX + 1, "%s", found);
    }
}

void court_name_of_appellate_court(const struct court_sync_state *f, struct bytes lower_court_name,
                                   char out[COURT_NAME_MAX + 1])
{
    DEFER(json_unref) json_t *rules = parse_courts_of_rules(f);
    const json_t             *courts = json_object_get(rules, "courts"), *found = NULL;
    struct bytes              code = {0};
    JSON_EACH(court, courts)
        if (bytes_eq(json_member_bytes(court, "name"), lower_court_name))
            code = json_member_bytes(court, "code");
    /* A basic-level court has a longer code than an intermediate court, and its appeals go only to
     * an intermediate court. */
    const bool is_basic = code.n > strlen("鲁99");
    JSON_EACH(court, courts) {
        const struct bytes its = json_member_bytes(court, "code");
        if (its.n < code.n && bytes_starts(code, its) &&
            its.n > json_member_bytes(found, "code").n &&
            (!is_basic || json_member_is(court, "tier", "intermediate")))
            found = court;
    }
    (void)snprintf(out, COURT_NAME_MAX + 1, "%s", json_member_str(found, "name"));
}
