#include "app/operation/emergency_drills.h"

#include "app/operation/record_operations_report.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/metric_registry.h"
#include "store/operation/metric_queries.h"

enum {
    DRILL_NAME_MAX = 32,
    CLOCKS_APART_S = 300, /* allowed clock skew, as a drill may run on another machine */
};

/* The drills in data/operation/drills, and the rehearsal of ending the service. */
static const char *const shipped_drills[] = {"backup-restored", "court-away", "disk-full",
                                             "key-stolen", "exit"};

static bool is_drill_name(struct bytes name)
{
    return name.n > 0 && name.n <= DRILL_NAME_MAX &&
           strspn((const char *)name.p, "abcdefghijklmnopqrstuvwxyz0123456789-") == name.n;
}

static bool has_unmet_row(const json_t *rows)
{
    JSON_EACH(row, rows)
        if (json_is_false(json_object_get(row, "is_met"))) return true;
    return false;
}

/* A report that another program has written may give the count as 500.0 or "500". */
static bool states_loss(const json_t *figures)
{
    const json_t *lost = json_object_get(figures, "lost");
    if (json_is_string(lost)) return strpbrk(json_string_value(lost), "123456789") != NULL;
    return json_is_true(lost) || json_number_value(lost) > 0;
}

/* Returns what in the report's own figures rules out a pass, or NULL. */
static const char *find_stated_failure(const json_t *report)
{
    if (states_loss(report) || states_loss(json_object_get(report, "records"))) return "有记录丢失";
    if (has_unmet_row(json_object_get(report, "checks"))) return "有核对未达到";
    if (has_unmet_row(json_object_get(report, "expectations"))) return "有用时未达到目标";
    return json_member_str(report, "broken")[0] != 0 ? "演练中断" : NULL;
}

enum gz_err drill_store_report_as_evidence(const struct bank *bank, struct db *db,
                                           struct bytes text, struct time now, struct buf *why)
{
    DEFER(json_unref) json_t *report = json_parse(text);
    const json_t             *passed = json_object_get(report, "passed");
    const char               *name = json_member_str(report, "name");
    char                      number[WORK_DRILL_NUMBER_SIZE];
    struct time               ended;
    if (!json_member_is(report, "type", "guzheng/drill/v1") || !json_is_boolean(passed) ||
        !is_drill_name(json_member_bytes(report, "name")) ||
        time_decode(json_member_bytes(report, "ended_at"), &ended) != GZ_OK || ended.s <= 0)
        return refuse(why, GZ_MALFORMED, "这不是 guzheng drill run 写出的 report.json");
    if (ended.s > now.s + CLOCKS_APART_S)
        return refuse(why, GZ_MALFORMED, "演练的结束时间晚于当前时间：请核对两台机器的时钟");
    const char *failure = find_stated_failure(report);
    if (json_is_true(passed) && failure != NULL)
        return refuse_all(why, GZ_MALFORMED, "报告的结论为通过，却载明", failure,
                          "：请登记未经改动的 report.json");
    format_emergency_drill_report_id(name, json_is_true(passed) ? DRILL_PASSED : DRILL_FAILED,
                                     ended.s, number);
    const struct operation_report r = {number, "演练", json_is_true(passed) ? "通过" : "未通过",
                                       name,   ended,  text};
    const enum gz_err             e = operation_report_record_on_chain(bank, db, &r);
    if (e == GZ_CONFLICT) return refuse(why, e, "该报告已登记");
    if (e == GZ_OK) log_line(LOG_INFO, "report", "recorded drill=%s verdict=%s", name, r.verdict);
    return e;
}

enum gz_err drill_read_newest_result(struct db *db, const char *name, struct drill_result *out)
{
    int64_t passed_s = 0, failed_s = 0;
    TRY(last_emergency_drill_time(db, name, DRILL_PASSED, &passed_s));
    TRY(last_emergency_drill_time(db, name, DRILL_FAILED, &failed_s));
    const bool has_failed = failed_s != 0 && failed_s >= passed_s;
    *out = (struct drill_result){name, {has_failed ? failed_s : passed_s, 0}, has_failed};
    return GZ_OK;
}

enum gz_err drills_read_deciding_result(struct db *db, struct drill_result *out)
{
    *out = (struct drill_result){0};
    for (size_t i = 0; i < COUNT_OF(shipped_drills); i++) {
        struct drill_result one;
        TRY(drill_read_newest_result(db, shipped_drills[i], &one));
        if (one.has_failed == out->has_failed ? one.at.s > out->at.s : one.has_failed) *out = one;
    }
    return GZ_OK;
}

enum gz_err drills_last_passed_json(struct db *db, json_t **out)
{
    DEFER(json_unref) json_t *list = json_array();
    for (size_t i = 0; i < COUNT_OF(shipped_drills); i++) {
        struct time passed = {0};
        char        text[TIME_TEXT_SIZE];
        TRY(last_emergency_drill_time(db, shipped_drills[i], DRILL_PASSED, &passed.s));
        json_t *row = json_pack("{ss ss?}", "name", shipped_drills[i], "passed_at",
                                passed.s == 0 ? NULL : time_encode(passed, BEIJING_MINUTES, text));
        TRY(json_append(list, row));
    }
    *out = json_incref(list);
    return GZ_OK;
}

/* Returns when the server first started, and stores `now` if that time is not stored yet. A stored
 * time in the future came from a wrong clock and is replaced too. */
static int64_t get_or_store_first_start_time(struct file_backed_json *state, struct time now)
{
    const int64_t kept_s = json_member_int(state->object, "since_s");
    if (kept_s == 0 || kept_s > now.s)
        (void)json_object_set_new(state->object, "since_s", json_integer(now.s));
    (void)!file_backed_json_save(state);
    return kept_s == 0 || kept_s > now.s ? now.s : kept_s;
}

enum gz_err drills_update_time_since_pass_metric(struct db *db, struct file_backed_json *state,
                                                 struct time now)
{
    const int64_t first_s = get_or_store_first_start_time(state, now);
    for (size_t i = 0; i < COUNT_OF(shipped_drills); i++) {
        int64_t since_s = 0;
        TRY(last_emergency_drill_time(db, shipped_drills[i], DRILL_PASSED, &since_s));
        if (since_s == 0) since_s = first_s;
        metric_set(METRIC_DRILL_AGE, shipped_drills[i], since_s < now.s ? now.s - since_s : 0);
    }
    return GZ_OK;
}
