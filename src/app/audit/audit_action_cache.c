#include "app/audit/audit_action_cache.h"

#define XXH_INLINE_ALL
#include <xxhash.h>

#include "host/turn.h"

/* The cache stores one code per audit log line: CODE_UNREAD if the line was not read yet,
 * CODE_UNNAMED if its action is unknown, or else CODE_FIRST plus the action's index in
 * audit_names. */
enum { CODE_UNREAD, CODE_UNNAMED, CODE_FIRST };
/* A line more than this far beyond the cache's end is not cached, so that a forged line number
 * cannot exhaust memory. Searches read such lines from the database. */
enum { GAP_MAX = 1000000 };

struct cached_line {
    uint16_t code, actor_hash;
    uint16_t day; /* 0 if the line has no day that fits. */
};

static uint16_t hash_audit_actor(struct bytes actor)
{
    return (uint16_t)XXH32(actor.p, actor.n, 0);
}

void audit_action_cache_init(struct audit_action_cache *cache)
{
    *cache = (struct audit_action_cache){0};
    (void)pthread_mutex_init(&cache->lock, NULL);
}

void audit_action_cache_fini(struct audit_action_cache *cache)
{
    buf_fini(&cache->lines);
}

static int64_t count_cached_lines(const struct audit_action_cache *cache)
{
    return (int64_t)(cache->lines.n / sizeof(struct cached_line));
}

enum gz_err audit_action_cache_put(struct audit_action_cache *cache, const struct audit_line *line)
{
    static const struct cached_line         unread = {.code = CODE_UNREAD};
    const struct audit_action_display_name *name =
        audit_action_find_display_name(audit_line_get_action(line->json));
    TURN_TAKE(cache->lock);
    if (line->line_number < 1 || line->line_number > count_cached_lines(cache) + GAP_MAX)
        return GZ_OK;
    while (count_cached_lines(cache) < line->line_number)
        TRY(buf_add(&cache->lines, (struct bytes){(const uint8_t *)&unread, sizeof unread}));
    struct cached_line *lines = (void *)cache->lines.p;
    lines[line->line_number - 1] = (struct cached_line){
        .code = (uint16_t)(name == NULL ? CODE_UNNAMED : CODE_FIRST + (name - audit_names)),
        .actor_hash = hash_audit_actor(line->actor),
        .day = (uint16_t)(line->day > 0 && line->day < AUDIT_DAYS_N ? line->day : 0)};
    return GZ_OK;
}

bool audit_action_cache_get(struct audit_action_cache *cache, int64_t line_number,
                            const struct audit_action_display_name **out)
{
    TURN_TAKE(cache->lock);
    const struct cached_line *lines = (const void *)cache->lines.p;
    const uint16_t            code = line_number < 1 || line_number > count_cached_lines(cache)
                                         ? CODE_UNREAD
                                         : lines[line_number - 1].code;
    *out = code < CODE_FIRST ? NULL : &audit_names[code - CODE_FIRST];
    return code != CODE_UNREAD;
}

bool audit_action_cache_mark_days(struct audit_action_cache *cache, int64_t lines_n,
                                  const bool *wanted, struct bytes actor, bool days[AUDIT_DAYS_N])
{
    TURN_TAKE(cache->lock);
    const struct cached_line *lines = (const void *)cache->lines.p;
    const uint16_t            actor_hash = hash_audit_actor(actor);
    if (count_cached_lines(cache) < lines_n) return false;
    for (int64_t i = 0; i < lines_n; i++) {
        if (lines[i].day == 0) return false;
        if (lines[i].code >= CODE_FIRST && wanted[lines[i].code - CODE_FIRST] &&
            (actor.n == 0 || lines[i].actor_hash == actor_hash))
            days[lines[i].day] = true;
    }
    return true;
}

static enum gz_err put_visited_line(void *cache, const struct audit_line *line)
{
    return audit_action_cache_put(cache, line);
}

static int64_t last_cached_line(struct audit_action_cache *cache)
{
    TURN_TAKE(cache->lock);
    return count_cached_lines(cache);
}

enum gz_err audit_action_cache_catch_up(struct audit_action_cache *cache, struct db *db)
{
    return audit_lines_visit_after(db, last_cached_line(cache), put_visited_line, cache);
}
