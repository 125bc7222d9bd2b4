#include "log/comeback.h"

#include <fcntl.h>
#include <string.h>
#include <sys/file.h>

#include "base/text.h"
#include "host/alarm.h"
#include "host/file.h"
#include "host/host.h"

/* The state file is world-readable, so that the bank's system user can read it after root has run a
 * command. */
enum { PATH_SIZE = 1024, FILE_MODE = 0644, TEXT_MAX = 1024 };

/* --- reading and writing the file that records a restore from backup -------------------------- */

/* The lines of the file that records a restore from backup, in their order. */
enum { NOTICED, CONFIRMED, BY_LOG, REFILLED, LOG_NEXT, STORE_NEXT, FIELDS };
static const char *const names[FIELDS] = {"noticed",  "confirmed", "by_log",
                                          "refilled", "log_next",  "store_next"};

static enum gz_err decode_named_number_line(struct bytes *rest, const char *name, uint64_t *out)
{
    const size_t   n = strlen(name);
    const uint8_t *end = memchr(rest->p, '\n', rest->n);
    if (end == NULL || rest->n < n + 1 || memcmp(rest->p, name, n) != 0 || rest->p[n] != ' ')
        return GZ_MALFORMED;
    const size_t line = (size_t)(end - rest->p);
    TRY(text_to_u64((struct bytes){rest->p + n + 1, line - n - 1}, INT64_MAX, out));
    *rest = (struct bytes){end + 1, rest->n - line - 1};
    return GZ_OK;
}

static enum gz_err decode_restore_state_file(struct bytes text, struct comeback *out)
{
    uint64_t v[FIELDS];
    for (size_t i = 0; i < FIELDS; i++) TRY(decode_named_number_line(&text, names[i], &v[i]));
    if (text.n > 0) return GZ_MALFORMED;
    *out = (struct comeback){.noticed_s = (int64_t)v[NOTICED],
                             .confirmed_s = (int64_t)v[CONFIRMED],
                             .by_log = v[BY_LOG] != 0,
                             .is_refilled = v[REFILLED] != 0,
                             .log_next = v[LOG_NEXT],
                             .store_next = v[STORE_NEXT]};
    return GZ_OK;
}

static enum gz_err write_restore_state_file(const char *path, const struct comeback *c)
{
    DEFER(buf_fini) struct buf text = {0};
    const uint64_t             v[FIELDS] = {[NOTICED] = (uint64_t)c->noticed_s,
                                            [CONFIRMED] = (uint64_t)c->confirmed_s,
                                            [BY_LOG] = c->by_log,
                                            [REFILLED] = c->is_refilled,
                                            [LOG_NEXT] = c->log_next,
                                            [STORE_NEXT] = c->store_next};
    for (size_t i = 0; i < FIELDS; i++)
        TRY(buf_addf(&text, "%s %llu\n", names[i], (unsigned long long)v[i]));
    return file_replace(path, buf_bytes(&text), FILE_MODE);
}

static enum gz_err read_restore_state_file(const char *path, struct comeback *out)
{
    DEFER(buf_fini) struct buf text = {0};
    const enum gz_err          e = file_read(path, TEXT_MAX, &text);
    *out = (struct comeback){0};
    if (e == GZ_MISSING) return GZ_OK;
    if (e != GZ_LIMIT) TRY(e);
    if (e == GZ_OK && decode_restore_state_file(buf_bytes(&text), out) == GZ_OK) return GZ_OK;
    alarm_raise(ALARM_PUBLISH_STOPPED, "", "log",
                "the file comeback is damaged: a person is asked again");
    *out = (struct comeback){.noticed_s = clock_now().s, .by_log = true};
    return write_restore_state_file(path, out);
}

enum gz_err comeback_read(const char *folder, struct comeback *out)
{
    char path[PATH_SIZE];
    TRY(path_join(folder, "comeback", path, sizeof path));
    return read_restore_state_file(path, out);
}

/* --- updating the restore state file under a lock --------------------------------------------- */

struct locked_restore_state {
    char            path[PATH_SIZE];
    int             lock_fd; /* A descriptor that holds the folder's lock. */
    struct comeback before, after;
};
static void unlock_restore_state(struct locked_restore_state *c)
{
    file_close(&c->lock_fd);
}

static enum gz_err lock_and_read_restore_state(const char *folder, struct locked_restore_state *c)
{
    TRY(path_join(folder, "comeback", c->path, sizeof c->path));
    TRY(file_open(folder, O_RDONLY | O_DIRECTORY, 0, &c->lock_fd));
    if (flock(c->lock_fd, LOCK_EX) != 0) return GZ_IO;
    TRY(read_restore_state_file(c->path, &c->before));
    c->after = c->before;
    return GZ_OK;
}

static bool restore_states_are_equal(const struct comeback *a, const struct comeback *b)
{
    return a->noticed_s == b->noticed_s && a->confirmed_s == b->confirmed_s &&
           a->by_log == b->by_log && a->is_refilled == b->is_refilled &&
           a->log_next == b->log_next && a->store_next == b->store_next;
}

static enum gz_err save_restore_state_if_changed(const struct locked_restore_state *c)
{
    return restore_states_are_equal(&c->before, &c->after)
               ? GZ_OK
               : write_restore_state_file(c->path, &c->after);
}

/* --- detecting a restore ---------------------------------------------------------------------- */

static void require_confirmation_that_old_server_stopped(struct comeback *restore_state,
                                                         bool             is_log_restored)
{
    if (!comeback_waits(restore_state))
        *restore_state = (struct comeback){.noticed_s = clock_now().s};
    restore_state->by_log |= is_log_restored;
}

/* After a restore from backup, an operator must confirm that the bank's old server is stopped.
 * Returns true if log entries that the courts cosigned at cosigned_at_s predate that confirmation.
 * Later entries would mean that the old server is still running. */
static bool log_entries_predate_old_server_shutdown(const struct comeback *restore_state,
                                                    int64_t                cosigned_at_s)
{
    return restore_state->confirmed_s != 0 && restore_state->log_next == 0 &&
           cosigned_at_s <= restore_state->confirmed_s + CLOCK_SKEW_TOLERANCE_S;
}

enum gz_err comeback_note_log(const char *folder, uint64_t size, int64_t cosigned_s)
{
    DEFER(unlock_restore_state) struct locked_restore_state c = {.lock_fd = -1};
    TRY(lock_and_read_restore_state(folder, &c));
    if (size == 0 && c.before.noticed_s == 0) c.after.is_refilled = true;
    else if (size > 0 && !c.before.is_refilled &&
             !log_entries_predate_old_server_shutdown(&c.before, cosigned_s))
        require_confirmation_that_old_server_stopped(&c.after, true);
    return save_restore_state_if_changed(&c);
}

enum gz_err comeback_record_backup_restore(const char *folder)
{
    DEFER(unlock_restore_state) struct locked_restore_state c = {.lock_fd = -1};
    TRY(lock_and_read_restore_state(folder, &c));
    require_confirmation_that_old_server_stopped(&c.after, true);
    return save_restore_state_if_changed(&c);
}

static void detect_database_behind_log(struct comeback             *restore_state,
                                       const struct comeback_store *positions)
{
    const bool is_behind = positions->store_next < positions->log_next;
    const bool is_known = restore_state->log_next == positions->log_next &&
                          restore_state->store_next == positions->store_next;
    restore_state->is_refilled = false;
    if (!is_behind) {
        /* The restored database has caught up with the evidence log. Clear the restore state,
         * unless an operator's confirmation is still needed. */
        if (!comeback_waits(restore_state) || (!restore_state->by_log && !positions->is_imported))
            *restore_state = (struct comeback){0};
    } else if (restore_state->confirmed_s == 0 || (restore_state->log_next != 0 && !is_known))
        require_confirmation_that_old_server_stopped(restore_state, false);
    else {
        restore_state->log_next = positions->log_next;
        restore_state->store_next = positions->store_next;
    }
}

enum gz_err comeback_note_store(const char *folder, const struct comeback_store *s,
                                struct comeback *out)
{
    DEFER(unlock_restore_state) struct locked_restore_state c = {.lock_fd = -1};
    TRY(lock_and_read_restore_state(folder, &c));
    detect_database_behind_log(&c.after, s);
    TRY(save_restore_state_if_changed(&c));
    *out = c.after;
    return GZ_OK;
}

enum gz_err comeback_confirm_old_instance_stopped(const char *folder, int64_t now_s)
{
    DEFER(unlock_restore_state) struct locked_restore_state c = {.lock_fd = -1};
    TRY(lock_and_read_restore_state(folder, &c));
    if (c.before.noticed_s == 0) return GZ_MISSING;
    if (c.before.confirmed_s != 0) return GZ_CONFLICT;
    c.after.confirmed_s = now_s;
    return save_restore_state_if_changed(&c);
}

enum gz_err comeback_clear_restore_state(const char *folder)
{
    DEFER(unlock_restore_state) struct locked_restore_state c = {.lock_fd = -1};
    TRY(lock_and_read_restore_state(folder, &c));
    c.after = (struct comeback){0};
    return save_restore_state_if_changed(&c);
}
