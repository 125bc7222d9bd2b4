/* The thread that files with the court what was approved, and reads what has become of it. */
#pragma once
#include "app/bank.h"
#include "app/litigation/filing/court_client.h"
#include "app/litigation/litigation_pool.h"

struct filing_job;
struct filing_job_options {
    const struct bank      *bank;
    const struct court     *court;
    struct litigation_pool *suits;         /* NULL: they are not set up */
    int64_t                 read_every_ms; /* the court's list */
};
/* What was under way when the last process ended has no answer from here on. */
enum gz_err filing_job_open(const struct filing_job_options *o, struct filing_job **out);
void        filing_job_wake(struct filing_job *j); /* there is something new to file */
/* Has the court's whole list read now, whatever is unknown here taken over, and waits for that.
 * GZ_BUSY: not within ms; it is done as soon as the court answers. */
enum gz_err filing_job_list(struct filing_job *j, int64_t ms);
void        filing_job_close(struct filing_job **j); /* for DEFER; ends the thread */
