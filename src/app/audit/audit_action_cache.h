/* Caches in memory which action each audit log line records, so that a search by action need not
 * read the lines. The action is not stored in a database column, because stored lines never change
 * while action names may. The cache is filled when the log is verified at start-up. Thread-safe. */
#pragma once
#include <pthread.h>

#include "store/people/audit_line.h"

struct audit_action_cache {
    pthread_mutex_t lock;
    struct buf      action_code_by_line; /* a uint16_t action code for each audit log line */
};
void        audit_action_cache_init(struct audit_action_cache *cache);
void        audit_action_cache_fini(struct audit_action_cache *cache);
enum gz_err audit_action_cache_put(struct audit_action_cache *cache, const struct audit_line *line);
/* Looks up the action of the audit log line with this number, and returns false if that line is not
 * cached yet. *out is NULL if the action has no name. */
bool        audit_action_cache_get(struct audit_action_cache *cache, int64_t line_number,
                                   const struct audit_action_display_name **out);
