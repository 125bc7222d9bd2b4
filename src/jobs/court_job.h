/* The threads of the courts' platform: one tells filers of changes; the other checks evidence that
 * waited for the chain, and removes files that no filing names. */
#pragma once
#include "app/court/tell_filer.h"

struct court_job;

/* teller: its http is the job's own; all else is the caller's until close. */
enum gz_err court_job_open(const struct teller *teller, struct court_job **out);
void        court_job_close(struct court_job **j); /* for DEFER; ends the threads */
/* A filing has changed. */
void        court_job_wake(struct court_job *j);
