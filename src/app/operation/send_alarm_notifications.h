/* Sends digests of the active alarms to the responsible staff and to the group chat
 * (docs/ops/monitoring.md). The record of sent messages is kept in memory and mirrored to a file,
 * so notifications keep working when the database or the disk fails. */
#pragma once
#include "app/operation/file_backed_json.h"
#include "app/reminder_mail_and_chat_settings.h"
#include "store/db/db_pool.h"

enum {
    /* If an already reported alarm reappears this soon after a restart, it counts as the same
     * alarm. */
    ALARM_RETURN_MS = 10 * 60 * 1000,
    ALARM_RETRY_MS_MAX = 5 * 60 * 1000,
};

struct alarm_notification_sender {
    const struct reminder_channels *channels;
    struct db_pool                 *pool; /* for looking up the mail recipients' staff roles */
    /* The stored record of which alarms were sent to which recipients:
     * {"roles": {ACCOUNT: roles}, "alarms": {"CODE SUBJECT": {"level", "since", "noted"
     * (acknowledged), "told": {RECIPIENT: [time sent, roles]}}}} */
    struct file_backed_json         sent_state;
    /* the names of the alarms that have been active in this process */
    json_t                         *seen_alarms;
    int64_t                         begun_ms;
    /* The retry state of each mailbox, followed by that of the group chat. */
    struct reminder_retry_backoff   retries[MAILBOXES_MAX + 1];
    struct reminder_retry_backoff   save_retry;
};
/* Loads the record of sent alarm messages from `folder`. The caller has zeroed *m and set its
 * `channels` and its database `pool`. */
enum gz_err alarm_notification_sender_open(struct alarm_notification_sender *m, const char *folder);
void        alarm_notification_sender_close(struct alarm_notification_sender *m);
/* Sends all alarm notifications that are due. A message counts as sent once the mail or chat server
 * has accepted it. A failed message raises an alarm itself and is retried in a later call. GZ_BUSY:
 * the process is shutting down. */
enum gz_err alarm_notifications_send_due(struct alarm_notification_sender *m, struct time now);
