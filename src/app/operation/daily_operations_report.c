#include "app/operation/daily_operations_report.h"

#include <stdio.h>

#include "app/operation/backup_status_file.h"
#include "app/operation/record_operations_report.h"
#include "app/operation/daily_metric_totals.h"
#include "base/beijing.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/json_type_conversions.h"
#include "store/evidence/vault_state.h"
#include "store/operation/metric_queries.h"

enum gz_err daily_report_load_saved_metrics(struct daily_report_state *d)
{
    return file_backed_json_open(d->bank->folder, "daily-report.json", &d->days);
}

void daily_report_state_fini(struct daily_report_state *d)
{
    file_backed_json_close(&d->days);
    json_decref(d->last_sample);
    d->last_sample = NULL;
}

enum gz_err daily_report_sample_metrics(struct daily_report_state *d, struct time now)
{
    DEFER(json_unref) json_t *before = d->last_sample;
    char                      today[DATE_TEXT_SIZE];
    d->last_sample = take_metrics_and_alarms_sample();
    if (d->last_sample == NULL) {
        d->last_sample = json_incref(before);
        return GZ_MEMORY;
    }
    json_t *day =
        json_ensure_object_member(d->days.object, date_encode(date_in_beijing(now), today));
    TRY(daily_metric_totals_add_sample(day, before, d->last_sample));
    return file_backed_json_save(&d->days);
}

/* Returns the earliest day with accumulated metrics, as date_to_days, or INT64_MAX if there is
 * none. */
static int64_t first_day_with_metrics(const struct daily_report_state *d)
{
    int64_t     first = INT64_MAX;
    const char *name;
    json_t     *tally;
    json_object_foreach(d->days.object, name, tally) {
        struct date day;
        if (date_decode(bytes_str(name), &day) == GZ_OK && date_to_days(day) < first)
            first = date_to_days(day);
    }
    return first;
}

static enum gz_err find_day_needing_report(const struct daily_report_state *d, struct db *db,
                                           struct time now, struct date *out)
{
    const int64_t due =
        date_to_days(date_in_beijing(time_add_s(now, -REPORT_AFTER_MIDNIGHT_S))) - 1;
    struct date       last;
    const enum gz_err e = last_daily_report_date(db, date_of_days(due), &last);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    const int64_t next = e == GZ_OK ? date_to_days(last) + 1 : first_day_with_metrics(d);
    if (next > due) return GZ_MISSING;
    *out = date_of_days(next > due - REPORT_DAYS_BACK_MAX ? next : due - REPORT_DAYS_BACK_MAX + 1);
    return GZ_OK;
}

/* Whether any alarm reports a fault of the system. The alarm "right_near" does not count, because
 * it only warns that a legal deadline is approaching. */
static bool has_system_fault_alarm(const json_t *by_code)
{
    return json_object_size(by_code) > (json_object_get(by_code, "right_near") != NULL);
}

static const char *daily_health_verdict(const json_t *day_totals)
{
    if (day_totals == NULL) return "没有数据";
    const bool has_alarms = has_system_fault_alarm(json_object_get(day_totals, "alarms")) ||
                            has_system_fault_alarm(json_object_get(day_totals, "standing"));
    return has_alarms ? "有告警" : "正常";
}

static enum gz_err add_master_key_generations_to_report(struct db *db, json_t *content)
{
    json_t *generations = json_ensure_object_member(content, "master_key_generations");
    for (enum vault_side side = 0; side < (int)SIDES; side++) {
        struct vault_state s;
        TRY(vault_state_get(db, side, &s));
        json_t *number = json_integer((json_int_t)s.generation);
        TRY(json_put(generations, side_name(side), number));
    }
    return GZ_OK;
}

/* Adds the newest backup's hash to the report, which goes on the chain. Anyone with the public
 * backup key could forge a backup, and the hash proves which backup is genuine. */
static enum gz_err add_newest_backup_hash_to_report(const struct bank *bank, json_t *content)
{
    struct backup_state s = {0};
    char                made[TIME_TEXT_SIZE], tested[TIME_TEXT_SIZE];
    if (bank->folder != NULL) backup_state_read(bank->folder, &s);
    if (s.made_s == 0) return GZ_OK;
    (void)time_encode((struct time){s.made_s, 0}, BEIJING_MINUTES, made);
    (void)time_encode((struct time){s.tested_s, 0}, BEIJING_MINUTES, tested);
    json_t *backup = json_pack("{s:s, s:s, s:s, s:s?}", "file", s.name, "sum", s.checksum,
                               "made_at", made, "tested_at", s.tested_s == 0 ? NULL : tested);
    return json_put(content, "backup", backup);
}

static enum gz_err record_report_for_day(const struct daily_report_state *d, struct db *db,
                                         const char *day, struct time now)
{
    json_t                   *tally = json_object_get(d->days.object, day);
    DEFER(json_unref) json_t *content = json_pack("{s:s, s:i}", "day", day, "looks", 0);
    char                      number[sizeof WORK_DAY_NUMBER + DATE_TEXT_SIZE];
    if (json_is_object(tally) && json_object_update(content, tally) != 0) return GZ_MEMORY;
    TRY(add_master_key_generations_to_report(db, content));
    TRY(add_newest_backup_hash_to_report(d->bank, content));
    (void)snprintf(number, sizeof number, WORK_DAY_NUMBER "%s", day);
    DEFER(buf_fini) struct buf text = {0};
    TRY(json_add_text(content, &text));
    const struct operation_report r = {number, "日报", daily_health_verdict(tally),
                                       day,    now,    buf_bytes(&text)};
    TRY(operation_report_record_on_chain(d->bank, db, &r));
    log_line(LOG_INFO, "report", "recorded day=%s verdict=%s", day, r.verdict);
    return GZ_OK;
}

/* Removes the accumulated metrics of the days up to `day`. This includes older days that a crash
 * left behind after their reports were recorded. */
static void drop_daily_metrics_until(struct daily_report_state *d, const char *day)
{
    const char *name;
    json_t     *tally;
    void       *next;
    json_object_foreach_safe(d->days.object, next, name, tally) if (strcmp(name, day) <= 0)(void)
        json_object_del(d->days.object, name);
}

enum gz_err daily_report_store_next_as_evidence(struct daily_report_state *d, struct db *db,
                                                struct time now)
{
    struct date due;
    char        day[DATE_TEXT_SIZE];
    TRY(find_day_needing_report(d, db, now, &due));
    const enum gz_err e = record_report_for_day(d, db, date_encode(due, day), now);
    if (e == GZ_OK) drop_daily_metrics_until(d, day);
    return e == GZ_MISSING ? GZ_CORRUPT : e;
}
