/* The job that sends alarms by mail and chat, at the bank and on the court platform. It has its own
 * thread, so a hung mail server does not delay raising alarms, and a busy database does not delay
 * the messages. */
#pragma once
#include "app/reminder_mail_and_chat_settings.h"
#include "jobs/job.h"

/* Interrupting the job aborts a message that is being sent. */
extern const struct background_job_definition alarm_message_job;
struct alarm_message_job_options {
    struct reminder_channels channels;
    /* The folder in which the job records which messages it has sent. */
    const char              *folder;
};
