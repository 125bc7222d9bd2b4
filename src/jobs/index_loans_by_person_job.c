#include "app/litigation/suit/person_index.h"
#include "jobs/customer_service_jobs.h"

#include "app/loan/join_matters.h"
#include "app/loan/loan_access_scope.h"
#include "host/host.h"

/* The job polls, because nothing notifies it when the courts have cosigned a record and so made it
 * ready for indexing. It pauses after each loan to leave CPU time for importing records. */
enum { PAUSE_MS = 20, POLL_MS = 1000, AGAIN_MS = 10 * 1000 };

static int64_t index_loans_by_person_and_bank_branch(struct job *job)
{
    bool        did_work = false, did_branches = false;
    enum gz_err e = merge_next_loans_with_same_contract_no(job->bank, job->db, &did_work);
    if (e == GZ_OK && !did_work) e = person_index_update_next_loan(job->bank, job->db, &did_work);
    if (e == GZ_OK) e = loan_branch_cache_update(job->bank, job->db, &did_branches);
    if (e == GZ_OK) return did_work || did_branches ? PAUSE_MS : POLL_MS;
    if (e != GZ_BUSY) log_line(LOG_ERROR, "people", "index of loans waits: %s", err_name(e));
    return AGAIN_MS;
}

const struct background_job_definition person_index_job = {
    .run_once = index_loans_by_person_and_bank_branch};
