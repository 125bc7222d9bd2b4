#include "app/verify/known_kinds.h"

#include <pthread.h>

#include "base/beijing.h"
#include "intake/built_in.h"
#include "intake/item_value.h"
#include "intake/kind_file.h"
#include "litigation/fixing.h"

enum { KINDS_MAX = 64 };

/* Read once, at the first question; they live as long as the process. */
static struct {
    bool             has_common;
    size_t           n;
    struct kind_file common, files[KINDS_MAX];
} known;

static void read_common(const struct embedded_file *file)
{
    DEFER(buf_fini) struct buf why = {0};
    if (!kind_file_is_common(file->name)) return;
    known.has_common = kind_common_decode(file->content, file->name, &known.common, &why) == GZ_OK;
}

static void read_kind(const struct embedded_file *file)
{
    DEFER(buf_fini) struct buf why = {0};
    struct kind_file          *into = &known.files[known.n];
    const struct kind_file    *common = known.has_common ? &known.common : NULL;
    if (!bytes_starts(bytes_str(file->name), BYTES_LIT("kinds/")) ||
        kind_file_is_common(file->name))
        return;
    const enum gz_err e = kind_file_decode(file->content, file->name, common, into, &why);
    if (e == GZ_OK && into->usable) known.n++;
    else kind_file_fini(into);
}

static void read_kinds(void)
{
    for (size_t i = 0; i < built_in_n; i++) read_common(&built_in[i]);
    for (size_t i = 0; i < built_in_n && known.n < KINDS_MAX; i++) read_kind(&built_in[i]);
}

static const struct kind *find(struct bytes kind)
{
    static pthread_once_t once = PTHREAD_ONCE_INIT;
    (void)pthread_once(&once, read_kinds);
    for (size_t i = 0; i < known.n; i++)
        if (bytes_eq(known.files[i].kind.name, kind)) return &known.files[i].kind;
    return NULL;
}

struct bytes kind_label(struct bytes kind)
{
    const struct kind *k = find(kind);
    return k == NULL ? (struct bytes){NULL, 0} : k->label;
}

struct bytes field_label(struct bytes kind, struct bytes field)
{
    const struct kind *k = find(kind);
    if (k == NULL) return (struct bytes){NULL, 0};
    const size_t i = kind_find(k, field);
    return i == k->fields_n ? (struct bytes){NULL, 0} : k->fields[i].label;
}

struct bytes field_name(struct bytes kind, struct bytes called)
{
    const struct kind *k = find(kind);
    for (size_t i = 0; k != NULL && i < k->fields_n; i++)
        if (bytes_eq(k->fields[i].label, called)) return k->fields[i].name;
    return called;
}

bool report_occurred_on(const struct verify_report *r, struct date *out)
{
    for (size_t i = 0; i < r->disclosures_n && !r->has_occurred_at; i++) {
        struct bytes text;
        if (bytes_eq(r->disclosures[i].name, BYTES_LIT("occurred_on")))
            return json_body(r->disclosures[i].value, &text) == GZ_OK &&
                   date_decode(text, out) == GZ_OK;
    }
    return false;
}

/* A closing balance counts from the end of its day, whatever time it states. */
static bool occurred_before(const struct verify_report *r, struct time limit)
{
    if (time_cmp(r->occurred_at, limit) >= 0) return false;
    return !fixing_kind_is_closing_balance(r->entry.kind) ||
           time_cmp(fixing_latest_time(date_in_beijing(r->occurred_at)), limit) < 0;
}

enum lateness report_lateness(const struct verify_report *r, uint64_t *late_after_s)
{
    if (!r->has_entry || r->proven_time == 0 || r->quorum_time > INT64_MAX / 1000)
        return LATENESS_UNKNOWN;
    const struct kind *k = find(r->entry.kind);
    if (k == NULL) return LATENESS_UNKNOWN;
    const struct time limit =
        time_add_s((struct time){(int64_t)r->quorum_time, 0}, -(int64_t)k->late_after_s);
    struct date day;
    const bool  is_late =
        time_cmp(r->entry.recorded_at, limit) < 0 ||
        (r->has_occurred_at && occurred_before(r, limit)) ||
        (report_occurred_on(r, &day) && time_cmp(fixing_latest_time(day), limit) < 0);
    *late_after_s = k->late_after_s;
    return is_late ? LATENESS_LATE : LATENESS_IN_TIME;
}
