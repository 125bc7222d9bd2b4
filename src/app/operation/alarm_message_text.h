/* Writes the text of an alarm message: each alarm's level, description, code, subject, remedy and
 * link. It names roles, never a person. */
#pragma once
#include "base/buf.h"
#include "compliance/alarm_state_machine.h"

struct alarm_digest_entry {
    const struct alarm *alarm;
    unsigned            roles;             /* the roles that must act, from alarm_roles_to_notify */
    bool                is_unacknowledged; /* nobody has acknowledged the alarm in time */
};
struct alarm_digest {
    /* The base URL for links to the alarms page. NULL on the court platform, which has no such
     * page, so that its messages name shell commands instead. */
    const char                      *pages_url;
    const struct alarm_digest_entry *lines; /* the alarms: at least one, the most severe first */
    size_t                           lines_n;
    /* The message's size limit in bytes. A last line counts the alarms that do not fit. */
    size_t                           text_max;
};
enum gz_err alarm_digest_write(const struct alarm_digest *d, struct buf *subject, struct buf *text);
