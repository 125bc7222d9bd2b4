#include "app/litigation/deadline/repeated_entry.h"

#include "app/litigation/history/course/entry_parser.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"

/* Whether `stored` has each member of `sent`, which is a parsed entry without its source. */
static bool has_all_values(const json_t *stored, json_t *sent)
{
    DEFER(json_unref) json_t *merged = json_deep_copy(stored);
    return json_object_update(merged, sent) == 0 && json_equal(merged, stored);
}

enum gz_err repeated_entry_find(const struct deadline_action_request *x,
                                const struct manual_entry           **out)
{
    DEFER(wiped_buf_fini) struct buf ignored = {0};
    DEFER(json_unref) json_t        *sent = NULL;
    *out = NULL;
    if (json_object_get(x->input, "replaces") != NULL) return GZ_OK;
    const enum gz_err parsed = manual_entry_parse(x->deadlines->history, x->input, &sent, &ignored);
    if (parsed != GZ_OK) return parsed == GZ_MALFORMED ? GZ_OK : parsed;
    (void)json_object_del(sent, "reason");
    POOL_EACH(e, x->deadlines->manual_entries)
        if (e->state == ENTERED_IN_FORCE && e->on.year != 0 &&
            has_all_values(e->field_values, sent))
            *out = e;
    if (*out == NULL || x->scan.n == 0 || (*out)->scan_record[0] != 0) return GZ_OK;
    return refuse(x->why, GZ_CONFLICT,
                  "该记录已存在，但没有证明材料：需补传的，请在案件页更正该条");
}
