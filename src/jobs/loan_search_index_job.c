#include "jobs/litigation_jobs.h"

#include "app/litigation/suit/find_loans.h"
#include "host/host.h"
#include "store/litigation/loan_change_feed.h"

enum {
    PAUSE_MS = 5,
    POLL_MS = 1000,
    AGAIN_MS = 10 * 1000,
    /* This many new records since the last poll mean that a batch file is being imported. */
    STREAM_RECORDS = 200,
};

struct loan_index_job_state {
    int64_t newest_record_id; /* The ID of the newest record at the previous poll. */
};

/* Adds new records to the loan search index. It does nothing while a large batch file is being
 * imported, because the import needs the CPU and the next files will change the same loans
 * again. */
static int64_t update_loan_search_index(struct job *job)
{
    struct loan_index_job_state *x = job->state;
    const int64_t                before = x->newest_record_id;
    bool                         is_behind = false;
    enum gz_err                  e = newest_record_id_get(job->db, &x->newest_record_id);
    if (e == GZ_OK && x->newest_record_id - before < STREAM_RECORDS)
        e = loan_search_index_update(job->bank, job->db, &is_behind);
    if (e == GZ_OK) return is_behind ? PAUSE_MS : POLL_MS;
    if (e != GZ_BUSY) log_line(LOG_ERROR, "loans", "index for searches waits: %s", err_name(e));
    return AGAIN_MS;
}

const struct background_job_definition loan_index_job = {
    .run_once = update_loan_search_index, .state_size = sizeof(struct loan_index_job_state)};
