/* Caches in memory which action each audit log line records, so that a search by action need not
 * read the lines. The action is not stored in a database column, because stored lines never change
 * while action names may. The cache is filled when the log is verified at start-up. Thread-safe. */
#pragma once
#include <pthread.h>

#include "store/people/audit_line.h"

struct audit_action_cache {
    pthread_mutex_t lock;
    struct buf      lines; /* Six bytes for each line: its action, day and caller. */
};
void        audit_action_cache_init(struct audit_action_cache *cache);
void        audit_action_cache_fini(struct audit_action_cache *cache);
enum gz_err audit_action_cache_put(struct audit_action_cache *cache, const struct audit_line *line);
/* Looks up the action of the audit log line with this number, and returns false if that line is not
 * cached yet. *out is NULL if the action has no name. */
bool        audit_action_cache_get(struct audit_action_cache *cache, int64_t line_number,
                                   const struct audit_action_display_name **out);

enum { AUDIT_DAYS_N = UINT16_MAX + 1 };
/* Sets days[d] for each day d since 1970 on which `actor` (anybody, if empty) may have done one of
 * the wanted actions. `wanted` parallels audit_names. Returns false if the cache cannot tell, as
 * when it has fewer than `lines_n` lines. */
bool audit_action_cache_mark_days(struct audit_action_cache *cache, int64_t lines_n,
                                  const bool *wanted, struct bytes actor, bool days[AUDIT_DAYS_N]);

/* Adds the lines that were written since the last verification, as far as one read goes. */
enum gz_err audit_action_cache_catch_up(struct audit_action_cache *cache, struct db *db);
