/* Reminds staff of deadlines that nobody has looked at. Each person gets one digest by e-mail, and
 * the bank's group chat gets one too (docs/ops/monitoring.md). */
#pragma once
#include "app/litigation/lists/deadline_cache.h"
#include "app/litigation/litigation_context.h"
#include "app/reminder_mail_and_chat_settings.h"

struct staff_reminder_context {
    const struct bank              *bank;
    struct deadline_cache          *deadline_cache;
    const struct reminder_channels *channels;
    void                           *ctx;
    /* Returns the bank's display name for users of this organisational unit. Access checks use it
     * as the lender of a loan whose contract names no lender. */
    struct bytes (*bank_name_of_unit)(void *ctx, struct bytes unit);
    /* The retry state for each mailbox, and then for the bank's group chat. Initially zero. */
    struct reminder_retry_backoff retries[MAILBOXES_MAX + 1];
};

/* Sends the reminders that are due. A message counts as delivered once its server has accepted it.
 * A failed message raises an alarm and is retried in a later call. GZ_BUSY: the process is
 * stopping, or the database is busy. */
enum gz_err staff_reminders_send_due(struct staff_reminder_context *r, struct time now);
