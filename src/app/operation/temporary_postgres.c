#include "app/operation/temporary_postgres.h"

#include <errno.h>
#include <fcntl.h>
#include <fts.h>
#include <poll.h>
#include <pwd.h>
#include <signal.h>
#include <stdio.h>
#include <unistd.h>

#include "base/refusal.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_member.h"

#define SETTINGS_FILE "guzheng-private.conf"
#define ACCESS_FILE   "guzheng-private-hba.conf"
#define ALTERED_FILE  "postgresql.auto.conf" /* PostgreSQL always reads this file too. */
#define ASIDE_FILE    "guzheng-aside.conf"
#define SOCKET_NUMBER "5432"

enum { POLL_MS = 20, FILE_MODE = 0600, TEXT_SIZE = 4096 };

/* Recovery requires a restore_command. This one always fails, so the server reads only pg_wal. */
static const char settings[] = "listen_addresses = ''\n"
                               "port = " SOCKET_NUMBER "\n"
                               "unix_socket_directories = '" POSTGRES_PROGRAM_FOLDER "'\n"
                               "hba_file = '" POSTGRES_PROGRAM_FOLDER "/" ACCESS_FILE "'\n"
                               "ident_file = '/dev/null'\n"
                               "restore_command = 'exit 1'\n"
                               "hot_standby = off\n"
                               "autovacuum = off\n"
                               "max_logical_replication_workers = 0\n"
                               "dynamic_shared_memory_type = mmap\n"
                               "wal_keep_size = 1GB\n"
                               "wal_recycle = off\n"
                               "log_min_messages = fatal\n"
                               "log_line_prefix = ''\n"
                               "log_error_verbosity = terse\n"
                               "log_min_error_statement = panic\n";

/* --- preparing the temporary server's data folder --------------------------------------------- */

static enum gz_err write_config_file(int folder_fd, const char *name, const char *text)
{
    DEFER(file_close) int fd =
        openat(folder_fd, name, O_WRONLY | O_CREAT | O_TRUNC | O_CLOEXEC, FILE_MODE);
    return fd < 0 ? GZ_IO : file_write_all(fd, text, strlen(text), 0);
}

static enum gz_err rename_config_file(int folder_fd, const char *from, const char *to)
{
    return renameat(folder_fd, from, folder_fd, to) == 0 || errno == ENOENT ? GZ_OK : GZ_IO;
}

/* Writes the temporary server's configuration files. No password is required, because anybody who
 * can reach the socket can also read the data files. */
static enum gz_err write_recovery_config(int folder_fd)
{
    (void)unlinkat(folder_fd, "standby.signal", 0);
    TRY(rename_config_file(folder_fd, ALTERED_FILE, ASIDE_FILE));
    TRY(write_config_file(folder_fd, SETTINGS_FILE, settings));
    TRY(write_config_file(folder_fd, ACCESS_FILE, "local all all trust\n"));
    return write_config_file(folder_fd, "recovery.signal", "");
}

static enum gz_err chown_to_postgres(char *path, struct buf *why)
{
    struct passwd room, *user = NULL;
    char          texts[TEXT_SIZE];
    bool          is_handed = true;
    if (getpwnam_r("postgres", &room, texts, sizeof texts, &user) != 0 || user == NULL)
        return refuse(why, GZ_IO,
                      "PostgreSQL 不以 root 运行，且本机没有用户 postgres：请改用其他用户");
    FTS *tree = fts_open((char *[]){path, NULL}, FTS_PHYSICAL | FTS_NOCHDIR, NULL);
    if (tree == NULL) return GZ_IO;
    for (const FTSENT *e; is_handed && (e = fts_read(tree)) != NULL;)
        is_handed = e->fts_info == FTS_D || lchown(e->fts_path, user->pw_uid, user->pw_gid) == 0;
    (void)fts_close(tree);
    return is_handed ? GZ_OK : GZ_IO;
}

/* --- starting and stopping the temporary server ----------------------------------------------- */

/* Looks for the "ready" line in postmaster.pid, as pg_ctl does. */
static bool is_server_ready(int folder_fd)
{
    DEFER(file_close) int fd = openat(folder_fd, "postmaster.pid", O_RDONLY | O_CLOEXEC);
    char                  text[TEXT_SIZE] = "";
    return fd >= 0 && read(fd, text, sizeof text - 1) > 0 && strstr(text, "\nready") != NULL;
}

static enum gz_err report_server_failure(const struct temporary_postgres *s, struct buf *why)
{
    TRY(buf_add_str(why, "PostgreSQL 未能恢复备份中的数据库：请检查磁盘空间与其版本。"));
    TRY(postgres_program_append_stderr(&s->program, why));
    return GZ_IO;
}

enum gz_err temporary_postgres_start(struct temporary_postgres  *s,
                                     const struct backup_reader *backup,
                                     const char *unpacked_folder, const _Atomic bool *is_cancelled,
                                     struct buf *why)
{
    static const char settings_option[] =
        "--config-file=" POSTGRES_PROGRAM_FOLDER "/" SETTINGS_FILE;
    const char   *arguments[] = {"postgres", "-D", POSTGRES_PROGRAM_FOLDER, settings_option, NULL};
    const json_t *version =
        json_object_get(backup_manifest_postgres_info(backup->manifest), "version");
    char path[BACKUP_PATH_SIZE];
    s->backup = backup;
    TRY(path_join(unpacked_folder, BACKUP_CLUSTER_FOLDER, path, sizeof path));
    TRY(file_open(path, O_RDONLY | O_DIRECTORY, 0, &s->folder));
    TRY(write_recovery_config(s->folder));
    if (geteuid() == 0) TRY(chown_to_postgres(path, why));
    const struct postgres_program_options call = {.version = (int)json_integer_value(version),
                                                  .arguments = arguments,
                                                  .environment =
                                                      (const char *const[]){"LC_ALL=C", NULL},
                                                  .stdout_fd = -1,
                                                  .folder_fd = s->folder};
    TRY(postgres_program_start(&call, &s->program, why));
    while (!is_server_ready(s->folder)) {
        if (*is_cancelled) return GZ_BUSY;
        if (!postgres_program_is_running(&s->program)) return report_server_failure(s, why);
        progress_note();
        (void)poll(NULL, 0, POLL_MS);
    }
    return GZ_OK;
}

static enum gz_err add_url_parameter(struct buf *url, const char *name, const char *value)
{
    TRY(buf_add_all(url, "&", name, "="));
    for (const char *c = value; *c != 0; c++) TRY(buf_addf(url, "%%%02X", (unsigned)(uint8_t)*c));
    return GZ_OK;
}

/* Connects through /proc/self/fd, because the folder's real path may be too long for a socket. */
enum gz_err temporary_postgres_connect(const struct temporary_postgres *s, enum db_access access,
                                       struct db **out, struct buf *why)
{
    DEFER(buf_fini) struct buf url = {0};
    const json_t              *cluster = backup_manifest_postgres_info(s->backup->manifest);
    TRY(buf_addf(&url, "postgresql://?host=/proc/self/fd/%d&port=" SOCKET_NUMBER, s->folder));
    TRY(add_url_parameter(&url, "user", json_member_str(cluster, "role")));
    TRY(add_url_parameter(&url, "dbname", json_member_str(cluster, "database")));
    TRY(buf_add_byte(&url, 0));
    const struct db_server server = {.url = (const char *)url.p, .password_file = ""};
    return db_server_open(&server, backup_db_kind_of_role(s->backup->label.role), access, out, why);
}

/* Shuts the server down and removes postmaster.opts, from which `pg_ctl restart` would reuse the
 * temporary server's options. */
enum gz_err temporary_postgres_shut_down(struct temporary_postgres *s, struct buf *why)
{
    static const char *const temporary_files[] = {SETTINGS_FILE, ACCESS_FILE, "postmaster.opts"};
    if (!postgres_program_signal_and_wait(&s->program, SIGINT))
        return report_server_failure(s, why);
    for (size_t i = 0; i < COUNT_OF(temporary_files); i++)
        if (unlinkat(s->folder, temporary_files[i], 0) != 0) return GZ_IO;
    return rename_config_file(s->folder, ASIDE_FILE, ALTERED_FILE);
}

void temporary_postgres_close(struct temporary_postgres *s)
{
    postgres_program_close(&s->program);
    file_close(&s->folder);
}
