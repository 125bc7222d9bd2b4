#include "jobs/site_job.h"

#include <stdlib.h>

#include "app/litigation/filing/site_motion.h"
#include "app/litigation/filing/site_news.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "jobs/job.h"

enum { ROUND_MS = 2000, AGAIN_MS = 10 * 1000 };

struct site_job {
    struct robot_office office;
    int64_t             look_every_ms;
    struct worker      *worker;
};

/* The papers went with the task; the filing keeps its own. */
static enum gz_err take_task(const struct site_job *j, struct site_filing *s)
{
    DEFER(robot_task_fini) struct robot_task t = {0};
    DEFER(json_unref) json_t                *said = NULL;
    struct db                               *db = j->office.db;
    TRY(robot_task_get(db, s->task_id, &t));
    const enum gz_err e = robot_task_open(&j->office, &t, &said);
    if (e != GZ_OK && e != GZ_ERASED) return e;
    const struct site_news news = {&t, said, clock_now(), j->look_every_ms};
    TRY(site_news_take(db, &news, s));
    return t.state == ROBOT_DONE ? robot_file_remove(db, t.id, ROBOT_PAPER) : GZ_OK;
}

/* One in a transaction of its own. GZ_MISSING: there is none left. */
static enum gz_err take_next(const struct site_job *j)
{
    struct site_filing s;
    DB_BEGIN(j->office.db);
    TRY(site_filing_moved(j->office.db, &s));
    TRY(take_task(j, &s));
    return db_commit(j->office.db);
}

/* --- news ------------------------------------------------------------------------------------- */

/* The contract's number, as the earlier task of the same filing has it. */
static enum gz_err order_look(const struct site_job *j, struct site_filing *s)
{
    DEFER(filing_fini) struct filing         f = {0};
    DEFER(robot_task_fini) struct robot_task before = {0};
    DEFER(json_unref) json_t                *said = NULL;
    struct site_filing                       suit = *s;
    struct db                               *db = j->office.db;
    const struct time                        now = clock_now();
    TRY(filing_get_id(db, s->filing_id, &f));
    const char *flow = site_is_motion(&f) ? "court-application-status" : "court-status";
    if (site_is_motion(&f)) TRY(site_motion_suit(db, &f, &suit));
    DEFER(json_unref) json_t *parameters = json_pack("{s:s}", "收件编号", suit.receipt);
    enum gz_err               e = robot_task_get(db, s->task_id, &before);
    if (e == GZ_OK) e = robot_task_open(&j->office, &before, &said);
    if (e != GZ_OK && e != GZ_MISSING && e != GZ_ERASED) return e;
    const char *no = json_string_value(json_object_get(said, "contract_no"));
    if (e == GZ_ERASED) { /* nobody may ask about it any more */
        s->look_ms = 0;
        return site_filing_put(db, s);
    }
    const struct robot_order order = {.matter_id = f.matter_id,
                                      .contract_no = bytes_str(no == NULL ? f.reference : no),
                                      .n = 1,
                                      .flows = &flow,
                                      .parameters = parameters,
                                      .login = s->login};
    TRY(robot_order_add(&j->office, &order, now, &s->task_id));
    s->task_state = ROBOT_WAITING;
    s->look_ms = time_to_ms(now) + j->look_every_ms;
    return site_filing_put(db, s);
}

static enum gz_err look_next(const struct site_job *j)
{
    struct site_filing s;
    DB_BEGIN(j->office.db);
    TRY(site_filing_due(j->office.db, time_to_ms(clock_now()), &s));
    TRY(order_look(j, &s));
    return db_commit(j->office.db);
}

/* --- the thread ------------------------------------------------------------------------------- */

static int64_t run_round(void *ctx)
{
    const struct site_job *j = ctx;
    enum gz_err            e;
    while ((e = take_next(j)) == GZ_OK) {
    }
    if (e == GZ_MISSING)
        while ((e = look_next(j)) == GZ_OK) {
        }
    if (e == GZ_MISSING) return ROUND_MS;
    if (outage_explains(e)) return ROUND_MS;
    log_line(LOG_ERROR, "site", "news of courts' sites wait: %s", err_name(e));
    return AGAIN_MS;
}

enum gz_err site_job_open(const struct robot_office *office, int64_t look_every_ms,
                          struct site_job **out)
{
    DEFER(site_job_close) struct site_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->office = *office;
    j->look_every_ms = look_every_ms;
    j->office.db = NULL;
    TRY(db_session_open(office->bank->pool, &j->office.db));
    TRY(job_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void site_job_wake(struct site_job *j)
{
    if (j != NULL) worker_wake(j->worker);
}

void site_job_close(struct site_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->office.db);
    free(*j);
    *j = NULL;
}
