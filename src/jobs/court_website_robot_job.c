#include "jobs/robot_jobs.h"

#include "app/litigation/filing/website_motion_status.h"
#include "app/litigation/filing/apply_website_robot_report.h"
#include "host/host.h"
#include "host/json_ref.h"

enum { ROUND_MS = 2000, AGAIN_MS = 10 * 1000 };

/* Updates a filing with the outcome of the robot task that handled it on the court's website. When
 * the task is done, the robot's copies of the filing's documents are deleted. */
static enum gz_err update_filing_from_robot_task(const struct court_website_job_options *o,
                                                 struct website_filing_row              *s)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    DEFER(json_unref) json_t                *task_data = NULL;
    struct db                               *db = o->office.db;
    TRY(robot_task_get(db, s->task_id, &t));
    const enum gz_err e = robot_task_decrypt(&o->office, &t, &task_data);
    if (e != GZ_OK && e != GZ_ERASED) return e;
    const struct website_robot_task_report update = {&t, task_data, clock_now(),
                                                     o->poll_interval_ms};
    TRY(website_robot_report_apply(db, &update, s));
    return t.state == ROBOT_DONE ? robot_files_remove_of_task(db, t.id, ROBOT_UPLOAD) : GZ_OK;
}

/* Stores the outcome of the next robot task whose status has changed, in a separate transaction.
 * Returns GZ_MISSING if no such task is left. */
static enum gz_err update_next_filing_from_robot_task(const struct court_website_job_options *o)
{
    struct website_filing_row s;
    DB_BEGIN(o->office.db);
    TRY(next_website_filing_whose_robot_task_changed(o->office.db, &s));
    TRY(update_filing_from_robot_task(o, &s));
    return db_commit(o->office.db);
}

/* --- ordering robots to check a filing's status on the court's website ------------------------ */

/* Orders a robot to check a filing's status on the court's website. The loan's contract number is
 * copied from the filing's previous robot task. */
static enum gz_err request_filing_status_check(const struct court_website_job_options *o,
                                               struct website_filing_row              *s)
{
    DEFER(filing_fini) struct filing         f = {0};
    DEFER(robot_task_fini) struct robot_task before = {0};
    DEFER(json_unref) json_t                *task_data = NULL;
    struct website_filing_row                suit = *s;
    struct db                               *db = o->office.db;
    const struct time                        now = clock_now();
    TRY(filing_get_by_id(db, s->filing_id, &f));
    const char *flow = website_filing_is_motion(&f) ? "court-application-status" : "court-status";
    if (website_filing_is_motion(&f)) TRY(website_motion_load_suit_filing(db, &f, &suit));
    DEFER(json_unref) json_t *parameters = json_pack("{s:s}", "收件编号", suit.receipt_number);
    enum gz_err               e = robot_task_get(db, s->task_id, &before);
    if (e == GZ_OK) e = robot_task_decrypt(&o->office, &before, &task_data);
    if (e != GZ_OK && e != GZ_MISSING && e != GZ_ERASED) return e;
    const char *no = json_string_value(json_object_get(task_data, "contract_no"));
    if (e == GZ_ERASED) { /* The loan's data was erased, so stop checking its filing. */
        s->next_poll_ms = 0;
        return website_filing_put(db, s);
    }
    const struct robot_task_request order = {.matter_id = f.matter_id,
                                             .contract_no =
                                                 bytes_str(no == NULL ? f.reference : no),
                                             .flows_n = 1,
                                             .flows = &flow,
                                             .parameters = parameters,
                                             .login = s->login};
    TRY(robot_queue_requested_tasks(&o->office, &order, now, &s->task_id));
    s->task_state = ROBOT_WAITING;
    s->next_poll_ms = time_to_ms(now) + o->poll_interval_ms;
    return website_filing_put(db, s);
}

static enum gz_err poll_next_website_filing(const struct court_website_job_options *o)
{
    struct website_filing_row s;
    DB_BEGIN(o->office.db);
    TRY(website_filing_next_to_poll(o->office.db, time_to_ms(clock_now()), &s));
    TRY(request_filing_status_check(o, &s));
    return db_commit(o->office.db);
}

static int64_t update_and_poll_court_website_filings(struct job *job)
{
    struct court_website_job_options *o = job->options;
    enum gz_err                       e;
    o->office.db = job->db;
    while ((e = update_next_filing_from_robot_task(o)) == GZ_OK) {
    }
    if (e == GZ_MISSING)
        while ((e = poll_next_website_filing(o)) == GZ_OK) {
        }
    if (e == GZ_MISSING) return ROUND_MS;
    if (outage_explains(e)) return ROUND_MS;
    log_line(LOG_ERROR, "site", "news of courts' sites wait: %s", err_name(e));
    return AGAIN_MS;
}

const struct background_job_definition court_website_job = {
    .run_once = update_and_poll_court_website_filings,
    .options_size = sizeof(struct court_website_job_options),
};
