#include "process/reference_load.h"

#include <sys/stat.h>
#include <unistd.h>

#include "app/audit_entry.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "host/host.h"
#include "host/json_member.h"
#include "litigation/reference_changes.h"
#include "process/court_config.h"
#include "process/pair_config.h"
#include "process/process_store.h"

#define ACT_OF_FILE "reference.load"

static enum gz_err check_nothing_is_lost(const struct reference_data *stored,
                                         const struct reference_data *next, struct buf *why)
{
    static const char remedy[] = "请在 guzheng reference show 输出的内容之后添加，再整份导入";
    for (int i = 0; i < REFERENCE_YEARS; i++)
        if (stored->has_year[i] && !next->has_year[i])
            return refusef(why, GZ_CONFLICT, "缺少已导入的 %d 年节假日安排：%s",
                           REFERENCE_YEAR_FIRST + i, remedy);
    if (date_to_days(next->last_lpr_day) >= date_to_days(stored->last_lpr_day)) return GZ_OK;
    return refusef(why, GZ_CONFLICT, "缺少已导入的 LPR：%s", remedy);
}

/* A damaged file can be replaced by anything. */
static enum gz_err compare_with_stored(const struct config *c, const struct reference_data *next,
                                       struct buf *stored_text, struct buf *changes,
                                       struct buf *why)
{
    DEFER(buf_fini) struct buf damage = {0};
    struct reference_data      stored;
    if (reference_file_read(c, stored_text, &stored, &damage) != GZ_OK) {
        TRY(buf_add_str(changes, "原有文件无法读取，其内容全部删除\n"));
        TRY(reference_data_decode_stored((struct bytes){0}, &stored, why));
    }
    TRY(check_nothing_is_lost(&stored, next, why));
    TRY(reference_changes_list(&stored, next, changes));
    return changes->n > 0 ? GZ_OK : buf_add_str(changes, "数据没有变化\n");
}

/* The service could not use a database that another user, such as root, has made. */
static bool must_start_service_first(const struct config *c)
{
    struct stat folder;
    if (stat(pair_state_folder(c), &folder) != 0) return true;
    return folder.st_uid != geteuid() && process_lacks_database(c);
}

/* Either machine of a pair may load the data. DB_LOOK also admits the one that is not active. */
static enum gz_err open_audit_log(const struct config *c, struct db **out, struct buf *why)
{
    if (must_start_service_first(c))
        return refusef(why, GZ_MISSING, "%s 尚无数据：请先启动一次服务", pair_state_folder(c));
    if (pair_is_configured(c)) return process_open_store(c, DB_LOOK, out, why);
    return process_open_database(c, out, why);
}

static enum gz_err audit_each_change(struct db *db, const struct reference_load *load,
                                     struct bytes changes)
{
    struct audit_entry x = {.at = clock_now(),
                            .act = ACT_OF_FILE,
                            .listener = "command",
                            .route = "",
                            .result = AUDIT_DONE};
    audit_copy_text(bytes_str(load->by), x.actor, sizeof x.actor);
    audit_copy_text(bytes_str(reference_file_version(load->text).text), x.object.number,
                    sizeof x.object.number);
    audit_entry_set_reason(&x, bytes_str(load->reason));
    for (struct bytes line; bytes_take_line(&changes, &line);) {
        audit_copy_text(line, x.item_label, sizeof x.item_label);
        TRY(audit_entries_write(db, &x, 1));
    }
    return GZ_OK;
}

/* The transaction also keeps two loads apart. */
static enum gz_err store_with_audit_lines(const struct config *c, const struct reference_load *load,
                                          const struct reference_data *next, struct buf *changes,
                                          struct buf *why)
{
    DEFER(db_close) struct db *db = NULL;
    DEFER(buf_fini) struct buf before = {0};
    TRY(open_audit_log(c, &db, why));
    DB_BEGIN(db);
    TRY(compare_with_stored(c, next, &before, changes, why));
    TRY(audit_each_change(db, load, buf_bytes(changes)));
    TRY(reference_file_write(c, load->text, why));
    const enum gz_err e = db_commit(db);
    if (e == GZ_OK) return GZ_OK;
    TRY(reference_file_write(c, buf_bytes(&before), why));
    return refuse(why, e, "操作日志未能保存：请在数据库恢复后重新导入");
}

enum gz_err reference_load_run(const struct config *c, const struct reference_load *load,
                               struct buf *changes, struct buf *why)
{
    DEFER(buf_fini) struct buf stored = {0};
    struct reference_data      next;
    if (load->text.n == 0) return refuse(why, GZ_MALFORMED, "文件是空的，请核对文件名");
    TRY(reference_data_decode(load->text, date_in_beijing(clock_now()), &next, why));
    return load->is_preview ? compare_with_stored(c, &next, &stored, changes, why)
                            : store_with_audit_lines(c, load, &next, changes, why);
}

/* --- data that came into force without a load ------------------------------------------------- */

static enum gz_err copy_version_of_line(void *out, const struct audit_line *line)
{
    struct reference_version *version = out;
    audit_copy_text(json_member_bytes(line->json, "thing"), version->text, sizeof version->text);
    return GZ_OK;
}

/* A log without a line of a load stands for the empty text. */
static enum gz_err is_last_audited_version(struct db *db, struct bytes text, bool *out)
{
    const struct audit_query newest = {
        .action = bytes_str(ACT_OF_FILE), .last_day = INT32_MAX, .limit = 1};
    struct reference_version audited = reference_file_version(BYTES_LIT(""));
    TRY(audit_lines_find(db, &newest, copy_version_of_line, &audited));
    *out = strcmp(audited.text, reference_file_version(text).text) == 0;
    return GZ_OK;
}

/* A damaged file is not in force, and has an alarm of its own. */
static enum gz_err is_stored_file_audited(const struct config *c, struct db *db, struct buf *text,
                                          bool *out)
{
    DEFER(buf_fini) struct buf damage = {0};
    struct reference_data      data;
    text->n = 0;
    *out = reference_file_read(c, text, &data, &damage) != GZ_OK;
    return *out ? GZ_OK : is_last_audited_version(db, buf_bytes(text), out);
}

enum gz_err reference_load_audit_file_without_load(const struct config *c, struct db *db)
{
    DEFER(buf_fini) struct buf text = {0};
    bool                       is_audited = false;
    TRY(is_stored_file_audited(c, db, &text, &is_audited));
    if (is_audited) return GZ_OK;
    DB_BEGIN(db); /* This waits for a load that has written the file, but not committed. */
    TRY(is_stored_file_audited(c, db, &text, &is_audited));
    if (is_audited) return GZ_OK;
    const struct reference_load found = {buf_bytes(&text), .by = "",
                                         .reason = "文件被直接改动、从备份恢复，或由旧版本导入"};
    TRY(audit_each_change(db, &found, BYTES_LIT("没有导入记录的数据生效\n")));
    return db_commit(db);
}
