/* The thread that puts together what robots have collected, once a round is over
 * (app/robot/gather_round.h). */
#pragma once
#include "app/robot/gather_round.h"

struct gather_job;
/* g->reader: not open; only its names are taken. g->office: but for its db. */
enum gz_err gather_job_open(const struct gathering *g, struct gather_job **out);
/* A task is over: there may be something to do. */
void        gather_job_wake(struct gather_job *j);
void        gather_job_close(struct gather_job **j); /* for DEFER; ends the thread */
