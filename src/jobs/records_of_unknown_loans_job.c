#include "jobs/batch_import_jobs.h"

#include "app/evidence/unmatched_records_csv.h"
#include "app/loan/find_unmatched_loan_records.h"
#include "host/host.h"

/* The job reports records that match no loan. The report is not needed until the next morning, so
 * the job uses little CPU time, and during an import it postpones records newer than BEHIND_MS. */
enum { PAUSE_MS = 200, POLL_MS = 1000, AGAIN_MS = 30 * 1000, BEHIND_MS = 10 * 60 * 1000 };

struct unknown_loan_records_job_state {
    int64_t newest_record_id; /* The ID of the newest record at the previous poll. */
    /* The time up to which the last CSV report listed the records that match no loan. 0 forces a
     * new report. */
    int64_t report_cutoff_ms;
};

static enum gz_err write_csv_of_records_of_unknown_loans(struct job *job)
{
    const struct unmatched_records_job_options *o = job->options;
    struct unknown_loan_records_job_state      *f = job->state;
    int64_t                                     until_ms = 0;
    if (o->done[0] == 0) return GZ_OK;
    TRY(cutoff_ms_for_reporting_unmatched_records(job->db, o->files_in_minute, clock_now(),
                                                  &until_ms));
    if (until_ms != f->report_cutoff_ms)
        TRY(unmatched_records_csv_write(job->db, o->done, until_ms));
    f->report_cutoff_ms = until_ms;
    return GZ_OK;
}

static enum gz_err check_next_records_for_unknown_loans(struct job *job, bool *did_work)
{
    struct unknown_loan_records_job_state *f = job->state;
    const int64_t                          before = f->newest_record_id;
    TRY(record_last_id(job->db, &f->newest_record_id));
    const bool    is_quiet = f->newest_record_id == before;
    const int64_t until_ms = is_quiet ? INT64_MAX : time_to_ms(clock_now()) - BEHIND_MS;
    TRY(unmatched_records_check_next_batch(job->bank, job->db, until_ms, did_work));
    if (!*did_work) return write_csv_of_records_of_unknown_loans(job);
    f->report_cutoff_ms = 0;
    return GZ_OK;
}

static int64_t find_and_report_records_of_unknown_loans(struct job *job)
{
    bool              did_work = false;
    const enum gz_err e = check_next_records_for_unknown_loans(job, &did_work);
    if (e == GZ_OK) return did_work ? PAUSE_MS : POLL_MS;
    if (e != GZ_BUSY) log_line(LOG_WARNING, "strays", "the look waits: %s", err_name(e));
    return AGAIN_MS;
}

const struct background_job_definition unmatched_records_job = {
    .run_once = find_and_report_records_of_unknown_loans,
    .options_size = sizeof(struct unmatched_records_job_options),
    .state_size = sizeof(struct unknown_loan_records_job_state),
};
