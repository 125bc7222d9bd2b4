/* The thread that looks once, after a bank's start, for originals that no record has, and removes
 * the old ones (blob_sweep_orphans). It asks the database of every original ever recorded, which
 * the ports do not wait for. */
#pragma once
#include "app/bank.h"

struct sweep_job;
/* Only where the database is not older than the log. */
enum gz_err sweep_job_open(const struct bank *bank, struct sweep_job **out);
void        sweep_job_close(struct sweep_job **j); /* for DEFER; breaks the look off */
