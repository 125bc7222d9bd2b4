/* The background jobs of the court platform. */
#pragma once
#include "app/court/case_system/case_system_sync.h"
#include "app/court/filer_callback_sender.h"
#include "jobs/job.h"

/* The job that notifies filers of status changes. Wake the job when a filing has changed. */
extern const struct background_job_definition callback_job;
struct callback_job_options {
    /* Notifies filers of status changes. Leave its HTTP client unset; the job creates it. */
    struct callback_sender teller;
};

/* The job that rechecks evidence awaiting confirmation on the chain, compares suits with their
 * evidence, ends publications, and removes files that no filing refers to. Wake it when a filing
 * has changed. */
extern const struct background_job_definition filing_upkeep_job;
struct filing_upkeep_job_options {
    const struct court *court;
};

/* The job that updates each suit's list of case documents when the list is outdated. Wake the job
 * when a filing has changed. */
extern const struct background_job_definition file_list_job;
struct file_list_job_options {
    const struct court *court;
};

/* The job that sends filings approved by clerks to the court's case management system, and stores
 * the case events that this system reports. Wake the job after an approval. */
extern const struct background_job_definition case_system_job;
struct case_system_job_options {
    const struct court              *court;
    const struct case_system_config *system;
};

/* The job that uploads files and corrections to the courts' case management system, and downloads
 * the documents that this system has announced. Without such a system, clerks do this work. */
extern const struct background_job_definition case_upload_job;
struct case_upload_job_options {
    const struct court              *court;
    const struct case_system_config *system;
};

/* The job that simulates a court on a sandbox (test) platform, by giving each filing a
 * predetermined outcome. */
extern const struct background_job_definition sandbox_job;
struct sandbox_job_options {
    const struct court *court;
};
