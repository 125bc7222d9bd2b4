/* The job that files approved suits with the court, and reads what has become of them. */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "app/litigation/litigation_pool.h"
#include "jobs/job.h"

/* Filings that were under way when the last process ended count as unanswered once it opens. Wake
 * it when there is something new to file. */
extern const struct job_kind filing_job;
struct filing_job_options {
    const struct court     *court;
    struct litigation_pool *suits;         /* NULL: they are not set up */
    int64_t                 read_every_ms; /* the court's list */
};

/* Makes the job read the court's whole list now and take over unknown filings, and waits for that.
 * GZ_BUSY: it took longer than ms. The job still does it as soon as the court answers. */
enum gz_err filing_job_list(struct job *job, int64_t ms);
