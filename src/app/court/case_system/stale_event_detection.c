#include "app/court/case_system/stale_event_detection.h"

#include <stdlib.h>

#include "app/court/case_system/case_system_protocol.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "store/court/seen_case_event.h"

enum { DAY_S = 24 * 3600 };

/* Hashes the event's content without its sequence number. The hash is keyed, because the content
 * may include a name. */
static enum gz_err hash_event_content(const struct case_system_config *s, const json_t *event,
                                      struct hash *out)
{
    DEFER(json_unref) json_t *content =
        json_pack("[O?, O?, O?]", case_system_get_field_by_platform_name(s, event, "sort"),
                  case_system_get_field_by_platform_name(s, event, "at"),
                  case_system_get_field_by_platform_name(s, event, "says"));
    char *text = content == NULL ? NULL : json_dumps(content, JSON_COMPACT | JSON_SORT_KEYS);
    if (text == NULL) return GZ_MEMORY;
    DEFER(hmac_fini) struct hmac m;
    hmac_init_suite(&m, SUITE_INTL, buf_bytes(&s->signing_secret));
    *out = hmac_of(&m, bytes_str(text));
    explicit_bzero(text, strlen(text));
    free(text);
    return GZ_OK;
}

enum gz_err event_classify_as_new_duplicate_or_stale(const struct case_system_config *s,
                                                     struct db *db, int64_t filing_id,
                                                     const json_t *event, const char *docket_code,
                                                     enum event_freshness *out)
{
    struct seen_case_event seen = {.filed_id = filing_id};
    char                   text[TIME_TEXT_SIZE];
    struct time            set = {0};
    bool                   is_new = false, is_outdated = false;
    if (strcmp(docket_code, "hearing") == 0 &&
        case_system_time_to_rfc3339(case_system_get_field_by_platform_name(s, event, "at"), text) !=
            NULL)
        TRY(time_decode(bytes_str(text), &set));
    seen.hearing_scheduled_s = set.s;
    TRY(hash_event_content(s, event, &seen.content_hash));
    TRY(seen_case_event_add(db, &seen, &is_new));
    if (is_new && set.s > 0) {
        /* A hearing event is outdated if another hearing was scheduled more recently. An event time
         * of 00:00 can mean any hour, so it is taken as the end of that day. Event times far in the
         * future are ignored as typos, or all other hearings would look outdated. */
        const int64_t last_s = strstr(text, "T00:00") != NULL ? set.s + DAY_S - 1 : set.s;
        const int64_t soon_s = clock_now().s + DAY_S;
        TRY(was_hearing_scheduled_between(db, filing_id, last_s,
                                          set.s > soon_s ? INT64_MAX : soon_s, &is_outdated));
    }
    *out = !is_new ? EVENT_DUPLICATE : is_outdated ? EVENT_OUTDATED : EVENT_IN_ORDER;
    return GZ_OK;
}
