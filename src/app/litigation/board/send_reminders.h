/* Tell staff of the last days at which nobody has looked: one digest to each of them, and one to
 * the bank's chat (docs/reminders.md). */
#pragma once
#include "app/litigation/board/days_board.h"
#include "app/litigation/litigation.h"
#include "host/chat_message.h"
#include "host/mail_message.h"

enum { MAILBOXES_MAX = 500 };

struct mailbox {
    const char *account, *address;
};

struct reminder_ways {
    struct mail_server mail;
    size_t             mailboxes_n; /* 0: no mail */
    struct mailbox     mailboxes[MAILBOXES_MAX];
    struct chat_hook   chat; /* its url "": no chat */
    int                first_minute, last_call_minute;
    int64_t            every_ms;
    struct buf         pages_url;                       /* with NUL */
    struct buf         password, chat_url, chat_secret; /* what mail and chat point into */
};

static inline bool reminder_ways_exist(const struct reminder_ways *w)
{
    return w->mailboxes_n > 0 || w->chat.link.url[0] != 0;
}

struct reminding {
    const struct bank          *bank;
    struct days_board          *board;
    const struct reminder_ways *ways;
    void                       *ctx;
    struct bytes (*house)(void *ctx, struct bytes unit); /* of a permit */
    /* Of each mailbox, then of the chat; {0} at first. */
    struct reminder_retry {
        int64_t at_ms, wait_ms; /* by the monotonic clock */
    } retries[MAILBOXES_MAX + 1];
};

/* One round. A message counts as told once its server has taken it; one that fails is an alarm in
 * the log, and is tried in a later round. GZ_BUSY: the process ends, or the store is busy. */
enum gz_err reminders_send(struct reminding *r, struct time now);
