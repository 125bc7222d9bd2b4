#include "process/bank_robots.h"

#include "api/robot/motion_filing_robot_task.h"
#include "app/litigation/deadline/loan_work_during_business_suspension.h"
#include "app/litigation/filing/waiting_filing.h"
#include "host/host.h"
#include "store/litigation/website_filing.h"

enum { ROBOT_THREADS = 4 };

static void wake_jobs_that_use_robot_results(void *ctx)
{
    struct bank_robots *r = ctx;
    job_wake(r->job);
    job_wake(r->sites);
}

/* Starts the job that combines the robots' results, so that the request threads do not have to. */
static enum gz_err start_robot_result_merge_job(const struct config *config, void *ctx,
                                                void (*recorded)(void *ctx), struct bank_robots *r,
                                                struct buf *why)
{
    TRY(fonts_open(NULL, &r->fonts, why));
    struct document_ocr_reader reader = {.engine = config_text(config, "recognition"),
                                         .rules = config_text(config, "recognition_rules")};

    struct robot_result_gathering_context g = {
        .task_context = r->site.office, .fonts = r->fonts, .ctx = ctx, .on_recorded = recorded};
    return JOB_OPEN(robot_results_job, g.task_context.bank, &r->job, .gathering = g,
                    .reader = reader);
}

/* Starts the job that has RPA robots collect data about overdue loans, if robot_collect_at is
 * set. */
static enum gz_err start_robot_data_collection_job(const struct config *config,
                                                   struct bank_robots *r, struct buf *why)
{
    const struct bytes from = bytes_str(config_text(config, "robot_collect_at"));
    if (from.n == 0) return GZ_OK;
    const enum gz_err e =
        JOB_OPEN(robot_collect_job, r->site.office.bank, &r->collector, r->site.office, from);
    if (e == GZ_MALFORMED) (void)buf_add_str(why, "robot_collect_at 须写作 20:00");
    return e;
}

static enum gz_err check_robot_task_allowed_for_loan(const struct robot_task_context *o,
                                                     int64_t matter_id, const char **refusal_reason)
{
    const struct bank_robots                                    *r = o->ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    DEFER(buf_fini) struct buf                                   why = {0};
    int64_t                                                      since_s;
    bool                                                         is_held;
    TRY(new_business_stopped_since(o->db, &since_s));
    if (since_s == 0 || r->litigations == NULL) return GZ_OK;
    TRY(litigation_context_acquire(r->litigations, &l, &why));
    TRY(new_business_suspension_blocks_loan(l, matter_id, clock_now(), &is_held));
    if (is_held) *refusal_reason = BUSINESS_STOP_REFUSAL;
    return GZ_OK;
}

static enum gz_err check_robot_may_file(const struct robot_task_context *o, int64_t task_id,
                                        int64_t *again_ms, struct buf *why)
{
    const struct bank_robots                                    *r = o->ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    struct website_filing_row                                    filing;
    struct filing_clearance                                      clearance;
    const enum gz_err e = website_filing_of_robot_task(o->db, task_id, &filing);
    if (e != GZ_OK || r->litigations == NULL) return e == GZ_MISSING ? GZ_OK : e;
    TRY(litigation_context_acquire(r->litigations, &l, why));
    TRY(waiting_filing_clear(l, filing.filing_id, SUIT_WAY_ROBOT, &clearance, why));
    *again_ms = clearance.again_s * 1000;
    return GZ_OK;
}

enum gz_err bank_robots_open(const struct config *config, const struct bank *bank, void *ctx,
                             void (*recorded)(void *ctx), struct bank_robots *out, struct buf *why)
{
    (void)pthread_mutex_init(&out->site.lock, NULL);
    (void)pthread_mutex_init(&out->page.lock, NULL);
    TRY(flow_library_open(config_text(config, "flows"), &out->flows, why));
    out->site.office = (struct robot_task_context){.bank = bank, .scripts = out->flows};
    TRY(start_robot_result_merge_job(config, ctx, recorded, out, why));
    TRY(JOB_OPEN(court_website_job, bank, &out->sites, .office = out->site.office,
                 .poll_interval_ms = config_integer(config, "site_read_every")));
    out->site.office.ctx = out;
    out->site.office.check_may_collect = check_robot_task_allowed_for_loan;
    out->site.office.check_may_file = check_robot_may_file;
    TRY(start_robot_data_collection_job(config, out, why));
    out->site.office.on_task_ended = wake_jobs_that_use_robot_results;
    out->page.task_context = out->site.office;
    return JOB_OPEN(robot_expiry_job, bank, &out->expiry,
                    .files_days = (int)config_integer(config, "robot_files_days"));
}

void bank_robots_set_suits(struct bank_robots *r, struct case_site *suits)
{
    suits->robots =
        (struct motion_robot_callbacks){&r->site.office, motion_robot_check_can_file,
                                        motion_robot_task_create, website_filing_is_set_up};
    r->site.door = (struct website_filing_context){.task_context = &r->site.office,
                                                   .suits = suits->pool,
                                                   .has_filing_api = suits->court != NULL,
                                                   .ctx = suits->ctx,
                                                   .on_filed = suits->filed};
}

enum gz_err bank_robots_listen(struct bank_robots *r, const struct config *config)
{
    static const struct http_route routes[] = {
        {"POST", "/control/robots", robot_handle_robot_socket_request, ROBOT_BODY_MAX}};
    const struct http_options o = {.socket_path = config_text(config, "robot_socket"),
                                   .is_for_group = true,
                                   .threads = ROBOT_THREADS,
                                   .ctx = &r->site,
                                   .routes = routes,
                                   .routes_n = COUNT_OF(routes)};
    return *o.socket_path == 0 ? GZ_OK : http_server_open(&o, &r->server);
}

void bank_robots_close(struct bank_robots *r)
{
    http_server_close(&r->server);
    job_close(&r->expiry);
    job_close(&r->job);
    job_close(&r->sites);
    job_close(&r->collector);
    if (r->fonts != NULL) fonts_close(&r->fonts);
    flow_library_close(&r->flows);
    *r = (struct bank_robots){0};
}
