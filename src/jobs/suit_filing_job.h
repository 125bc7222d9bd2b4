/* The job that files approved suits with the court and polls their status. */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "app/litigation/litigation_context_pool.h"
#include "jobs/job.h"

/* The job that files suits with the court. Wake it when there is something new to file. At
 * start-up, it marks filings that were interrupted by the shutdown as unanswered. */
extern const struct background_job_definition filing_job;
struct filing_job_options {
    const struct court     *court;
    struct litigation_pool *suits;         /* NULL if suits are not configured. */
    int64_t                 read_every_ms; /* How often to read the court's list of filings. */
};

/* Makes the job fetch all of this bank's filings from the court now, and waits until the missing
 * ones are imported. Returns GZ_BUSY after `ms` milliseconds, but the job carries on. */
enum gz_err filing_job_list(struct job *job, int64_t ms);
