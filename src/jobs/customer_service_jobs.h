/* The bank's background jobs that index customers' loans and send customers reminders. */
#pragma once
#include "app/litigation/settings_shelf.h"
#include "app/people/customer_message_webhook.h"
#include "jobs/job.h"

/* The job that indexes loans by the persons involved and by the bank's sub-branch. It first merges
 * loans that were stored separately although they have the same contract number. */
extern const struct background_job_definition person_index_job;

/* The job that looks through all loans for customers to remind, and sends their messages to the
 * bank's mobile app. If no webhook URL is configured, the job only deletes old messages. */
extern const struct background_job_definition customer_reminder_job;
struct customer_reminder_job_options {
    struct settings_shelf          *settings_store;
    struct customer_message_webhook webhook; /* The job creates this webhook's HTTP client. */
    int64_t                         scan_interval_ms;
};
