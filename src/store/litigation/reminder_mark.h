/* When somebody was last told of a duty by a message. It holds no personal data, and a mark that is
 * lost costs one message more. */
#pragma once
#include "store/db/db.h"

/* In the place of a reader: since when nobody has looked at the duty. */
#define REMINDER_UNSEEN_MARK ""

enum { REMINDER_DUTY_SIZE = 160 }; /* with NUL */

struct reminder_mark {
    const char *reader, *duty;
    int64_t     at_s;
};

/* Both in a transaction. */
enum gz_err reminder_mark_put(struct db *db, const struct reminder_mark *m);
enum gz_err reminder_marks_forget(struct db *db, const char *reader, int64_t before_s);

typedef enum gz_err (*reminder_mark_visitor)(void *ctx, const struct reminder_mark *m);
enum gz_err reminder_marks_list(struct db *db, const char *reader, reminder_mark_visitor visit,
                                void *ctx);
