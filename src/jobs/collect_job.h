/* The thread that sends robots for what suits need: each loan that comes into default is collected
 * once by itself, when old systems have less to do. Staff can ask for it sooner, or again. */
#pragma once
#include "app/robot/robot_office.h"

struct collect_job;
/* office: but for its db. from: "20:00", not before clocks in Beijing show it. GZ_MALFORMED: it is
 * no such time. */
enum gz_err collect_job_open(const struct robot_office *office, struct bytes from,
                             struct collect_job **out);
void        collect_job_close(struct collect_job **j); /* for DEFER; ends the thread */
