#include "app/operation/backup_postgres_cluster.h"

#include <fcntl.h>
#include <poll.h>
#include <stdio.h>
#include <stdlib.h>
#include <tar.h>
#include <unistd.h>

#include "app/operation/run_postgres_program.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_type_conversions.h"
#include "store/db/pg_reconnecting_link.h"
#include "store/operation/pg_cluster_status.h"

enum { POLL_MS = 200 };
/* The header layout of the POSIX ustar format. PostgreSQL uses no extension for longer names. */
enum { TAR_BLOCK = 512, TAR_NAME_MAX = 100, TAR_SIZE_AT = 124, TAR_TYPE_AT = 156 };

struct pg_basebackup_stream {
    const struct postgres_backup_options *options;
    struct postgres_program               program;
    int                                   fd;
    char                                  last_wal_segment[WAL_NAME_SIZE];
};
static void pg_basebackup_stream_fini(struct pg_basebackup_stream *s)
{
    postgres_program_close(&s->program);
    file_close(&s->fd);
}

/* --- reading the tar archive that pg_basebackup writes ---------------------------------------- */

/* Reads exactly n bytes from pg_basebackup. GZ_CORRUPT: its output has ended or timed out. */
static enum gz_err read_pg_basebackup_output(void *ctx, uint8_t *out, size_t n)
{
    const struct pg_basebackup_stream *s = ctx;
    const int64_t                      until_ms = clock_monotonic_ms() + BACKUP_CLUSTER_SILENCE_MS;
    for (size_t at = 0; at < n;) {
        if (*s->options->is_stopping) return GZ_BUSY;
        if (clock_monotonic_ms() > until_ms) return GZ_CORRUPT;
        progress_note();
        if (poll(&(struct pollfd){.fd = s->fd, .events = POLLIN}, 1, POLL_MS) <= 0) continue;
        const ssize_t got = read(s->fd, out + at, n - at);
        if (got <= 0) return GZ_CORRUPT;
        at += (size_t)got;
    }
    return GZ_OK;
}

static void track_newest_wal_segment(struct pg_basebackup_stream *s, const char *name)
{
    if (!bytes_starts(bytes_str(name), BYTES_LIT("pg_wal/"))) return;
    name += strlen("pg_wal/");
    if (wal_name_is_segment(name) && strcmp(name, s->last_wal_segment) > 0)
        memcpy(s->last_wal_segment, name, WAL_NAME_SIZE - 1);
}

static enum gz_err copy_tar_entry(struct pg_basebackup_stream *s, const char header[TAR_BLOCK + 1])
{
    char           name[TAR_NAME_MAX + 1], place[BACKUP_NAME_SIZE], *end = NULL;
    uint8_t        padding[TAR_BLOCK];
    const uint64_t size = strtoull(header + TAR_SIZE_AT, &end, 8);
    const int      skipped = strncmp(header, "./", 2) == 0 ? 2 : 0;
    const int n = snprintf(name, sizeof name, "%.*s", TAR_NAME_MAX - skipped, header + skipped);
    if (n <= 0 || end == header + TAR_SIZE_AT) return GZ_CORRUPT;
    if (name[n - 1] == '/') name[n - 1] = 0;
    TRY(path_join(BACKUP_CLUSTER_FOLDER, name, place, sizeof place));
    if (header[TAR_TYPE_AT] == DIRTYPE) return backup_add_folder(s->options->writer, place);
    if (header[TAR_TYPE_AT] != REGTYPE) return GZ_CORRUPT;
    track_newest_wal_segment(s, name);
    TRY(backup_add_stream(s->options->writer, place, size, read_pg_basebackup_output, s));
    return read_pg_basebackup_output(s, padding, (TAR_BLOCK - size % TAR_BLOCK) % TAR_BLOCK);
}

/* Copies all entries of pg_basebackup's tar stream, and then checks its exit status. Only that
 * status reveals a database page with a wrong checksum. */
static enum gz_err copy_tar_entries(struct pg_basebackup_stream *s)
{
    char        header[TAR_BLOCK + 1] = "";
    enum gz_err e;
    while ((e = read_pg_basebackup_output(s, (uint8_t *)header, TAR_BLOCK)) == GZ_OK)
        if (header[0] != 0) TRY(copy_tar_entry(s, header));
    if (e != GZ_CORRUPT) return e;
    const bool has_ended = poll(&(struct pollfd){.fd = s->fd}, 1, 0) > 0;
    return has_ended && postgres_program_signal_and_wait(&s->program, 0) &&
                   s->last_wal_segment[0] != 0
               ? GZ_OK
               : e;
}

/* --- running pg_basebackup -------------------------------------------------------------------- */

/* Builds the PGPASSWORD variable. Other users can read a command line, but not an environment. */
static enum gz_err build_pgpassword_variable(const struct db_server *server, struct buf *variable,
                                             struct buf *why)
{
    DEFER(pg_connection_settings_fini) struct pg_connection_settings login = {0};
    TRY(pg_connection_settings_init(server, &login, why));
    TRY(buf_add_str(variable, "PGPASSWORD="));
    return buf_add(variable, buf_bytes(&login.password));
}

static enum gz_err add_environment_variable(struct buf *list, const char *variable)
{
    return buf_add(list, (struct bytes){(const uint8_t *)&variable, sizeof variable});
}

/* Builds the child's environment. Our own variables come first and so take precedence. The rest is
 * inherited, so that pg_basebackup finds TLS certificates as this process does. */
static enum gz_err build_child_environment(const struct buf *password, struct buf *out)
{
    if (password->n > 0) TRY(add_environment_variable(out, (const char *)password->p));
    TRY(add_environment_variable(out, "PGTARGETSESSIONATTRS=primary"));
    TRY(add_environment_variable(out, "PGCONNECT_TIMEOUT=10"));
    TRY(add_environment_variable(out, "LC_ALL=C"));
    for (char **one = environ; *one != NULL; one++) TRY(add_environment_variable(out, *one));
    return add_environment_variable(out, NULL);
}

static enum gz_err start_pg_basebackup(struct pg_basebackup_stream *s, const struct db *db,
                                       int version, struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf password = {0};
    DEFER(buf_fini) struct buf       environment = {0}, primary = {0};
    const struct db_server          *server = &s->options->server;
    int                              ends[2];
    if (server->password_file[0] != 0) TRY(build_pgpassword_variable(server, &password, why));
    TRY(build_child_environment(&password, &environment));
    TRY(pg_link_connection_string(db, &primary));
    if (pipe2(ends, O_CLOEXEC) != 0) return GZ_IO;
    s->fd = ends[0];
    DEFER(file_close) int output = ends[1];

    const char *arguments[] = {"pg_basebackup",         "--pgdata=-",
                               "--format=tar",          "--wal-method=fetch",
                               "--checkpoint=fast",     "--no-manifest",
                               "--no-password",         "--dbname",
                               (const char *)primary.p, NULL};

    const struct postgres_program_options call = {.version = version,
                                                  .arguments = arguments,
                                                  .environment = (const void *)environment.p,
                                                  .stdout_fd = output,
                                                  .folder_fd = -1};
    return postgres_program_start(&call, &s->program, why);
}

/* --- backing up the whole cluster ------------------------------------------------------------- */

static enum gz_err check_cluster_can_be_backed_up(const struct pg_cluster_info *c, struct buf *why)
{
    if (c->other_database[0] != 0)
        return refusef(why, GZ_DENIED,
                       "该 PostgreSQL 实例中还有数据库 %s，而备份包含整个实例，会将其一并备份："
                       "请为本进程使用单独的实例",
                       c->other_database);
    if (c->may_replicate) return GZ_OK;
    return refusef(why, GZ_DENIED, "数据库账号无权备份：请管理员执行 ALTER ROLE %s REPLICATION",
                   c->role);
}

/* Makes PostgreSQL keep its WAL during the backup, through a temporary replication slot. With a
 * single stream, pg_basebackup fetches the WAL only at the end, when a busy server would already
 * have recycled it. */
static enum gz_err reserve_wal_for_backup(struct db *db, struct buf *why)
{
    if (pg_cluster_retain_wal(db) == GZ_OK) return GZ_OK;
    return refuse(why, GZ_IO,
                  "无法建立备份所需的临时复制槽：请检查 max_replication_slots 与 wal_level");
}

enum gz_err backup_add_postgres_cluster(const struct postgres_backup_options *b,
                                        char last_wal_segment[WAL_NAME_SIZE], struct buf *why)
{
    DEFER(db_close) struct db                                   *db = NULL;
    DEFER(pg_basebackup_stream_fini) struct pg_basebackup_stream s = {
        .options = b, .program = POSTGRES_PROGRAM_NONE, .fd = -1};
    struct pg_cluster_info c;
    TRY(db_server_open(&b->server, backup_db_kind_of_role(b->role), DB_LOOK, &db, why));
    TRY(pg_cluster_get_info(db, &c));
    TRY(check_cluster_can_be_backed_up(&c, why));
    TRY(reserve_wal_for_backup(db, why));
    TRY(start_pg_basebackup(&s, db, c.version, why));
    const enum gz_err e = copy_tar_entries(&s);
    if (e == GZ_CORRUPT) {
        TRY(buf_add_str(why, "pg_basebackup 未完成：请检查数据库的日志，"
                             "以及 pg_hba.conf 是否允许本机作 replication 连接。"));
        TRY(postgres_program_append_stderr(&s.program, why));
        return GZ_IO;
    }
    TRY(e);
    memcpy(last_wal_segment, s.last_wal_segment, WAL_NAME_SIZE);
    json_t *facts =
        json_pack("{s:i, s:s, s:s}", "version", c.version, "role", c.role, "database", c.database);
    return json_put(b->manifest, "cluster", facts);
}
