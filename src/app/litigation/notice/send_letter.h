/* An officer says that a letter has left, and later how it has fared. Each is fixed as a
 * loan.notice with the letter's number: the first with the very letter and 待回执, the second with
 * the outcome. Only an arrival counts for the claim and is named in a complaint, so one letter is
 * one reminder.
 *
 * Refusals have a sentence in *why. GZ_CONFLICT: it was said already, or is too early; others as in
 * kept_letters.h and enter_record.h. The caller has the new records published. */
#pragma once
#include "app/litigation/notice/kept_letters.h"

enum letter_way { LETTER_BY_POST, LETTER_BY_MESSAGE, LETTER_BY_HAND };
enum { LETTER_TRACKING_MIN = 6, LETTER_TRACKING_MAX = 30 };

/* Days lie between that of the step before and today. */
struct letter_sending {
    enum letter_way way;
    struct date     on;
    struct bytes    tracking; /* by post: the carrier's number */
    struct bytes    phone;    /* by message */
    struct bytes    receipt;  /* by hand, which is its arrival too: as below */
};
enum gz_err letter_send(const struct letter_desk *d, struct bytes number,
                        const struct letter_sending *s, struct buf *why);

struct letter_outcome {
    enum letter_state state; /* arrived, refused or returned */
    struct date       on;
    /* A PDF, JPEG or PNG. An arrival needs one, unless a gateway has reported it. Courts are given
     * a record's first file, so there it stands behind the letter; the second is it alone. */
    struct bytes      receipt;
};
enum gz_err letter_report(const struct letter_desk *d, struct bytes number,
                          const struct letter_outcome *o, struct buf *why);
