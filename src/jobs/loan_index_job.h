/* The thread that keeps up the index by which staff find loans (app/loan/find_loans.h). After an
 * upgrade it begins with the oldest record. */
#pragma once
#include "app/bank.h"

struct loan_index_job;
enum gz_err loan_index_job_open(const struct bank *bank, struct loan_index_job **out);
void        loan_index_job_close(struct loan_index_job **j); /* for DEFER; ends the thread */
