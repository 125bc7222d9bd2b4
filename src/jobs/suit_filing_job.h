/* The job that files approved suits with the court and polls their status. */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "app/litigation/litigation_context_pool.h"
#include "jobs/job.h"

/* The job that files suits with the court. At start-up, filings that were being sent when the
 * server stopped are marked as having no reply yet. Wake the job when there is something new to
 * file. */
extern const struct background_job_definition filing_job;
struct filing_job_options {
    const struct court     *court;
    struct litigation_pool *suits;         /* NULL if suits are not configured. */
    int64_t                 read_every_ms; /* How often to read the court's list of filings. */
};

/* Makes the job fetch the court's complete list of this bank's filings now, and waits until the
 * filings unknown to the bank are imported. Returns GZ_BUSY if that takes longer than `ms`; the job
 * then still fetches the list as soon as the court answers. */
enum gz_err filing_job_list(struct job *job, int64_t ms);
