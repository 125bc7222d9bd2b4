/* When each recipient was last sent a reminder of a to-do item. The table holds no personal data,
 * and losing a row only causes one extra message. */
#pragma once
#include "store/db/db.h"

/* A special recipient name. A row with this recipient stores since when a to-do item has been
 * waiting unopened. */
#define REMINDER_UNSEEN_MARK ""

/* The buffer size for a to-do item's identifier, including the NUL. */
enum { REMINDER_TODO_SIZE = 160 };

struct sent_reminder {
    const char *recipient, *todo_key;
    int64_t     at_s;
};

/* Records when a recipient was reminded of a to-do item. This function and
 * sent_reminders_delete_before require a transaction. */
enum gz_err sent_reminder_put(struct db *db, const struct sent_reminder *m);
enum gz_err sent_reminders_delete_before(struct db *db, const char *recipient, int64_t before_s);

typedef enum gz_err (*sent_reminder_visitor)(void *ctx, const struct sent_reminder *m);
enum gz_err sent_reminders_list(struct db *db, const char *recipient, sent_reminder_visitor visit,
                                void *ctx);
