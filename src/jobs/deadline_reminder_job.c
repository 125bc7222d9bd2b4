#include "jobs/litigation_jobs.h"

#include "host/alarm.h"
#include "host/host.h"

struct deadline_reminder_job_state {
    /* A copy of the mail and chat settings, whose connections abort when the job ends. */
    struct reminder_channels channels;
    bool                     has_skipped_first_run;
};

/* The first call sends nothing. That leaves time to process what happened while the server was
 * down, before any reminder goes out. */
static int64_t send_deadline_reminders(struct job *job)
{
    struct reminder_job_options        *o = job->options;
    struct deadline_reminder_job_state *s = job->state;
    const enum gz_err                   e =
        s->has_skipped_first_run ? staff_reminders_send_due(&o->reminding, clock_now()) : GZ_OK;
    s->has_skipped_first_run = true;
    if (e == GZ_OK) alarm_clear(ALARM_MESSAGE_FAILS, "reminders");
    if (e != GZ_OK && e != GZ_BUSY && !outage_explains(e))
        alarm_raise(ALARM_MESSAGE_FAILS, "reminders", "reminders",
                    "nobody is told of last days: %s", err_name(e));
    return s->channels.every_ms;
}

static enum gz_err prepare_reminder_mail_and_chat_connections(struct job *job)
{
    struct reminder_job_options        *o = job->options;
    struct deadline_reminder_job_state *s = job->state;
    s->channels = *o->reminding.channels;
    s->channels.mail.connection.is_shutting_down = s->channels.chat.connection.is_shutting_down =
        &job->is_ending;
    o->reminding.channels = &s->channels;
    return GZ_OK;
}

const struct background_job_definition reminder_job = {
    .run_once = send_deadline_reminders,
    .options_size = sizeof(struct reminder_job_options),
    .state_size = sizeof(struct deadline_reminder_job_state),
    .needs_no_db_session = true,
    .prepare = prepare_reminder_mail_and_chat_connections,
};
