#include "jobs/robot_jobs.h"

#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

enum { LOANS_MAX = 200, PAUSE_MS = 100, POLL_MS = 10 * 60 * 1000, AGAIN_MS = 60 * 1000 };

static const struct account the_bank = {0};

struct loans_lacking_robot_data {
    const struct robot_task_context *task_context;
    json_t                          *contract_numbers;
};

static enum gz_err collect_contract_number_of_loan(void *ctx, const struct cached_list_entry *o)
{
    const struct loans_lacking_robot_data *l = ctx;
    DEFER(json_unref) json_t              *row = NULL;
    const enum gz_err                      e =
        list_summary_decrypt(l->task_context->bank, l->task_context->db, o, &row, NULL);
    if (e == GZ_ERASED) return GZ_OK;
    TRY(e);
    json_t *no = json_object_get(row, "contract_no");
    return !json_is_string(no) || json_array_append(l->contract_numbers, no) == 0 ? GZ_OK
                                                                                  : GZ_MEMORY;
}

/* Finds the overdue loans whose data for a lawsuit has not been collected yet, and orders RPA
 * robots to collect it. *loans_requested receives the number of those loans. */
static enum gz_err order_robots_to_collect_loan_data(const struct robot_collect_job_options *o,
                                                     json_int_t *loans_requested)
{
    DEFER(json_unref) json_t       *contracts = json_array(), *answer = NULL;
    struct loans_lacking_robot_data l = {&o->office, contracts};
    TRY(list_cache_visit_loans_needing_robot_data(o->office.db, LOANS_MAX,
                                                  collect_contract_number_of_loan, &l));
    const struct data_collection_request wish = {contracts, o->from};
    TRY(robot_queue_data_collection(&o->office, &the_bank, &wish, clock_now(), &answer));
    *loans_requested = json_member_int(answer, "asked");
    return GZ_OK;
}

static int64_t request_robot_data_on_overdue_loans(struct job *job)
{
    json_int_t        asked = 0;
    const enum gz_err e = order_robots_to_collect_loan_data(job->options, &asked);
    if (e == GZ_OK) return asked > 0 ? PAUSE_MS : POLL_MS;
    if (e != GZ_BUSY)
        log_line(LOG_ERROR, "robot", "nothing is collected by itself: %s", err_name(e));
    return AGAIN_MS;
}

static enum gz_err prepare_data_collection_job(struct job *job)
{
    struct robot_collect_job_options *o = job->options;
    DEFER(json_unref) json_t         *none = json_array(), *answer = NULL;
    o->office.db = job->db;
    /* A request with no loans starts no robot, but validates the configured start time. */
    const struct data_collection_request wish = {none, o->from};
    return robot_queue_data_collection(&o->office, &the_bank, &wish, clock_now(), &answer);
}

const struct background_job_definition robot_collect_job = {
    .run_once = request_robot_data_on_overdue_loans,
    .options_size = sizeof(struct robot_collect_job_options),
    .prepare = prepare_data_collection_job,
};
