#include "jobs/collect_job.h"

#include <stdlib.h>

#include "app/litigation/board/suit_overview.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_value.h"
#include "jobs/job.h"

enum { LOANS_MAX = 200, PAUSE_MS = 100, LOOK_MS = 10 * 60 * 1000, AGAIN_MS = 60 * 1000 };

static const struct account the_bank = {0};

struct collect_job {
    struct robot_office office;
    struct bytes        from;
    struct worker      *worker;
};

struct new_loans {
    const struct robot_office *office;
    json_t                    *contracts;
};

static enum gz_err take_loan(void *ctx, const struct overview *o)
{
    const struct new_loans   *l = ctx;
    DEFER(json_unref) json_t *row = NULL;
    const enum gz_err         e = overview_open(l->office->bank, l->office->db, o, &row, NULL);
    if (e == GZ_ERASED) return GZ_OK;
    TRY(e);
    json_t *no = json_object_get(row, "contract_no");
    return !json_is_string(no) || json_array_append(l->contracts, no) == 0 ? GZ_OK : GZ_MEMORY;
}

/* asked: for so many loans. */
static enum gz_err ask_robots(const struct collect_job *j, json_int_t *asked)
{
    DEFER(json_unref) json_t *contracts = json_array(), *answer = NULL;
    struct new_loans          l = {&j->office, contracts};
    TRY(overview_uncollected(j->office.db, LOANS_MAX, take_loan, &l));
    const struct robot_wish wish = {contracts, j->from};
    TRY(robot_collect(&j->office, &the_bank, &wish, clock_now(), &answer));
    *asked = json_member_int(answer, "asked");
    return GZ_OK;
}

static int64_t run_round(void *ctx)
{
    json_int_t        asked = 0;
    const enum gz_err e = ask_robots(ctx, &asked);
    if (e == GZ_OK) return asked > 0 ? PAUSE_MS : LOOK_MS;
    if (e != GZ_BUSY)
        log_line(LOG_ERROR, "robot", "nothing is collected by itself: %s", err_name(e));
    return AGAIN_MS;
}

enum gz_err collect_job_open(const struct robot_office *office, struct bytes from,
                             struct collect_job **out)
{
    DEFER(collect_job_close) struct collect_job *j = calloc(1, sizeof *j);
    DEFER(json_unref) json_t                    *none = json_array(), *answer = NULL;
    if (j == NULL) return GZ_MEMORY;
    j->office = *office;
    j->from = from;
    j->office.db = NULL;
    TRY(db_session_open(office->bank->pool, &j->office.db));
    /* Of no loan at all: it refuses what is no time. */
    TRY(robot_collect(&j->office, &the_bank, &(struct robot_wish){none, from}, clock_now(),
                      &answer));
    TRY(job_start(run_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void collect_job_close(struct collect_job **j)
{
    if (*j == NULL) return;
    worker_stop(&(*j)->worker);
    db_close(&(*j)->office.db);
    free(*j);
    *j = NULL;
}
