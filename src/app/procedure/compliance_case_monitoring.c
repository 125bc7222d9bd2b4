#include "app/procedure/compliance_case_monitoring.h"

#include "app/procedure/compliance_case_action.h"
#include "host/alarm.h"
#include "host/json_ref.h"
#include "host/metric_registry.h"
#include "store/operation/work_item_deadline.h"

static const char *const watched_lists[] = {"grievances", "compensations", "consents", "incidents",
                                            "exit"};
struct earliest_case_deadlines {
    int64_t deadline_days[COUNT_OF(watched_lists)], incident_report_due_s;
};

static enum gz_err track_earliest_case_deadline(void *ctx, const struct work_item_deadline *due)
{
    struct earliest_case_deadlines *first = ctx;
    if (due->has_time_of_day && first->incident_report_due_s == 0)
        first->incident_report_due_s = due->due_at.s;
    for (size_t i = 0; !due->has_time_of_day && i < COUNT_OF(watched_lists); i++)
        if (first->deadline_days[i] == 0 && bytes_eq(due->list_name, bytes_str(watched_lists[i])))
            first->deadline_days[i] = procedure_day_of(due->due_at.s);
    return GZ_OK;
}

static void update_case_deadline_alarm(const char *list_name, int64_t deadline_day, struct time now)
{
    enum { COUNTED_DAYS_MAX = 10 };
    const int64_t today = procedure_day_of(now.s);
    int           left = 0;
    while (left < COUNTED_DAYS_MAX &&
           day_number_after_working_days(today, left + 1) <= deadline_day)
        left++;
    if (deadline_day == 0) metric_unset(METRIC_DUE, list_name);
    else
        metric_set(METRIC_DUE, list_name,
                   beijing_midnight(date_of_days(deadline_day + 1)).s - now.s);
    alarm_set_level(ALARM_ANSWER_DUE, list_name,
                    deadline_day == 0 ? ALARM_NONE : metric_alarm_level_of(METRIC_DUE, left));
}

static enum alarm_level compensation_fund_alarm_level(int64_t balance_fen, int64_t min_balance_fen)
{
    if (balance_fen >= min_balance_fen) return ALARM_NONE;
    if (balance_fen <= 0) return ALARM_RED;
    return balance_fen < min_balance_fen / 2 ? ALARM_ORANGE : ALARM_YELLOW;
}

enum gz_err compliance_update_alarms(struct db *db, int64_t min_fund_fen, struct time now)
{
    struct earliest_case_deadlines first = {0};
    struct compliance_case_totals  fund;
    int64_t                        stopped_s;
    TRY(work_item_deadlines_visit_all(db, track_earliest_case_deadline, &first));
    TRY(compliance_case_totals_get(db, PROCEDURE_COMPENSATION, &fund));
    TRY(new_business_stopped_since(db, &stopped_s));
    for (size_t i = 0; i < COUNT_OF(watched_lists); i++)
        update_case_deadline_alarm(watched_lists[i], first.deadline_days[i], now);
    if (first.incident_report_due_s == 0) metric_unset(METRIC_REPORT_DUE, NULL);
    else metric_set(METRIC_REPORT_DUE, "", first.incident_report_due_s - now.s);
    metric_set(METRIC_FUND, "", fund.compensation_fund_fen);
    alarm_set_level(ALARM_FUND_LOW, "",
                    compensation_fund_alarm_level(fund.compensation_fund_fen, min_fund_fen));
    alarm_set_if(ALARM_BUSINESS_STOPPED, "", stopped_s != 0);
    return GZ_OK;
}

struct compliance_monitor_run_context {
    struct compliance_monitor *timer;
    struct db                 *db;
    int64_t                    today;
};

static enum gz_err run_compliance_action_as_system_user(
    const struct compliance_monitor_run_context *r, struct compliance_action_request *request)
{
    static const struct account          timer = {.name = "timer", .role = ROLE_TIMER};
    const struct compliance_user_context u = {
        .bank = r->timer->bank, .db = r->db, .account = &timer};
    DEFER(buf_fini) struct buf why = {0};
    TRY(compliance_case_run_action(&u, request, &why));
    r->timer->has_recorded_step = true;
    return GZ_OK;
}

/* Recalculates a compliance case's deadline, which can change without any event: a new release may
 * know more public holidays, or the service's shutdown may now concern more customers. */
static enum gz_err recalculate_case_deadline(const struct compliance_monitor_run_context *r,
                                             struct compliance_case                      *f)
{
    DEFER(key_gate_leave) struct key_gate *gate = key_gate_enter(r->timer->bank->gate);
    DB_BEGIN(r->db);
    TRY(compliance_case_replay_events(r->timer->bank, r->db, f));
    TRY(compliance_case_store_deadline(r->db, f));
    return db_commit(r->db);
}

static enum gz_err refresh_deadline_and_auto_close_case(void *ctx, const struct procedure_row *row)
{
    const struct compliance_monitor_run_context       *r = ctx;
    DEFER(compliance_case_fini) struct compliance_case f = {.row = *row};
    TRY(recalculate_case_deadline(r, &f));
    if (row->kind != PROCEDURE_GRIEVANCE || f.state_machine.state != GRIEVANCE_ANSWERED ||
        r->today <= procedure_next_deadline_day(&f.state_machine))
        return GZ_OK;
    return run_compliance_action_as_system_user(
        r, &(struct compliance_action_request){.row = *row, .event = GRIEVANCE_LAPSE});
}

static enum gz_err detect_long_outage(struct compliance_monitor *t, struct time now)
{
    static const enum alarm_code failures[] = {ALARM_QUORUM_LOST,   ALARM_LOG_STOPPED,
                                               ALARM_NODE_STOPPED,  ALARM_PUBLISH_STOPPED,
                                               ALARM_PUBLISH_FAILS, ALARM_DISK_REFUSED};

    DEFER(alarm_list_fini) struct alarm_list list = {0};
    TRY(alarm_list_init(&list));
    for (size_t n = 0; n < list.n; n++) {
        const struct alarm *a = &list.alarms[n];
        const int64_t       minutes = (now.s - a->since.s) / 60;
        if (a->cause == ALARM_NONE || minutes < INCIDENT_DOWN_MINUTES) continue;
        for (size_t i = 0; i < COUNT_OF(failures); i++) {
            if (a->code != failures[i] || minutes <= t->outage_minutes) continue;
            t->outage_minutes = minutes;
            t->outage_start_s = a->since.s;
        }
    }
    return GZ_OK;
}

/* Opens an incident for a long system failure, unless an incident was already open at any time
 * during that failure. */
static enum gz_err open_outage_incident(const struct compliance_monitor_run_context *r)
{
    struct compliance_case_totals incidents;
    DEFER(json_unref) json_t     *body =
        json_pack("{ss sI}", "reason", "数据接收或存证长时间中断", "minutes_down",
                  (json_int_t)r->timer->outage_minutes);
    struct compliance_action_request request = {
        .row.kind = PROCEDURE_INCIDENT, .event = INCIDENT_OPEN, .body = body};
    TRY(compliance_case_totals_get(r->db, PROCEDURE_INCIDENT, &incidents));
    if (incidents.last_ended_s < r->timer->outage_start_s)
        TRY(run_compliance_action_as_system_user(r, &request));
    r->timer->outage_minutes = 0;
    return GZ_OK;
}

enum gz_err compliance_monitor_run_checks(struct compliance_monitor *t, struct time now)
{
    TRY(detect_long_outage(t, now));
    DB_SESSION(db, t->bank->pool);
    struct compliance_monitor_run_context r = {t, db, procedure_day_of(now.s)};
    if (t->outage_minutes > 0) TRY(open_outage_incident(&r));
    if (t->checked_day == r.today) return GZ_OK;
    for (enum procedure_kind kind = 0; kind < PROCEDURE_KINDS; kind++)
        TRY(compliance_case_rows_visit(db, kind, PROCEDURE_NOT_ENDED,
                                       refresh_deadline_and_auto_close_case, &r));
    t->checked_day = r.today;
    return GZ_OK;
}
