/* The thread that keeps the index from persons to their loans (app/loan/loan_people.h) and each
 * loan's sub-branch (app/loan/loan_reach.h): at its start of what is there already, then of what
 * comes. Before the first it completes the numbers of loans that an earlier version has recorded
 * (app/record/loan_number.h). */
#pragma once
#include "app/bank.h"

struct people_job;
enum gz_err people_job_open(const struct bank *bank, struct people_job **out);
void        people_job_close(struct people_job **j); /* for DEFER; ends the thread */
