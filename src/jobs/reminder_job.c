#include "jobs/reminder_job.h"

#include <stdlib.h>

#include "host/alarm.h"
#include "host/host.h"
#include "jobs/job.h"

struct reminder_job {
    struct reminding     reminding;
    struct reminder_ways ways; /* borrows the caller's texts */
    _Atomic bool         is_ending;
    bool                 has_waited;
    struct worker       *worker;
};

/* The first round only waits, so that what came during a stop is known before anybody is told. */
static int64_t run_reminder_round(void *ctx)
{
    struct reminder_job *j = ctx;
    const enum gz_err    e = j->has_waited ? reminders_send(&j->reminding, clock_now()) : GZ_OK;
    j->has_waited = true;
    if (e == GZ_OK) alarm_clear(ALARM_MESSAGE_FAILS, "reminders");
    if (e != GZ_OK && e != GZ_BUSY && !outage_explains(e))
        alarm_raise(ALARM_MESSAGE_FAILS, "reminders", "reminders",
                    "nobody is told of last days: %s", err_name(e));
    return j->ways.every_ms;
}

enum gz_err reminder_job_open(const struct reminding *r, struct reminder_job **out)
{
    DEFER(reminder_job_close) struct reminder_job *j = calloc(1, sizeof *j);
    if (j == NULL) return GZ_MEMORY;
    j->ways = *r->ways;
    j->ways.mail.link.is_ending = j->ways.chat.link.is_ending = &j->is_ending;
    j->reminding = *r;
    j->reminding.ways = &j->ways;
    TRY(job_start(run_reminder_round, j, &j->worker));
    *out = j;
    j = NULL;
    return GZ_OK;
}

void reminder_job_close(struct reminder_job **j)
{
    if (*j == NULL) return;
    (*j)->is_ending = true;
    worker_stop(&(*j)->worker);
    free(*j);
    *j = NULL;
}
