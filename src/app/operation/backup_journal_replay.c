#include "app/operation/backup_journal_replay.h"

#include <fcntl.h>
#include <inttypes.h>
#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/operation/backup_journal_file.h"
#include "app/operation/outdated_database_check.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/time.h"
#include "host/file.h"
#include "host/host.h"

enum { FOLDER_MODE = 0700 };

/* The result of checking one journal file before the replay. */
struct examined_journal_file {
    uint64_t                          number, size;
    struct backup_journal_file_header head;
    uint64_t    complete_length; /* the offset after the file's last complete write; 0: none */
    uint64_t    writes;
    /* The times of the file's first and last complete write. */
    int64_t     first_ms, end_ms;
    /* The error that stopped the reading of this file, or GZ_OK if it was read to its end. */
    enum gz_err damage;
    bool        continues_backup; /* the file continues the backup without a gap */
    uint64_t    replay_length;    /* how many bytes are to be replayed */
};
struct backup_journal_replayer {
    const struct backup_journal_replay_options *options;
    struct examined_journal_file               *files;
    size_t                                      n;
    /* The newest journal file that continues the backup without a gap */
    const struct examined_journal_file         *last_gapless_file;
    int                                         databases[WAL_TAIL_FILES], output_fd;
    struct backup_journal_replay_result         result;
    struct buf                                 *why;
};
static void backup_journal_replayer_fini(struct backup_journal_replayer *l)
{
    for (size_t i = 0; i < WAL_TAIL_FILES; i++) file_close(&l->databases[i]);
    file_close(&l->output_fd);
    free(l->files);
}

static enum gz_err refuse_replay(const struct backup_journal_replayer *l, enum gz_err e,
                                 const char *reason)
{
    return refusef(l->why, e, "%s: %s\n", l->options->folder, reason);
}

/* --- examining the journal files -------------------------------------------------------------- */

static enum gz_err count_complete_writes_in_file(struct backup_journal_file   *f,
                                                 struct examined_journal_file *out)
{
    if (f->head.identity.number != out->number) return GZ_MISMATCH;
    out->head = f->head;
    for (struct backup_journal_entry e;;) {
        TRY(backup_journal_file_read_next_entry(f, &e));
        progress_note();
        if (e.type != JOURNAL_END) continue;
        if (out->writes++ == 0) out->first_ms = (int64_t)e.offset_size_or_time;
        out->complete_length = envelope_bytes_processed(f->envelope);
        out->end_ms = (int64_t)e.offset_size_or_time;
    }
}

static enum gz_err examine_journal_file(const struct backup_journal_replayer *l,
                                        struct examined_journal_file         *out)
{
    DEFER(backup_journal_file_close) struct backup_journal_file f = {.fd = -1};
    char                                                        path[PATH_MAX];
    struct stat                                                 s;
    TRY(backup_journal_file_path(l->options->folder, out->number, path));
    enum gz_err e = backup_journal_file_open(&f, path, l->options->key);
    if (e == GZ_OK) e = count_complete_writes_in_file(&f, out);
    if (e == GZ_MEMORY) return e;
    out->damage = e == GZ_MISSING ? GZ_OK : e;
    if (fstat(f.fd, &s) == 0) out->size = (uint64_t)s.st_size;
    return GZ_OK;
}

static struct examined_journal_file *find_journal_file_by_identity(
    const struct backup_journal_replayer          *l,
    const struct incremental_backup_file_identity *identity)
{
    for (size_t i = l->n; i-- > 0;)
        if (memcmp(&l->files[i].head.identity, identity, sizeof *identity) == 0)
            return &l->files[i];
    return NULL;
}

static bool was_journal_file_begun_at_backup_start(const struct backup_journal_replayer *l,
                                                   const struct examined_journal_file   *f)
{
    return memcmp(&f->head.identity, &l->options->backup_bounds.first, sizeof f->head.identity) ==
           0;
}

static bool file_follows_backup_without_gap(const struct backup_journal_replayer *l,
                                            const struct examined_journal_file   *f)
{
    if (f->complete_length == 0) return false;
    if (was_journal_file_begun_at_backup_start(l, f)) return true;
    const struct examined_journal_file *before =
        find_journal_file_by_identity(l, &f->head.previous);
    return before != NULL && before->continues_backup &&
           before->complete_length >= f->head.previous_length;
}

static enum gz_err examine_all_journal_files(struct backup_journal_replayer *l)
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    const enum gz_err e = backup_journal_list_files(l->options->folder, &list);
    if (e != GZ_OK) return refuse_replay(l, e, "备份流水的目录无法读取：请检查是否已挂载");
    l->files = calloc((size_t)list.n + 1, sizeof *l->files);
    if (l->files == NULL) return GZ_MEMORY;
    for (int i = 0; i < list.n; i++) {
        struct examined_journal_file *f = &l->files[l->n];
        f->number = backup_journal_file_parse_number(list.entries[i]);
        if (f->number < l->options->backup_bounds.first.number) continue;
        TRY(examine_journal_file(l, f));
        f->continues_backup = file_follows_backup_without_gap(l, f);
        if (f->continues_backup) l->last_gapless_file = f;
        l->n++;
    }
    return GZ_OK;
}

/* Chooses the journal files to replay. Each file's header names the previous file and its valid
 * length, so this follows those links from the newest file back to the backup. All other data is
 * skipped, because it was either written again later or rolled back. */
static void choose_journal_files_to_replay(struct backup_journal_replayer *l)
{
    if (l->last_gapless_file == NULL) return;
    struct examined_journal_file *f =
        find_journal_file_by_identity(l, &l->last_gapless_file->head.identity);
    for (f->replay_length = f->complete_length; !was_journal_file_begun_at_backup_start(l, f);) {
        struct examined_journal_file *before = find_journal_file_by_identity(l, &f->head.previous);
        before->replay_length = f->head.previous_length;
        f = before;
    }
}

/* Whether the replay reaches the moment at which the backup finished. Stopping earlier would write
 * older database pages over newer ones, and give a state that never existed. */
static bool replay_covers_end_of_backup(const struct backup_journal_replayer *l)
{
    const struct examined_journal_file *f =
        find_journal_file_by_identity(l, &l->options->backup_bounds.last);
    return f != NULL && f->replay_length > 0;
}

static const struct examined_journal_file *find_undecryptable_file(
    const struct backup_journal_replayer *l)
{
    for (size_t i = 0; i < l->n; i++)
        if (l->files[i].damage == GZ_DENIED &&
            (l->last_gapless_file == NULL || &l->files[i] > l->last_gapless_file))
            return &l->files[i];
    return NULL;
}

/* Returns the first journal file that is damaged or reveals missing writes, or NULL. */
static const struct examined_journal_file *find_journal_gap(const struct backup_journal_replayer *l)
{
    if (l->last_gapless_file->damage != GZ_OK) return l->last_gapless_file;
    for (const struct examined_journal_file *f = l->last_gapless_file + 1; f < l->files + l->n;
         f++) {
        if (f->complete_length > 0 || f->damage != GZ_OK) return f;
        if (f->head.previous.number > l->last_gapless_file->number) return f;
        if (f->head.previous.number == l->last_gapless_file->number &&
            f->head.previous_length > l->last_gapless_file->complete_length)
            return f;
    }
    for (const struct examined_journal_file *f = l->files; f < l->last_gapless_file; f++)
        if (f->complete_length > f->replay_length && f->end_ms > l->last_gapless_file->end_ms)
            return f;
    return NULL;
}

static const char *reason_for_gap_between_journal_files(const struct backup_journal_replayer *l,
                                                        const struct examined_journal_file   *gap)
{
    if (gap < l->last_gapless_file)
        return "此后仍有写入：两个副本曾同时使用该目录，请移走不再需要的副本的文件";
    return gap->damage != GZ_OK ? "已损坏或无法读取" : "与前一个文件不衔接";
}

static enum gz_err describe_gap_between_journal_files(const struct backup_journal_replayer *l,
                                                      const struct examined_journal_file   *gap)
{
    char until[TIME_TEXT_SIZE];
    (void)time_encode((struct time){.s = l->last_gapless_file->end_ms / 1000}, BEIJING_MINUTES,
                      until);
    return buf_addf(
        l->why, "%s: 备份流水有缺口 (journal_gap)：只到 %s 是完整的；第 %" PRIu64 " 个文件%s\n",
        l->options->folder, until, gap->number, reason_for_gap_between_journal_files(l, gap));
}

/* Reports the writes that a restore up to the gap leaves out. */
static enum gz_err describe_writes_lost_after_gap(const struct backup_journal_replayer *l)
{
    char     from[TIME_TEXT_SIZE], to[TIME_TEXT_SIZE];
    uint64_t writes = 0;
    for (const struct examined_journal_file *f =
             l->last_gapless_file == NULL ? l->files : l->last_gapless_file + 1;
         f < l->files + l->n; f++) {
        if (f->writes == 0) continue;
        if (writes == 0)
            (void)time_encode((struct time){.s = f->first_ms / 1000}, BEIJING_MINUTES, from);
        (void)time_encode((struct time){.s = f->end_ms / 1000}, BEIJING_MINUTES, to);
        writes += f->writes;
    }
    if (writes == 0) return GZ_OK;
    return buf_addf(l->why, "  缺口之后还有 %" PRIu64 " 次写入（%s 至 %s），无法恢复\n", writes,
                    from, to);
}

static enum gz_err check_journal_gaps(struct backup_journal_replayer *l)
{
    const struct examined_journal_file *denied = find_undecryptable_file(l), *gap = NULL;
    if (denied != NULL && l->options->gap_policy == JOURNAL_REFUSE_GAP)
        return refuse_replay(l, GZ_DENIED,
                             "该私钥无法解密其中的流水：请改用 backup_keys 所列的另一把私钥");
    if (!replay_covers_end_of_backup(l)) {
        l->last_gapless_file = NULL;
        l->result.is_unrelated_to_backup = true;
        TRY(refuse_replay(l, GZ_OK,
                          "备份流水有缺口 (journal_gap)：与该备份衔接的部分缺失或已损坏；"
                          "如有更新的备份，请改用该备份"));
    } else if ((gap = find_journal_gap(l)) != NULL) TRY(describe_gap_between_journal_files(l, gap));
    l->result.has_gap = l->last_gapless_file == NULL || gap != NULL;
    if (l->result.has_gap) TRY(describe_writes_lost_after_gap(l));
    return l->result.has_gap && l->options->gap_policy == JOURNAL_REFUSE_GAP ? GZ_CORRUPT : GZ_OK;
}

/* --- replaying the chosen files --------------------------------------------------------------- */

static size_t count_databases_to_replay(const struct backup_journal_replayer *l)
{
    return l->options->is_postgres ? 0 : WAL_TAIL_FILES;
}

static enum gz_err open_database_for_replay(struct backup_journal_replayer *l,
                                            size_t                          database_index)
{
    const char *path = l->options->paths->databases[database_index];
    char        log[PATH_MAX + 8];
    struct stat s;
    (void)snprintf(log, sizeof log, "%s-wal", path);
    if (stat(log, &s) == 0 && s.st_size > 0)
        return refuse_replay(l, GZ_CONFLICT, "数据库解出后已被改动，无法再叠加流水");
    return file_open(path, O_WRONLY, 0, &l->databases[database_index]);
}

static enum gz_err create_replayed_data_file(struct backup_journal_replayer *l, char path[PATH_MAX],
                                             unsigned mode)
{
    char *slash = strrchr(path, '/');
    *slash = 0;
    TRY(folder_make(path, FOLDER_MODE));
    *slash = '/';
    file_close(&l->output_fd);
    TRY(folder_remove(path)); /* remove any existing file first, since it may be read-only */
    l->result.files++;
    return file_open(path, O_WRONLY | O_CREAT | O_EXCL, mode, &l->output_fd);
}

static enum gz_err replay_file_or_folder_entry(struct backup_journal_replayer    *l,
                                               const struct backup_journal_entry *e)
{
    char path[PATH_MAX];
    TRY(path_join(l->options->paths->data_folders[e->source_index], e->name, path, sizeof path));
    if (e->type == JOURNAL_REMOVED) return folder_remove(path);
    if (e->type == JOURNAL_FOLDER) return folder_make(path, FOLDER_MODE);
    if (e->offset_size_or_time == 0) TRY(create_replayed_data_file(l, path, e->mode));
    return file_write_all(l->output_fd, e->content.p, e->content.n, e->offset_size_or_time);
}

static enum gz_err replay_journal_entry(struct backup_journal_replayer    *l,
                                        const struct backup_journal_entry *e)
{
    switch (e->type) {
    case JOURNAL_PAGE:
        return file_write_all(l->databases[e->source_index], e->content.p, e->content.n,
                              e->offset_size_or_time);
    case JOURNAL_SIZE: return file_truncate(l->databases[e->source_index], e->offset_size_or_time);
    case JOURNAL_END:
        l->result.writes++;
        l->result.until_ms = (int64_t)e->offset_size_or_time;
        return GZ_OK;
    default: return replay_file_or_folder_entry(l, e);
    }
}

static enum gz_err replay_journal_file(struct backup_journal_replayer     *l,
                                       const struct examined_journal_file *found)
{
    DEFER(backup_journal_file_close) struct backup_journal_file f = {.fd = -1};
    char                                                        path[PATH_MAX];
    struct backup_journal_entry                                 e;
    TRY(backup_journal_file_path(l->options->folder, found->number, path));
    TRY(backup_journal_file_open(&f, path, l->options->key));
    if (memcmp(&f.head, &found->head, sizeof f.head) != 0) return GZ_MISMATCH;
    while (envelope_bytes_processed(f.envelope) < found->replay_length) {
        TRY(backup_journal_file_read_next_entry(&f, &e));
        TRY(replay_journal_entry(l, &e));
        progress_note();
    }
    return GZ_OK;
}

static enum gz_err sync_replayed_files(const struct backup_journal_replayer *l)
{
    for (size_t i = 0; i < count_databases_to_replay(l); i++) TRY(file_sync(l->databases[i]));
    for (size_t i = 0; i < JOURNAL_ROOTS; i++) {
        DEFER(file_close) int root = -1;
        const enum gz_err     e = file_open(l->options->paths->data_folders[i], O_RDONLY, 0, &root);
        if (e != GZ_MISSING) TRY(e == GZ_OK ? file_system_sync(root) : e);
    }
    return GZ_OK;
}

/* Saves the journal's end position, so that the restored server appends to the same journal. The
 * same backup and journal then remain usable for another restore. */
static enum gz_err write_journal_state_after_replay(const struct backup_journal_replayer *l)
{
    DEFER(backup_journal_state_dir_close) struct backup_journal_state_dir home = {.fd = -1};
    const struct backup_journal_source_paths                             *paths = l->options->paths;
    struct backup_journal_state s = {.last_file = l->last_gapless_file->head.identity,
                                     .length = l->last_gapless_file->complete_length,
                                     .has_backup = 1};
    for (size_t i = 0; i < count_databases_to_replay(l); i++)
        TRY(db_file_stat_read(paths->databases[i], &s.wal_positions[i].stamp));
    TRY(backup_journal_state_dir_open(paths->databases[0], &home));
    TRY(backup_journal_write_max_file_number(&home, l->files[l->n - 1].number));
    TRY(outdated_db_check_suspend(&home));
    TRY(backup_journal_state_write(&home, &s));
    return file_sync(home.fd);
}

static enum gz_err replay_chosen_files(struct backup_journal_replayer *l)
{
    for (size_t i = 0; i < l->n; i++)
        if (l->files[i].replay_length > 0) TRY(replay_journal_file(l, &l->files[i]));
    TRY(sync_replayed_files(l));
    for (const struct examined_journal_file *f = l->files; f <= l->last_gapless_file; f++)
        l->result.superseded_writes += f->writes;
    l->result.superseded_writes -= l->result.writes;
    for (const struct examined_journal_file *f = l->last_gapless_file;
         f < l->files + l->n && !l->result.has_gap; f++)
        l->result.torn_bytes += f->size - f->complete_length;
    return write_journal_state_after_replay(l);
}

enum gz_err backup_journal_replay(const struct backup_journal_replay_options *options,
                                  struct backup_journal_replay_result *out, struct buf *why)
{
    DEFER(backup_journal_replayer_fini) struct backup_journal_replayer l = {
        .options = options, .databases = {-1, -1}, .output_fd = -1, .why = why};
    if (options->backup_bounds.first.number == 0)
        return refuse_replay(&l, GZ_MISSING,
                             "生成该备份时尚未配置 journal_folder，无与之衔接的流水");
    for (size_t i = 0; i < count_databases_to_replay(&l); i++) TRY(open_database_for_replay(&l, i));
    TRY(examine_all_journal_files(&l));
    choose_journal_files_to_replay(&l);
    const enum gz_err judged = check_journal_gaps(&l);
    out->is_unrelated_to_backup = l.result.is_unrelated_to_backup;
    TRY(judged);
    if (l.last_gapless_file != NULL && replay_chosen_files(&l) != GZ_OK)
        return refuse_replay(&l, GZ_IO,
                             "备份流水叠加未完成：请检查两侧的磁盘，清空目标目录后重新恢复");
    *out = l.result;
    return GZ_OK;
}

enum gz_err backup_journal_read_writer_and_start_time(
    const char *folder, const struct unwrap_key *key,
    struct backup_journal_writer_and_start_time *out)
{
    DEFER(folder_list_fini) struct folder_list                  list = {0};
    DEFER(backup_journal_file_close) struct backup_journal_file f = {.fd = -1};
    char                                                        path[PATH_MAX];
    struct envelope_header                                      head;
    struct backup_journal_entry                                 e = {0};
    TRY(backup_journal_list_files(folder, &list));
    if (list.n == 0) return GZ_MISSING;
    TRY(backup_journal_file_path(folder, backup_journal_file_parse_number(list.entries[0]), path));
    TRY(backup_journal_file_open(&f, path, key));
    while (e.type != JOURNAL_END) TRY(backup_journal_file_read_next_entry(&f, &e));
    TRY(envelope_read_header(f.fd, JOURNAL_KIND, &head));
    (void)snprintf(out->owner, sizeof out->owner, "%s", head.label);
    out->began_ms = (int64_t)e.offset_size_or_time;
    return GZ_OK;
}

enum gz_err backup_journal_describe_replay(const struct backup_journal_replay_result *result,
                                           struct buf                                *out)
{
    char until[TIME_TEXT_SIZE];
    if (result->until_ms == 0) return buf_add_str(out, "未使用备份流水：仅恢复到备份时点\n");
    (void)time_encode((struct time){.s = result->until_ms / 1000}, BEIJING_MINUTES, until);
    TRY(buf_addf(out, "备份流水已叠加到 %s：%" PRIu64 " 次写入，%" PRIu64 " 个文件\n", until,
                 result->writes, result->files));
    if (result->torn_bytes > 0)
        TRY(buf_addf(out, "其后 %" PRIu64 " 字节为未完成的写入，当时未向任何人确认，未采用\n",
                     result->torn_bytes));
    if (result->superseded_writes == 0) return GZ_OK;
    return buf_addf(out,
                    "另有 %" PRIu64 " 次写入已被其后的取代：进程中断后重发过，"
                    "或数据库曾退回较早的状态\n",
                    result->superseded_writes);
}
