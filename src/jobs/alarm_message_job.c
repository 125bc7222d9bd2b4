#include "jobs/alarm_message_job.h"

#include "app/operation/send_alarm_notifications.h"

/* The longest pause between two checks for alarm messages to send. Checking this often stays within
 * the chat services' rate limits. */
enum { MESSAGES_MS_MAX = 5 * 1000 };

static int64_t send_alarm_messages(struct job *job)
{
    const struct alarm_message_job_options *o = job->options;
    const enum gz_err e = alarm_notifications_send_due(job->state, clock_now());
    if (e != GZ_OK && e != GZ_BUSY) log_line(LOG_ERROR, "alarms", "no messages: %s", err_name(e));
    return o->channels.every_ms < MESSAGES_MS_MAX ? o->channels.every_ms : MESSAGES_MS_MAX;
}

static enum gz_err open_alarm_messenger(struct job *job)
{
    struct alarm_message_job_options *o = job->options;
    struct alarm_notification_sender *messenger = job->state;
    o->channels.mail.connection.is_shutting_down = o->channels.chat.connection.is_shutting_down =
        &job->is_ending;
    *messenger =
        (struct alarm_notification_sender){.channels = &o->channels, .pool = job->bank->pool};
    return alarm_notification_sender_open(messenger, o->folder);
}

static void close_alarm_messenger(struct job *job)
{
    alarm_notification_sender_close(job->state);
}

const struct background_job_definition alarm_message_job = {
    .run_once = send_alarm_messages,
    .options_size = sizeof(struct alarm_message_job_options),
    .state_size = sizeof(struct alarm_notification_sender),
    .needs_no_db_session = true,
    .runs_during_outage = true,
    .prepare = open_alarm_messenger,
    .release = close_alarm_messenger,
};
