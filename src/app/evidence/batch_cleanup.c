#include "app/evidence/batch_cleanup.h"

#include <errno.h>
#include <fcntl.h>
#include <limits.h>
#include <stdio.h>
#include <sys/stat.h>
#include <unistd.h>

#include "app/evidence/result_file.h"
#include "app/evidence/stored_copy.h"
#include "base/text.h"
#include "host/file.h"
#include "host/folder_list.h"
#include "host/host.h"
#include "intake/batch_name.h"

#define SINCE_FILE "batch-cleanup-since"

enum { DAY_S = 24 * 3600, SINCE_MAX = 64, FILE_MODE = 0600 };

struct cleanup_round {
    struct copy_search           search;
    int64_t                      old_before_s;
    struct batch_cleanup_counts *counts;
    struct buf                   list; /* The text of BATCH_CLEANUP_LIST. */
};

static void cleanup_round_fini(struct cleanup_round *r)
{
    buf_fini(&r->list);
}

/* --- The list of kept files ------------------------------------------------------------------- */

static enum gz_err list_kept_file(struct cleanup_round *r, const char *name, enum copy_verdict why,
                                  struct bytes detail)
{
    static const char *const reasons[COPY_SOUND][2] = {
        [COPY_SKIPPED_DATA] = {"skipped", ""},
        [COPY_NOT_FOUND] = {"mapping", "按现行映射找不到该文件的全部记录：请核对后自行删除"},
        [COPY_DAMAGED] = {"damaged",
                          "库中有记录损坏，或比对有差异：请先处理告警，该文件可能是唯一完好的一份"},
        [COPY_NOT_BACKED_UP] = {
            "no_backup",
            "尚无检验通过的备份包含其记录：请执行 guzheng backup 和 guzheng backup check"}};
    char text[PATH_TEXT_NAME_SIZE];
    if (r->list.n == 0) TRY(buf_add_str(&r->list, "\xef\xbb\xbf文件,代码,说明\r\n"));
    TRY(result_file_add_cell(&r->list, bytes_str(path_text(name, text, sizeof text)), ","));
    TRY(result_file_add_cell(&r->list, bytes_str(reasons[why][0]), ","));
    return result_file_add_cell(&r->list, detail.n > 0 ? detail : bytes_str(reasons[why][1]),
                                "\r\n");
}

static enum gz_err write_list(const struct cleanup_round *r, const char *done)
{
    char path[PATH_MAX];
    TRY(path_join(done, BATCH_CLEANUP_LIST, path, sizeof path));
    if (r->list.n > 0) return file_replace(path, buf_bytes(&r->list), RESULT_MODE);
    return unlink(path) == 0 || errno == ENOENT ? GZ_OK : GZ_IO;
}

/* --- The folders ------------------------------------------------------------------------------ */

static int may_hold_customer_data(const struct dirent *d)
{
    return batch_name_of(d->d_name) != BATCH_NAME_BESIDE;
}

/* The time of change is that of the file's arrival in its folder, and no sender can set it. */
static bool is_old_file(const struct cleanup_round *r, int folder, const char *name,
                        struct stat *out)
{
    return fstatat(folder, name, out, AT_SYMLINK_NOFOLLOW) == 0 && S_ISREG(out->st_mode) &&
           out->st_ctime < r->old_before_s;
}

static enum gz_err judge_file(struct cleanup_round *r, const char *name, const struct plain_file *f,
                              enum copy_verdict *out)
{
    DEFER(buf_fini) struct buf detail = {0};
    if (batch_name_of(name) == BATCH_NAME_ORIGINAL)
        return stored_copy_judge_original(&r->search, f, r->old_before_s * 1000, out);
    TRY(stored_copy_judge_batch(&r->search, f, out, &detail));
    if (*out == COPY_NONE || *out == COPY_SOUND) return GZ_OK;
    return list_kept_file(r, name, *out, buf_bytes(&detail));
}

static void delete_file_if_stored(struct cleanup_round *r, int folder, const char *name)
{
    struct stat       before, after;
    enum copy_verdict verdict;
    if (!is_old_file(r, folder, name, &before)) return;
    DEFER(file_close) int fd = openat(folder, name, O_RDONLY | O_NOFOLLOW | O_NONBLOCK | O_CLOEXEC);
    const struct time     arrived = {before.st_ctim.tv_sec, (int32_t)before.st_ctim.tv_nsec};
    const struct plain_file file = {fd, (uint64_t)before.st_size, time_to_ms(arrived)};
    if (fd < 0 || judge_file(r, name, &file, &verdict) != GZ_OK || verdict == COPY_NONE) return;
    if (verdict != COPY_SOUND) r->counts->kept++;
    /* A sender may have written or replaced the file meanwhile. */
    else if (is_old_file(r, folder, name, &after) && after.st_ino == before.st_ino)
        r->counts->deleted += unlinkat(folder, name, 0) == 0;
}

static enum gz_err clean_folder(struct cleanup_round *r, const char *path, enum batch_name wanted)
{
    DEFER(folder_list_fini) struct folder_list names = {0};
    DEFER(file_close) int folder = open(path, O_RDONLY | O_DIRECTORY | O_CLOEXEC);
    if (folder < 0) return GZ_OK;
    TRY(folder_list_read(path, may_hold_customer_data, &names));
    for (int i = 0; i < names.n; i++) {
        const char *name = names.entries[i]->d_name;
        if (batch_name_of(name) == wanted) delete_file_if_stored(r, folder, name);
        if (*r->search.is_stopping) return GZ_BUSY;
    }
    return GZ_OK;
}

/* A lost or damaged file makes the days count anew. */
static enum gz_err read_or_start_counting(const char *folder, int64_t now_s, uint64_t *since_s)
{
    DEFER(buf_fini) struct buf text = {0};
    char                       path[PATH_MAX], digits[SINCE_MAX];
    TRY(path_join(folder, SINCE_FILE, path, sizeof path));
    if (file_read(path, SINCE_MAX, &text) == GZ_OK &&
        text_to_u64(buf_bytes(&text), (uint64_t)now_s, since_s) == GZ_OK)
        return GZ_OK;
    *since_s = (uint64_t)now_s;
    (void)snprintf(digits, sizeof digits, "%lld", (long long)now_s);
    return file_replace(path, bytes_str(digits), FILE_MODE);
}

enum gz_err batch_cleanup_run(const struct bank *bank, struct db *db, const struct batch_cleanup *c,
                              struct batch_cleanup_counts *out)
{
    const int64_t                                  now_s = clock_now().s;
    DEFER(cleanup_round_fini) struct cleanup_round r = {
        {bank, db, c->is_stopping, c->backed_up_ms}, now_s - c->keep_days * DAY_S, .counts = out};
    char        originals[PATH_MAX];
    uint64_t    since_s;
    struct stat st;
    TRY(read_or_start_counting(bank->folder, now_s, &since_s));
    if ((int64_t)since_s >= r.old_before_s) return GZ_OK;
    TRY(clean_folder(&r, c->done, BATCH_NAME_ROWS));
    TRY(clean_folder(&r, c->inbox, BATCH_NAME_ORIGINAL));
    TRY(path_join(c->inbox, "files", originals, sizeof originals));
    /* A link in place of that folder may lead to the sender's own archive. */
    if (lstat(originals, &st) == 0 && S_ISDIR(st.st_mode))
        TRY(clean_folder(&r, originals, BATCH_NAME_ORIGINAL));
    return write_list(&r, c->done);
}

enum gz_err batch_cleanup_list_remaining(const char *inbox, const char                    *done,
                                         void (*visit)(void *ctx, const char *path), void *ctx)
{
    char originals[PATH_MAX], path[PATH_MAX];
    TRY(path_join(inbox, "files", originals, sizeof originals));
    const char *const folders[] = {done, inbox, originals};
    for (size_t i = 0; i < COUNT_OF(folders); i++) {
        DEFER(folder_list_fini) struct folder_list names = {0};
        const enum gz_err e = folder_list_read(folders[i], may_hold_customer_data, &names);
        if (e != GZ_MISSING) TRY(e);
        for (int k = 0; k < names.n; k++) {
            struct stat st;
            TRY(path_join(folders[i], names.entries[k]->d_name, path, sizeof path));
            if (stat(path, &st) == 0 && S_ISREG(st.st_mode)) visit(ctx, path);
        }
    }
    return GZ_OK;
}
