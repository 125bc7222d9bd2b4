/* The job that delivers the records of sued loans to the court. The job has its own thread, so a
 * large loan delays neither a filing nor the polling of filings' status. */
#pragma once
#include "app/litigation/filing/court_client.h"
#include "app/litigation/litigation_context_pool.h"
#include "jobs/job.h"

extern const struct background_job_definition record_delivery_job;
struct record_delivery_job_options {
    const struct court     *court;
    struct litigation_pool *suits; /* NULL: litigation is not configured. */
    /* How often the bank polls the court for the status of its filings. */
    int64_t                 read_every_ms;
    void                   *ctx;
    /* Called when the job has stored new records that must be put on the blockchain. */
    void (*recorded)(void *ctx);
};
