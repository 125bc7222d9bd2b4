/* Copies the audit log to the host's syslog socket, without personal data. A file remembers the
 * last line sent, so lines wait in the database while nobody listens. */
#pragma once
#include "store/people/audit_line.h"

struct audit_syslog {
    const char *socket_path;
    const char *folder; /* Holds the position's file. The machines of a pair share it. */
    bool        has_position;
    struct audit_chain_head sent;
};
/* Sends the next lines, at most `lines_max`. Returns GZ_IO if the socket did not take one. */
enum gz_err audit_syslog_send(struct audit_syslog *s, struct db *db, int64_t lines_max);
