#include "app/operation/business_metrics.h"

#include "base/beijing.h"
#include "host/json_type_conversions.h"
#include "host/metric_registry.h"
#include "store/operation/metric_queries.h"
#include "store/robot/robot_task.h"

enum { DAY_MS = 24 * 3600 * 1000 };

static void add_publishing_delay_to_histogram(void *ctx, const struct cosigned_record_range *run)
{
    *(uint64_t *)ctx = run->end_index;
    metric_add_histogram_value_n_times(METRIC_PUBLISH_SECONDS,
                                       run->lag_ms < 0 ? 0 : (uint64_t)run->lag_ms, run->records);
}

enum gz_err update_chain_publishing_delay_metrics(struct db *db, struct time now,
                                                  uint64_t *next_log_index)
{
    int64_t oldest_ms = 0;
    if (*next_log_index == UINT64_MAX) TRY(metrics_count_cosigned_log_entries(db, next_log_index));
    TRY(metrics_visit_cosigned_record_ranges(db, *next_log_index, add_publishing_delay_to_histogram,
                                             next_log_index));
    TRY(metrics_time_of_oldest_record_not_cosigned(db, &oldest_ms));
    const bool waits = oldest_ms != 0 && oldest_ms < time_to_ms(now);
    metric_set(METRIC_UNPUBLISHED_OLDEST, "", waits ? (time_to_ms(now) - oldest_ms) / 1000 : 0);
    return GZ_OK;
}

/* Updates the metric of the time since the database was last compared with the chain. A stored time
 * in the future came from a wrong clock and is replaced. */
void update_metric_of_time_since_reconciliation(struct file_backed_json *state,
                                                int64_t last_reconciliation_s, struct time now)
{
    const int64_t kept_s = json_member_int(state->object, "since_s");
    int64_t       since_s = last_reconciliation_s > kept_s && last_reconciliation_s <= now.s
                                ? last_reconciliation_s
                                : kept_s;
    if (since_s == 0 || since_s > now.s) since_s = now.s;
    metric_set(METRIC_COMPARED, "", now.s - since_s);
    if (since_s == kept_s) return;
    (void)json_object_set_new(state->object, "since_s", json_integer(since_s));
    (void)!file_backed_json_save(state);
}

enum gz_err update_usage_metrics(struct db *db, struct time now)
{
    const struct date                          new_year = {date_in_beijing(now).year, 1, 1};
    struct account_and_suit_counts             c;
    struct ended_and_stopped_robot_task_counts tasks;
    TRY(robot_task_count_ended(db, time_to_ms(now) - DAY_MS, &tasks));
    TRY(metrics_count_accounts_and_suits(db, beijing_midnight(new_year).s, &c));
    metric_set(METRIC_USERS, "", (int64_t)c.accounts);
    metric_set(METRIC_SUITS_YEAR, "", (int64_t)c.suits);
    if (tasks.ended < (uint64_t)metric_definition_of(METRIC_ROBOT_FAILURES)->observations_min)
        metric_unset(METRIC_ROBOT_FAILURES, NULL);
    else metric_set(METRIC_ROBOT_FAILURES, "", metric_share_ppm(tasks.stopped, tasks.ended));
    return GZ_OK;
}
