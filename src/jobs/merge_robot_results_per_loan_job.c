#include "jobs/robot_jobs.h"

#include "host/host.h"

/* The job is woken when a robot task ends. It also polls every POLL_MS, in case a task ends without
 * waking it. */
enum { POLL_MS = 30 * 1000, AGAIN_MS = 5 * 1000 };

static int64_t merge_robot_results_for_next_loan(struct job *job)
{
    struct robot_results_job_options *o = job->options;
    bool                              did_work = false;
    const enum gz_err e = merge_robot_results_of_next_loan(&o->gathering, clock_now(), &did_work);
    if (!did_work) ocr_reader_close(&o->reader); /* Free the large OCR models while idle. */
    if (e == GZ_OK) return did_work ? 0 : POLL_MS;
    if (e != GZ_BUSY) log_line(LOG_ERROR, "robot", "collected results wait: %s", err_name(e));
    return AGAIN_MS;
}

static enum gz_err prepare_robot_results_job(struct job *job)
{
    struct robot_results_job_options *o = job->options;
    o->gathering.ocr_reader = &o->reader;
    o->gathering.task_context.db = job->db;
    return GZ_OK;
}

static void close_ocr_reader(struct job *job)
{
    struct robot_results_job_options *o = job->options;
    ocr_reader_close(&o->reader);
}

const struct background_job_definition robot_results_job = {
    .run_once = merge_robot_results_for_next_loan,
    .options_size = sizeof(struct robot_results_job_options),
    .prepare = prepare_robot_results_job,
    .release = close_ocr_reader,
};
