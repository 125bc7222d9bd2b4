#include "host/alarm_json.h"

#include <stdio.h>
#include <stdlib.h>

#include "base/text.h"
#include "host/json_type_conversions.h"

json_t *alarm_encode(const struct alarm *a)
{
    const struct alarm_row *row = alarm_row_of(a->code);

    json_t *j = json_pack(
        "{ss ss ss sI ss ss ss ss ss}", "code", row->code, "level", alarm_level_name(a->level),
        "subject", a->subject, "since_ms", (json_int_t)time_to_ms(a->since), "cause",
        alarm_level_name(a->cause), "who", alarm_responsible_role_name(row->actor), "ends",
        alarm_end_condition_name(row->ending), "sentence", row->sentence, "remedy", row->remedy);
    if (a->noted_at.s != 0) {
        json_object_set_new(j, "noted_at_ms", json_integer(time_to_ms(a->noted_at)));
        json_object_set_new(j, "noted_by", json_string(a->noted_by));
    }
    if (a->is_relayed) json_object_set_new(j, "relayed", json_true());
    if (a->has_evidence) json_object_set_new(j, "has_evidence", json_true());
    return j;
}

json_t *alarm_encode_standing(void)
{
    DEFER(alarm_list_fini) struct alarm_list list = {0};
    if (alarm_list_init(&list) != GZ_OK) return NULL;
    json_t *all = json_array();
    for (size_t i = 0; i < list.n; i++) {
        if (json_array_append_new(all, alarm_encode(&list.alarms[i])) == 0) continue;
        json_decref(all);
        return NULL;
    }
    return all;
}

static struct time decode_time_field(const json_t *object, const char *name)
{
    const json_int_t ms = json_member_int(object, name);
    return ms <= 0 ? (struct time){0} : (struct time){ms / 1000, (int32_t)(ms % 1000) * 1000000};
}

static void copy_string_field(const json_t *object, const char *name, char *out, size_t size)
{
    (void)snprintf(out, size, "%s", json_member_str(object, name));
    out[text_utf8_front(bytes_str(out))] = 0;
}

enum gz_err alarm_decode(const json_t *object, struct alarm *out)
{
    struct alarm a = {.since = decode_time_field(object, "since_ms"),
                      .noted_at = decode_time_field(object, "noted_at_ms"),
                      .is_relayed = json_member_bool(object, "relayed"),
                      .has_evidence = json_member_bool(object, "has_evidence")};
    TRY(alarm_code_decode(json_member_bytes(object, "code"), &a.code));
    TRY(alarm_level_decode(json_member_bytes(object, "level"), &a.level));
    TRY(alarm_level_decode(json_member_bytes(object, "cause"), &a.cause));
    if (a.level == ALARM_NONE || a.cause > a.level) return GZ_MISSING;
    copy_string_field(object, "subject", a.subject, sizeof a.subject);
    copy_string_field(object, "noted_by", a.noted_by, sizeof a.noted_by);
    *out = a;
    return GZ_OK;
}

enum gz_err alarm_list_decode(const json_t *array, struct alarm_list *out)
{
    struct alarm_list list = {.alarms = calloc(json_array_size(array) + 1, sizeof *list.alarms)};
    if (list.alarms == NULL) return GZ_MEMORY;
    JSON_EACH(item, array) list.n += alarm_decode(item, &list.alarms[list.n]) == GZ_OK;
    *out = list;
    return GZ_OK;
}
