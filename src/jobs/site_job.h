/* The thread between robots and suits on courts' sites: takes what became of each task into its
 * filing, and sends robots for news once it is time. */
#pragma once
#include "app/robot/robot_office.h"

struct site_job;
/* office: but for its db. look_every_ms: so often each filing is looked at while its court has
 * something before it. */
enum gz_err site_job_open(const struct robot_office *office, int64_t look_every_ms,
                          struct site_job **out);
void        site_job_wake(struct site_job *j);   /* a task is over */
void        site_job_close(struct site_job **j); /* for DEFER; ends the thread */
