#include "app/audit/audit_syslog.h"

#include <endian.h>
#include <limits.h>
#include <stdio.h>
#include <sys/socket.h>
#include <sys/un.h>

#include "app/audit_entry.h"
#include "base/beijing.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "host/json_text.h"

enum {
    PRIORITY = 10 * 8 + 6, /* authpriv.info */
    BACKLOG_DAYS = 7,
    PHONE_DIGITS = 11,
    POSITION_FILE_MODE = 0600,
};

static void copy_line_member(const json_t *line, const char *name, json_t *out)
{
    json_t *value = json_object_get(line, name);
    if (value != NULL) (void)json_object_set(out, name, value);
}

/* Only members that the program itself chooses are copied. A reason, an object, and the name given
 * to a command without an account are typed by people, and can hold anything. */
static enum gz_err write_syslog_message(const struct audit_line *line, struct buf *out)
{
    static const char *const                copied[] = {"at",     "role", "act",    "door", "route",
                                                        "result", "loan", "filing", "count"};
    const struct audit_action_display_name *name =
        audit_action_find_display_name(audit_line_get_action(line->json));
    char                       actor[AUDIT_NAME_SIZE];
    DEFER(buf_fini) struct buf hash = {0};
    DEFER(json_unref) json_t  *message = json_pack("{sI}", "n", (json_int_t)line->line_number);
    for (size_t i = 0; i < COUNT_OF(copied); i++) copy_line_member(line->json, copied[i], message);
    if (json_member_is(line->json, "door", "pages")) copy_line_member(line->json, "from", message);
    audit_mask_long_numbers(json_member_bytes(line->json, "by"), PHONE_DIGITS, actor, sizeof actor);
    if (!json_member_is(line->json, "route", "")) json_member_set(message, "by", bytes_str(actor));
    if (name != NULL) json_member_set(message, "name", bytes_str(name->label));
    for (size_t i = 0; i < line->hash.n; i++) TRY(buf_addf(&hash, "%02x", line->hash.p[i]));
    json_member_set(message, "hash", buf_bytes(&hash));
    TRY(buf_addf(out, "<%d>guzheng-audit: ", PRIORITY));
    return json_add_text(message, out);
}

struct syslog_round {
    struct audit_syslog *syslog;
    int                  fd;
    int64_t              lines_left;
};

/* syslog(3) would drop a line silently while the daemon is down, and wait for ever if it hangs. */
static enum gz_err send_audit_line(void *ctx, const struct audit_line *line)
{
    struct syslog_round       *round = ctx;
    struct audit_syslog       *s = round->syslog;
    struct sockaddr_un         to = {.sun_family = AF_UNIX};
    DEFER(buf_fini) struct buf text = {0};
    if (round->lines_left-- == 0) return GZ_LIMIT;
    (void)snprintf(to.sun_path, sizeof to.sun_path, "%s", s->socket_path);
    TRY(write_syslog_message(line, &text));
    if (sendto(round->fd, text.p, text.n, MSG_NOSIGNAL, (struct sockaddr *)&to, sizeof to) < 0)
        return GZ_IO;
    s->sent.lines_n = line->line_number;
    memcpy(s->sent.hash.b, line->hash.p, HASH_SIZE);
    return GZ_OK;
}

/* The position's file holds the line's number, big-endian, and its hash. */
struct stored_position {
    uint64_t    line_number;
    struct hash hash;
};

/* Returns GZ_MISSING if the file does not name a line of this log, as after a restore. */
static enum gz_err read_syslog_position(const char *path, struct db *db,
                                        struct audit_chain_head *out)
{
    DEFER(buf_fini) struct buf file = {0};
    struct stored_position     stored;
    const enum gz_err          e = file_read(path, sizeof stored, &file);
    if (e == GZ_IO) return e;
    if (e != GZ_OK || file.n != sizeof stored) return GZ_MISSING;
    memcpy(&stored, file.p, sizeof stored);
    out->lines_n = (int64_t)be64toh(stored.line_number);
    TRY(audit_line_get_hash(db, out->lines_n, &out->hash));
    return hash_eq(out->hash, stored.hash) ? GZ_OK : GZ_MISSING;
}

static enum gz_err find_syslog_position(const char *path, struct db *db,
                                        struct audit_chain_head *out)
{
    const enum gz_err e = read_syslog_position(path, db, out);
    if (e != GZ_MISSING) return e;
    const int64_t              today = date_to_days(date_in_beijing(clock_now()));
    DEFER(buf_fini) struct buf found = {0};
    TRY(audit_find_line_positions(
        db, &(struct audit_query){.last_day = today - BACKLOG_DAYS, .limit = 1}, &found));
    const struct audit_line_position *older = (const void *)found.p;
    out->lines_n = found.n == 0 ? 0 : older->line_number;
    return GZ_OK;
}

enum gz_err audit_syslog_send(struct audit_syslog *s, struct db *db, int64_t lines_max)
{
    char path[PATH_MAX];
    TRY(path_join(s->folder, "audit-syslog", path, sizeof path));
    if (!s->has_position) TRY(find_syslog_position(path, db, &s->sent));
    s->has_position = true;
    const struct timeval  patience = {.tv_sec = 1};
    DEFER(file_close) int fd = socket(AF_UNIX, SOCK_DGRAM | SOCK_CLOEXEC, 0);
    if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_SNDTIMEO, &patience, sizeof patience) != 0)
        return GZ_IO;
    const int64_t       before = s->sent.lines_n;
    struct syslog_round round = {s, fd, lines_max};
    const enum gz_err   e = audit_lines_visit_after(db, before, send_audit_line, &round);

    const struct stored_position stored = {htobe64((uint64_t)s->sent.lines_n), s->sent.hash};
    if (s->sent.lines_n != before)
        TRY(file_replace(path, (struct bytes){(const uint8_t *)&stored, sizeof stored},
                         POSITION_FILE_MODE));
    return e == GZ_LIMIT ? GZ_OK : e;
}
