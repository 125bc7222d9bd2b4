/* The bank's jobs that serve robots. Each puts its own session into its copy of the office. */
#pragma once
#include "app/robot/gather_round.h"
#include "app/robot/robot_office.h"
#include "jobs/job.h"

/* Sends robots once for each loan that comes into default, at an hour when the old systems have
 * less to do. Opening it fails with GZ_MALFORMED if `from` is not a time of day. */
extern const struct job_kind collect_job;
struct collect_job_options {
    struct robot_office office;
    struct bytes        from; /* "20:00", in Beijing time */
};

/* Puts together what robots have collected in a round. Wake it when a task has ended. */
extern const struct job_kind gather_job;
struct gather_job_options {
    struct gathering    gathering; /* the job points it to the reader */
    struct paper_reader reader;    /* not open yet */
};

/* Enters the outcome of each task on a court's site into its filing, and sends robots for news when
 * it is time. Wake it when a task has ended. */
extern const struct job_kind site_job;
struct site_job_options {
    struct robot_office office;
    int64_t             look_every_ms; /* for each filing that is pending at its court */
};

/* Removes a task's pictures and files some days after it has ended, and its steps and outcome after
 * a year. */
extern const struct job_kind robot_expiry_job;
struct robot_expiry_job_options {
    int files_days;
};
enum { ROBOT_TASK_DAYS = 365 };
