/* The words of a message about alarms: of each its level, sentence, code, subject, remedy and link.
 * It names roles, and never a person. */
#pragma once
#include "base/buf.h"
#include "compliance/alarm_step.h"

struct alarm_line {
    const struct alarm *alarm;
    unsigned            roles;      /* who has to know, as alarm_roles_to_tell says */
    bool                is_unheard; /* nobody has noted it in its time */
};
struct alarm_digest {
    const char              *pages_url;
    const struct alarm_line *lines; /* at least one; the gravest first */
    size_t                   lines_n;
    size_t                   text_max; /* bytes; what does not fit is counted in the last line */
};
enum gz_err alarm_digest_write(const struct alarm_digest *d, struct buf *subject, struct buf *text);
