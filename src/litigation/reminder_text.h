/* The words of a message about last days. A line has no place for a name, a sum or a contract's
 * number, so none can leave the bank by it. Pure. */
#pragma once
#include "base/buf.h"
#include "litigation/reminder.h"

struct reminder_line {
    const char          *loan;        /* its handle */
    const char          *suit;        /* the reference; "": the duty is done on the loan's page */
    const char          *code, *kind; /* "limitation", "诉讼时效" */
    struct date          last;
    enum reminder_reason reason;
    bool                 is_uncounted; /* its day is only today's, and its handle may be "" */
    const char          *advice;       /* what to do, where the kind does not say it; may be NULL */
};

struct reminder_digest {
    const char           *pages_url; /* without a slash at its end */
    struct date           today;
    struct reminder_line *lines;
    size_t                lines_n;  /* at least 1 */
    size_t                size_max; /* of the text in bytes: further lines are only counted */
};

/* Sorts the lines: what can still be saved comes first, by its last day. The subject is also the
 * first line of the text. */
enum gz_err reminder_digest_write(const struct reminder_digest *d, struct buf *subject,
                                  struct buf *text);
