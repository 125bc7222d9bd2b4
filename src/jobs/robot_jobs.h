/* The bank's background jobs for RPA robots. Callers leave the database session in the options
 * unset, because each job fills in its own. */
#pragma once
#include "app/robot/gather_task_results.h"
#include "app/robot/robot_task_control.h"
#include "jobs/job.h"

/* The job that orders RPA robots to collect the data for a lawsuit, once for each loan that falls
 * into default. The robots start at a configured time of day, when the legacy systems are less
 * busy. An invalid time fails with GZ_MALFORMED when the job starts. */
extern const struct background_job_definition robot_collect_job;
struct robot_collect_job_options {
    struct robot_task_context office;
    /* The time of day from which robots may start, such as "20:00", in Beijing time. */
    struct bytes              from;
};

/* Combines the results of a loan's robot tasks once they have all ended. Wake it when a task has
 * ended. */
extern const struct background_job_definition robot_results_job;
struct robot_results_job_options {
    /* The settings for merging the robots' results. Leave their OCR reader unset; the job sets
     * it. */
    struct robot_result_gathering_context gathering;
    /* The OCR reader for scanned documents. The caller need not open it. */
    struct document_ocr_reader            reader;
};

/* The job that follows filings made by robots on courts' websites. It updates each filing with its
 * robot task's outcome, and periodically orders robots to check the filing's status. Wake the job
 * when a robot task has ended. */
extern const struct background_job_definition court_website_job;
struct court_website_job_options {
    struct robot_task_context office;
    int64_t                   poll_interval_ms; /* How often to check each pending filing. */
};

/* The job that deletes a robot task's screenshots and files a configured number of days after the
 * task ends, and its steps and outcome after a year. */
extern const struct background_job_definition robot_expiry_job;
struct robot_expiry_job_options {
    int files_days;
};
enum { ROBOT_TASK_DAYS = 365 };
