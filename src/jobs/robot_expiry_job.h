/* The thread that removes what robots have left behind once its time is over: pictures and files
 * some days after their task has ended, its steps and outcome after a year. */
#pragma once
#include "store/db/db_pool.h"

enum { ROBOT_TASK_DAYS = 365 };

struct robot_expiry_job;
enum gz_err robot_expiry_job_open(struct db_pool *pool, int files_days,
                                  struct robot_expiry_job **out);
void        robot_expiry_job_close(struct robot_expiry_job **j); /* for DEFER; ends the thread */
