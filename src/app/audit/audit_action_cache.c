#include "app/audit/audit_action_cache.h"

#include "host/turn.h"

/* The cache stores one code per audit log line: CODE_UNREAD if the line was not read yet,
 * CODE_UNNAMED if its action is unknown, or else CODE_FIRST plus the action's index in
 * audit_names. */
enum { CODE_UNREAD, CODE_UNNAMED, CODE_FIRST };
/* A line more than this far beyond the cache's end is not cached, so that a forged line number
 * cannot exhaust memory. Searches read such lines from the database. */
enum { GAP_MAX = 1000000 };

void audit_action_cache_init(struct audit_action_cache *cache)
{
    *cache = (struct audit_action_cache){0};
    (void)pthread_mutex_init(&cache->lock, NULL);
}

void audit_action_cache_fini(struct audit_action_cache *cache)
{
    buf_fini(&cache->action_code_by_line);
}

static int64_t count_cached_lines(const struct audit_action_cache *cache)
{
    return (int64_t)(cache->action_code_by_line.n / sizeof(uint16_t));
}

enum gz_err audit_action_cache_put(struct audit_action_cache *cache, const struct audit_line *line)
{
    static const uint16_t                   unread = CODE_UNREAD;
    const struct audit_action_display_name *name =
        audit_action_find_display_name(audit_line_get_action(line->json));
    TURN_TAKE(cache->lock);
    if (line->line_number < 1 || line->line_number > count_cached_lines(cache) + GAP_MAX)
        return GZ_OK;
    while (count_cached_lines(cache) < line->line_number)
        TRY(buf_add(&cache->action_code_by_line,
                    (struct bytes){(const uint8_t *)&unread, sizeof unread}));
    uint16_t *codes = (void *)cache->action_code_by_line.p;
    codes[line->line_number - 1] =
        (uint16_t)(name == NULL ? CODE_UNNAMED : CODE_FIRST + (name - audit_names));
    return GZ_OK;
}

bool audit_action_cache_get(struct audit_action_cache *cache, int64_t line_number,
                            const struct audit_action_display_name **out)
{
    TURN_TAKE(cache->lock);
    const uint16_t *codes = (const void *)cache->action_code_by_line.p;
    const uint16_t  code = line_number < 1 || line_number > count_cached_lines(cache)
                               ? CODE_UNREAD
                               : codes[line_number - 1];
    *out = code < CODE_FIRST ? NULL : &audit_names[code - CODE_FIRST];
    return code != CODE_UNREAD;
}
