/* Writes the text of a reminder about deadlines. The input has no field for a person's name, an
 * amount or a contract number, so a reminder cannot leak any of them. Pure. */
#pragma once
#include "base/buf.h"
#include "litigation/deadline_reminder_schedule.h"

struct reminder_message_deadline {
    const char          *loan_id;
    /* "" if there is no suit; the reminder then links to the loan's page */
    const char          *suit_reference;
    /* The deadline's type as a code ("limitation") and as a Chinese label */
    const char          *code, *label;
    struct date          due_on;
    enum reminder_reason reason;
    /* The deadline could not be calculated, so its due date is shown as today. The loan's ID may
     * then be "". */
    bool                 is_uncalculated;
    const char          *advice; /* what to do, if the deadline's label does not say; may be NULL */
};

struct deadline_reminder_message {
    const char                       *web_ui_url; /* the web UI's URL, without a trailing slash */
    struct date                       today;
    struct reminder_message_deadline *lines;
    size_t                            lines_n; /* the number of deadlines in `lines`; at least 1 */
    /* The size limit of the message in bytes. Deadlines that do not fit are only counted. */
    size_t                            size_max;
};

/* Writes the message, and sorts d->lines by date. Deadlines that have not passed come first. The
 * subject is also the first line of the text. */
enum gz_err reminder_message_write(const struct deadline_reminder_message *d, struct buf *subject,
                                   struct buf *text);
