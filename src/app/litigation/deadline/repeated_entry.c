#include "app/litigation/deadline/repeated_entry.h"

#include "app/litigation/deadline/property_naming.h"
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

static const char *find_equal_entry(const struct deadline_action_request *x, json_t *sent)
{
    const char *record = NULL;
    (void)json_object_del(sent, "reason");
    POOL_EACH(e, x->deadlines->manual_entries)
        if (e->state == ENTERED_IN_FORCE && e->on.year != 0 &&
            has_all_values(e->field_values, sent))
            record = e->record;
    return record;
}

enum gz_err repeated_entry_find(const struct deadline_action_request *x, const char **out)
{
    DEFER(wiped_buf_fini) struct buf ignored = {0};
    DEFER(json_unref) json_t        *sent = NULL;
    struct property_naming           naming = {x->deadlines->history, x->deadlines->today, x->input,
                                               .why = &ignored, .counts_revoked = true};
    *out = NULL;
    if (json_object_get(x->input, "replaces") != NULL) return GZ_OK;
    const enum gz_err parsed = manual_entry_parse(x->deadlines->history, x->input, &sent, &ignored);
    if (parsed != GZ_OK) return parsed == GZ_MALFORMED ? GZ_OK : parsed;
    const enum gz_err named = property_naming_complete(&naming, sent);
    if (named == GZ_MEMORY) return named;
    *out = named == GZ_OK ? find_equal_entry(x, sent) : naming.repeated;
    const struct manual_entry *own =
        *out == NULL ? NULL : loan_deadlines_find_manual_entry(x->deadlines, *out);
    if (own == NULL || own->state != ENTERED_IN_FORCE || x->scan.n == 0 || own->scan_record[0] != 0)
        return GZ_OK;
    return refuse(x->why, GZ_CONFLICT,
                  "该记录已存在，但没有证明材料：需补传的，请在案件页更正该条");
}
