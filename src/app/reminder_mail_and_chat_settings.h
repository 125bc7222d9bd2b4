/* The channels, mail and chat, through which a bank or the court platform notifies its staff of
 * alarms, and a bank also of deadlines. */
#pragma once
#include "host/chat_webhook.h"
#include "host/host.h"
#include "host/smtp_mail_sender.h"

/* The recipient name that stands for the chat channel. No account can have this name. */
#define CHAT_READER "#chat"

enum { MAILBOXES_MAX = 500, MAIL_TEXT_MAX = 32 * 1024 };

struct account_mailbox {
    const char *account, *address;
};

struct reminder_channels {
    /* True on a court's server, where last_call_minute and pages_url are unused. */
    bool                   is_at_court;
    struct mail_server     mail;
    size_t                 mailboxes_n; /* The number of mailboxes; 0 if no mail is sent. */
    struct account_mailbox mailboxes[MAILBOXES_MAX];
    struct chat_webhook    chat; /* The chat webhook. Its URL is "" if no chat is configured. */
    int                    first_minute, last_call_minute;
    int64_t                every_ms;
    struct buf             pages_url; /* the web UI's address, NUL-terminated */
    /* These buffers own the strings to which the mail and chat settings point. */
    struct buf             password, chat_url, chat_secret;
};

static inline bool reminder_channels_are_configured(const struct reminder_channels *w)
{
    return w->mailboxes_n > 0 || w->chat.connection.url[0] != 0;
}

/* When a recipient may next be sent a message, by the monotonic clock. {0} means now. */
struct reminder_retry_backoff {
    int64_t next_attempt_ms, wait_ms;
};

/* Returns true for a first failure due to a rate limit. It raises no alarm, because chat services
 * are often briefly busy. Call before reminder_retry_postpone. */
static inline bool reminder_failure_needs_no_alarm(const struct reminder_retry_backoff *r,
                                                   enum gz_err                          e)
{
    return e == GZ_LIMIT && r->wait_ms == 0;
}

/* Delays the next attempt: by initial_wait_ms at first, then twice as long each time, up to
 * max_wait_ms. */
static inline void reminder_retry_postpone(struct reminder_retry_backoff *r,
                                           int64_t initial_wait_ms, int64_t max_wait_ms)
{
    r->wait_ms = r->wait_ms == 0 ? initial_wait_ms : 2 * r->wait_ms;
    if (r->wait_ms > max_wait_ms) r->wait_ms = max_wait_ms;
    r->next_attempt_ms = clock_monotonic_ms() + r->wait_ms;
}
