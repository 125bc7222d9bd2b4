/* The thread that takes the databases' logs back into their files, so that nobody who commits waits
 * for it. */
#pragma once
#include "store/db/db_pool.h"

struct wal_job;

/* GZ_MEMORY, or as db_set_keeper. */
enum gz_err wal_job_open(struct db_pool *pool, struct wal_job **out);
void        wal_job_close(struct wal_job **j); /* for DEFER; ends the thread */
