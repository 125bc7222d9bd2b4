#include "app/evidence/submit_batch.h"

#include <errno.h>
#include <fcntl.h>
#include <libgen.h>
#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/stat.h>
#include <time.h>

#include "app/evidence/batch_report.h"
#include "app/evidence/cut_deliveries.h"
#include "app/record/record_pipeline.h"
#include "base/text.h"
#include "host/disk_room.h"
#include "host/folder_list.h"
#include "host/host.h"
#include "host/memory.h"
#include "host/settled_file.h"
#include "intake/control_total.h"
#include "intake/workbook.h"
#include "store/db/db_bulk.h"
#include "store/evidence/identity.h"

enum { CLOCK_STEP_MS = 50, NAMES_SIZE = 800 };

static const char still_written[] =
    "文件仍在写入（正在复制，或已在其他程序中打开）：请待写入完成并关闭后重新提交";

/* One batch file on its way. */
struct job {
    const struct bank            *bank;
    struct db                    *db;
    const struct submit_door     *door;
    const struct submit_listener *listener; /* NULL: nobody */
    const struct mapping         *mapping;
    struct record_pipeline       *lots;
    struct batch_pipeline        *rows;
    struct batch                  counts;
    struct delivery               delivery;
    struct batch_report           report;
    struct batch_reading          reading;
    struct batch_text             text;   /* of the file; mapping points into it once it is open */
    const struct stat            *before; /* of a file that others may write; NULL: of the bank's */
};

/* --- rows ------------------------------------------------------------------------------------- */

static enum gz_err report_defect(struct job *j, const struct intake_defect *d)
{
    if (j->listener != NULL) j->listener->defect(j->listener->ctx, d);
    return batch_report_defect(&j->report, d);
}

static enum gz_err answer_item(struct job *j, const struct intake_item *item,
                               const struct intake_answer *answer)
{
    const struct intake_defect d = {.line = item->line,
                                    .column = j->mapping->event_header,
                                    .code = answer->code,
                                    .hint = answer->hint,
                                    .event_number = item->event_number};
    return report_defect(j, &d);
}

/* Whoever is told finds the row by its event number, also where the file has been sorted since. */
static struct intake_defect defect_of_row(const struct intake_item *item, struct intake_defect d)
{
    d.event_number = item->event_number;
    return d;
}

static enum gz_err refuse_row(struct job *j, const struct intake_item *item)
{
    j->counts.refused++;
    for (size_t i = 0; i < item->defects_n; i++) {
        const struct intake_defect d = defect_of_row(item, item->defects[i]);
        TRY(report_defect(j, &d));
    }
    return GZ_OK;
}

static enum gz_err notice_one(struct job *j, const struct intake_item *item,
                              const struct intake_defect *notice)
{
    const struct intake_defect n = defect_of_row(item, *notice);
    if (j->listener != NULL && j->listener->notice != NULL)
        j->listener->notice(j->listener->ctx, &n);
    return batch_report_notice(&j->report, &n);
}

static enum gz_err notice_row(struct job *j, const struct intake_item *item)
{
    for (size_t i = 0; i < item->notices_n; i++) TRY(notice_one(j, item, &item->notices[i]));
    return GZ_OK;
}

static struct bytes header_of_number(const struct mapping *m)
{
    for (size_t i = 0; i < m->columns_n; i++)
        if (m->columns[i].field == m->matter_field) return m->columns[i].header;
    return m->event_header;
}

/* Nobody has to find out later why a repayment stands where it does. */
static enum gz_err notice_number(struct job *j, const struct intake_item *item,
                                 enum cell_defect what)
{
    struct intake_defect n = {.line = item->line,
                              .column = header_of_number(j->mapping),
                              .field = j->mapping->kind->fields[j->mapping->matter_field].name,
                              .code = cell_defect_code(what),
                              .hint = cell_defect_hint(what)};
    return notice_one(j, item, &n);
}

static enum gz_err take_row(struct job *j, struct pipeline_row *row)
{
    const struct intake_item *item = &row->item;
    struct intake_answer      answer;
    j->counts.rows++;
    if (item->defects_n > 0) return refuse_row(j, item);
    TRY(record_pipeline_add(j->lots, item, &row->made, j->counts.id, clock_now(), &answer));
    j->counts.accepted += answer.result == INTAKE_ACCEPTED;
    j->counts.repeated += answer.result == INTAKE_REPEATED;
    j->counts.conflicts += answer.result == INTAKE_CONFLICT;
    j->counts.refused += answer.result == INTAKE_REFUSED;
    if (answer.result == INTAKE_ACCEPTED || answer.result == INTAKE_REPEATED)
        TRY(batch_reading_add(&j->reading, item));
    if (answer.result == INTAKE_ACCEPTED) TRY(notice_row(j, item));
    if (answer.doubts.is_other_typing) TRY(notice_number(j, item, CELL_LOAN_NUMBER));
    if (answer.doubts.is_alike) TRY(notice_number(j, item, CELL_LOAN_ALIKE));
    return answer.code != NULL ? answer_item(j, item, &answer) : GZ_OK;
}

static const struct intake_item *item_of_row(void *ctx, size_t i)
{
    const struct pipeline_group *group = ctx;
    return &group->rows[i].item;
}

static enum gz_err take_rows_of(struct job *j, struct pipeline_group *group)
{
    const struct coming_items coming = {.ctx = group, .n = group->n, .item = item_of_row};
    for (size_t i = 0; i < group->n; i++) {
        TRY(record_pipeline_foresee(j->lots, &coming, i));
        TRY(take_row(j, &group->rows[i]));
    }
    return GZ_OK;
}

/* The next group in one transaction. While it is synced the thread reads on. */
static enum gz_err take_group(struct job *j, bool *more)
{
    struct pipeline_group                              *group = batch_pipeline_next(j->rows);
    DEFER(file_turns_give) struct file_turns           *turn = file_turns_take(j->door->turns);
    DEFER(key_gate_leave) struct key_gate              *gate = key_gate_enter(j->bank->gate);
    DEFER(record_pipeline_drop) struct record_pipeline *lots = j->lots;
    DEFER(db_rollback) struct db                       *open = NULL;
    TRY(db_begin_pipelined(j->db, DB_SYNCED_AT_COMMIT));
    open = j->db;
    const int64_t begun_ms = clock_monotonic_ms();
    TRY(take_rows_of(j, group));
    if (group->end != GZ_OK && group->end != GZ_MISSING) return group->end;
    TRY(record_pipeline_end(lots));
    *more = group->end == GZ_OK;
    batch_pipeline_pace(j->rows, group->n, clock_monotonic_ms() - begun_ms);
    batch_pipeline_release(j->rows);
    TRY(batch_count(j->db, &j->counts)); /* who looks on sees it grow */
    open = NULL;
    return db_commit(j->db);
}

static enum gz_err take_groups(struct job *j, struct batch_file *file)
{
    DEFER(batch_pipeline_close) struct batch_pipeline   *rows = NULL;
    DEFER(readback_check_close) struct readback_check   *check = NULL;
    DEFER(record_pipeline_close) struct record_pipeline *lots = NULL;
    TRY(readback_check_open(&check));
    TRY(record_pipeline_open(j->bank, j->db, check, &lots));
    j->lots = lots;
    TRY(batch_pipeline_open(j->bank, file, &rows));
    j->rows = rows;
    for (bool more = true; more;) {
        TRY(take_group(j, &more));
        if (j->door->between != NULL) j->door->between(j->door->ctx);
    }
    return GZ_OK;
}

/* --- the delivery ----------------------------------------------------------------------------- */

static uint64_t count_lines(struct bytes content)
{
    uint64_t     n = 0;
    struct bytes line;
    while (bytes_take_line(&content, &line)) n++;
    return n + (content.n > 0);
}

/* One that has waited is there already. */
static enum gz_err put_delivery(struct job *j)
{
    struct delivery *d = &j->delivery;
    if (d->given_ms == 0) d->given_ms = time_to_ms(clock_now());
    return d->id == 0 ? delivery_add(j->db, d) : delivery_set(j->db, d);
}

/* The number of a row that was rolled back goes to the next file, so the job forgets it. */
static enum gz_err commit_delivery(struct job *j)
{
    const int64_t id = j->delivery.id;
    TRY(put_delivery(j));
    const enum gz_err e = db_commit(j->db);
    if (e == GZ_OK) return GZ_OK;
    cut_deliveries_add(&j->delivery); /* it may have counted all the same */
    j->delivery.id = id;
    return e;
}

/* No row was read, or no further one. */
static enum gz_err end_early(struct job *j, enum delivery_state state)
{
    DEFER(db_rollback) struct db *open = NULL;
    j->delivery.state = state;
    j->delivery.ended_ms = time_to_ms(clock_now());
    TRY(db_begin(j->db));
    open = j->db;
    return commit_delivery(j);
}

/* --- files ------------------------------------------------------------------------------------ */

/* content: as it was handed in; rows: the text that was made of it. */
static enum gz_err begin_batch(struct job *j, struct bytes content, struct bytes rows,
                               bool *was_read)
{
    DEFER(file_turns_give) struct file_turns *turn = file_turns_take(j->door->turns);
    DEFER(key_gate_leave) struct key_gate    *gate = key_gate_enter(j->bank->gate);
    DEFER(db_rollback) struct db             *open = NULL;
    struct batch                              before;
    const struct time                         now = clock_now();
    vault_keyed_hash(j->bank->identity, "batch", content, j->counts.content);
    const enum gz_err e = batch_find(j->db, j->counts.content, &before);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    *was_read = e == GZ_OK && before.finished;
    j->counts.received_ms = time_to_ms(now);
    TRY(db_begin(j->db));
    open = j->db;
    TRY(batch_add(j->db, &j->counts));
    j->delivery.state = DELIVERY_RUNNING;
    j->delivery.lines = count_lines(rows);
    j->delivery.batch = j->counts;
    const enum gz_err committed = commit_delivery(j);
    if (committed != GZ_OK) j->delivery.batch = (struct batch){0};
    return committed;
}

static enum gz_err finish_batch(struct job *j, struct bytes rows, bool was_read)
{
    DEFER(file_turns_give) struct file_turns *turn = file_turns_take(j->door->turns);
    DEFER(key_gate_leave) struct key_gate    *gate = key_gate_enter(j->bank->gate);
    DEFER(db_rollback) struct db             *open = NULL;
    j->counts.finished = true;
    j->delivery.state = was_read ? DELIVERY_READ_AGAIN : DELIVERY_READ;
    j->delivery.ended_ms = time_to_ms(clock_now());
    TRY(db_begin(j->db));
    open = j->db;
    TRY(batch_finish(j->db, &j->counts));
    TRY(put_delivery(j));
    TRY(batch_report_store(&j->report, j->bank, j->db, j->mapping, rows, &j->delivery));
    open = NULL;
    return db_commit(j->db);
}

static void tell_end(const struct job *j, enum submit_outcome outcome)
{
    if (j->listener != NULL) j->listener->file(j->listener->ctx, &j->counts, outcome);
}

/* The report has only rows of the table, since it shows their cells under the table's header. */
static enum gz_err refuse_skipped_row(void *ctx, const struct intake_defect *d)
{
    struct job *j = ctx;
    j->counts.rows++;
    j->counts.refused++;
    if (j->listener != NULL) j->listener->defect(j->listener->ctx, d);
    return GZ_OK;
}

static enum gz_err take_rows(struct job *j, struct batch_file *file, struct bytes content,
                             const char *folder)
{
    DEFER(skipped_data_fini) struct skipped_data skipped = {0};
    const struct skipped_search search = {&j->text,           content, folder, clock_now(),
                                          refuse_skipped_row, j};
    const struct bytes          rows = j->text.rows;
    bool                        was_read = false;
    TRY(begin_batch(j, content, rows, &was_read));
    TRY(take_groups(j, file));
    TRY(skipped_data_find(&search, &skipped));
    TRY(batch_reading_json(&j->reading, &j->text, &j->report.reading));
    TRY(batch_reading_add_skipped(&skipped, j->report.reading));
    TRY(finish_batch(j, rows, was_read));
    if (j->listener != NULL && j->listener->read_as != NULL)
        j->listener->read_as(j->listener->ctx, j->report.reading);
    tell_end(j, was_read ? SUBMIT_READ_AGAIN : SUBMIT_READ);
    return GZ_OK;
}

static enum gz_err refuse_file(struct job *j, const struct intake_defect *why)
{
    const bool has_column = why->column.n > 0;
    if (j->listener != NULL) j->listener->defect(j->listener->ctx, why);
    (void)snprintf(j->delivery.reason, sizeof j->delivery.reason, "%.*s%s%s", (int)why->column.n,
                   has_column ? (const char *)why->column.p : "", has_column ? "：" : "",
                   why->hint);
    TRY(end_early(j, DELIVERY_UNREADABLE));
    tell_end(j, SUBMIT_UNREADABLE);
    return GZ_OK;
}

/* The control file of path, empty where there is none. */
static enum gz_err read_control_file(const struct mapping *m, const char *path, struct buf *out)
{
    char beside[PATH_MAX];
    if (m->control.from != CONTROL_FILE) return GZ_OK;
    if (snprintf(beside, sizeof beside, "%s.ctl", path) >= PATH_MAX) return GZ_LIMIT;
    const enum gz_err e = file_read(beside, CONTROL_FILE_MAX, out);
    if (e == GZ_MISSING || e == GZ_LIMIT || e == GZ_MALFORMED) out->n = 0;
    return e == GZ_IO || e == GZ_MEMORY ? e : GZ_OK;
}

static enum gz_err refuse_text(struct job *j, const struct batch_refusal *why)
{
    return refuse_file(
        j, &(struct intake_defect){
               .line = why->line, .column = why->column, .code = why->code, .hint = why->hint});
}

static enum gz_err take_content(struct job *j, const char *folder, struct bytes content,
                                struct bytes control)
{
    DEFER(batch_file_close) struct batch_file *file = NULL;
    struct batch_text                         *text = &j->text;
    struct batch_refusal                       why = {0};
    struct control_defect                      differs;
    enum gz_err                                e = batch_text_open(j->mapping, content, text, &why);
    if (e == GZ_MALFORMED || e == GZ_LIMIT) return refuse_text(j, &why);
    TRY(e);
    j->mapping = &text->mapping;
    TRY(control_total_check(j->mapping, control, &text->rows, &differs));
    if (differs.code != NULL)
        return refuse_file(j, &(struct intake_defect){.code = differs.code, .hint = differs.hint});
    j->report.has_control = differs.is_equal;
    j->report.control = differs.stated;
    e = batch_file_open(j->mapping, text->rows, folder, clock_now(), &file, &why);
    if (e == GZ_MALFORMED || e == GZ_LIMIT) return refuse_text(j, &why);
    TRY(e);
    return take_rows(j, file, content, folder);
}

/* *before: as it is now. NULL: it can be read; else what to tell who brought it. A pipe or a folder
 * behind a link would wait or fail where it is read. */
static const char *look_at_file(const char *path, struct stat *before)
{
    DEFER(file_close) int fd = open(path, O_RDONLY | O_NONBLOCK | O_NOCTTY | O_CLOEXEC);
    if (fd < 0 && errno == ENOENT) return "文件已不存在，或链接已失效";
    if (fd < 0) return "银行进程无权读取该文件：请修改其权限后重新提交";
    if (fstat(fd, before) != 0 || !S_ISREG(before->st_mode)) return "不是普通文件：请提交文件本身";
    if (!file_is_settled(fd)) return still_written;
    return NULL;
}

static bool was_changed(const char *path, const struct stat *before)
{
    struct stat now;
    return stat(path, &now) != 0 || now.st_ino != before->st_ino ||
           now.st_size != before->st_size || now.st_ctim.tv_sec != before->st_ctim.tv_sec ||
           now.st_ctim.tv_nsec != before->st_ctim.tv_nsec;
}

/* By the mapping that the job has. */
static enum gz_err take_path(struct job *j, const char *folder, const char *path)
{
    DEFER(file_turns_give_large) struct file_turns *large =
        file_turns_take_large(j->door->turns, path);
    DEFER(buf_fini) struct buf content = {0}, control = {0};
    const enum gz_err          e = file_read(path, BATCH_FILE_MAX, &content);
    if (e == GZ_LIMIT)
        return refuse_file(j, &(struct intake_defect){.code = "too_large",
                                                      .hint = cell_defect_hint(CELL_FILE_SIZE)});
    TRY(e);
    if (j->before != NULL && was_changed(path, j->before))
        return refuse_file(j,
                           &(struct intake_defect){.code = "file_changed", .hint = still_written});
    TRY(read_control_file(j->mapping, path, &control));
    return take_content(j, folder, buf_bytes(&content), buf_bytes(&control));
}

/* The names may be longer than what a delivery keeps of a reason; all of them stand on the page. */
static enum gz_err refuse_name(struct job *j)
{
    char names[NAMES_SIZE], hint[NAMES_SIZE + 128];
    (void)snprintf(hint, sizeof hint, "文件名须以下列之一开头：%s",
                   catalog_names(j->bank->catalog, names, sizeof names));
    return refuse_file(j, &(struct intake_defect){.code = "mapping", .hint = hint});
}

static enum gz_err refuse_as(struct job *j, const char *code, const char *hint)
{
    return refuse_file(j, &(struct intake_defect){.code = code, .hint = hint});
}

static enum gz_err submit_named(struct job *j, const char *folder, const char *name)
{
    const enum batch_name what = batch_name_of(name);
    struct stat           before;
    char                  path[PATH_MAX];
    snprintf(j->counts.name, sizeof j->counts.name, "%s", name);
    (void)path_text(name, j->delivery.name, sizeof j->delivery.name);
    if (!text_is_utf8(bytes_str(name)))
        return refuse_as(j, "name_encoding",
                         "文件名不是 UTF-8（很可能是 Windows 的 GBK）：请改名后重新提交");
    if (what != BATCH_NAME_ROWS) return refuse_as(j, batch_name_code(what), batch_name_hint(what));
    TRY(path_join(folder, name, path, sizeof path));
    j->mapping = catalog_mapping(j->bank->catalog, name);
    if (j->mapping == NULL) return refuse_name(j);
    const char *why = look_at_file(path, &before);
    if (why != NULL) return refuse_as(j, "file", why);
    j->before = &before;
    const enum gz_err e = take_path(j, folder, path);
    j->before = NULL;
    return e;
}

/* Groups of rows leave tens of megabytes in the heaps of their threads. */
static void forget_file(struct job *j)
{
    batch_report_fini(&j->report);
    batch_text_fini(&j->text);
    if (j->counts.rows >= PIPELINE_GROUP_ROWS) memory_give_back();
}

/* What the job holds of one file alone. */
static enum gz_err submit_file(struct job *j, const char *folder, const char *name)
{
    j->counts = (struct batch){0};
    j->delivery = (struct delivery){.door = j->door->kind};
    const enum gz_err e = submit_named(j, folder, name);
    forget_file(j);
    j->report = (struct batch_report){0};
    j->reading = (struct batch_reading){0};
    if (e != GZ_OK && j->delivery.id != 0 && end_early(j, DELIVERY_BROKEN_OFF) != GZ_OK)
        cut_deliveries_add(&j->delivery);
    return e;
}

/* --- folder ----------------------------------------------------------------------------------- */

bool submit_is_batch(const char *name)
{
    return batch_name_of(name) == BATCH_NAME_ROWS;
}

static enum batch_name name_of_entry(const struct dirent *d)
{
    static const char *const own[] = {".", "..", "files"};
    if (d->d_type != DT_DIR) return batch_name_of(d->d_name);
    for (size_t i = 0; i < COUNT_OF(own); i++)
        if (strcmp(d->d_name, own[i]) == 0) return BATCH_NAME_BESIDE;
    return BATCH_NAME_FOLDER;
}

/* What is handed in, and what somebody may have meant to. */
static int is_wanted(const struct dirent *d)
{
    const enum batch_name what = name_of_entry(d);
    return what != BATCH_NAME_BESIDE && what != BATCH_NAME_ORIGINAL;
}

static enum gz_err submit_folder(struct job *j, const char *folder)
{
    DEFER(folder_list_fini) struct folder_list list = {0};
    const struct submit_listener              *l = j->listener;
    TRY(folder_list_read(folder, is_wanted, &list));
    if (list.n > SUBMIT_FILES_MAX) return GZ_LIMIT;
    for (int i = 0; i < list.n; i++) {
        const char           *name = list.entries[i]->d_name;
        const enum batch_name what = name_of_entry(list.entries[i]);
        if (what == BATCH_NAME_ROWS && !disk_has_room()) return GZ_BUSY;
        if (what == BATCH_NAME_ROWS) TRY(submit_file(j, folder, name));
        else if (l != NULL && l->passed_over != NULL) l->passed_over(l->ctx, name, what);
    }
    return GZ_OK;
}

/* Its peers may not have been asked yet when the bank has just started. */
static bool clock_is_trusted(const struct bank *bank)
{
    const int64_t end = clock_monotonic_ms() + SUBMIT_CLOCK_WAIT_MS;
    while (!witness_clock_is_trusted(bank->clock)) {
        if (clock_monotonic_ms() > end) return false;
        nanosleep(&(struct timespec){0, CLOCK_STEP_MS * 1000000L}, NULL);
    }
    return true;
}

enum gz_err submit_batch(const struct bank *bank, struct db *db, const char *path,
                         const struct submit_door *door, const struct submit_listener *listener)
{
    struct job  j = {.bank = bank, .db = db, .door = door, .listener = listener};
    struct stat s;
    char        folder[PATH_MAX], name[PATH_MAX];
    if (!disk_has_room() || !clock_is_trusted(bank)) return GZ_BUSY;
    if (stat(path, &s) != 0) return errno == ENOENT || errno == ENOTDIR ? GZ_MISSING : GZ_IO;
    if (S_ISDIR(s.st_mode)) return submit_folder(&j, path);
    if (snprintf(folder, sizeof folder, "%s", path) >= PATH_MAX) return GZ_LIMIT;
    snprintf(name, sizeof name, "%s", path);
    return submit_file(&j, dirname(folder), basename(name));
}

/* --- what waits ------------------------------------------------------------------------------- */

/* Rows that were mended may come under any name: what they mend says what they are. Totals were
 * those of the whole file. */
static enum gz_err find_mapping(const struct job *j, struct mapping *out, bool *is_known)
{
    struct delivery first;
    TRY(delivery_origin(j->db, &j->delivery, &first));
    const struct mapping *m = catalog_mapping(j->bank->catalog, first.name);
    *is_known = m != NULL;
    if (m != NULL) *out = *m;
    if (j->delivery.mends != 0) out->control.from = CONTROL_NONE;
    return GZ_OK;
}

/* The workbook that batch_report_file gave, whatever the format of the first file: its columns have
 * the headers that the mapping names. What people change there is as their spreadsheet writes it.
 */
static void expect_workbook(struct mapping *m)
{
    m->note = BYTES_LIT(REPORT_NOTE);
    m->positions_n = 0;
    m->has_places = !m->spreadsheet;
    m->spreadsheet = true;
}

/* The same saved as a text, unless it is a file of the first one's own form: JSON Lines, XML, or
 * rows without a header. */
static enum gz_err expect_text(struct mapping *m, struct bytes content)
{
    DEFER(batch_text_fini) struct batch_text text = {0};
    struct batch_refusal                     none = {0};
    struct mapping                           saved = *m;
    const bool has_head = m->positions_n == 0 && m->format <= ROWS_CSV;
    expect_workbook(&saved);
    if (m->format > ROWS_CSV) {
        saved.format = ROWS_CSV;
        saved.delimiter = BYTES_LIT(",");
    }
    const enum gz_err e = batch_text_open(&saved, content, &text, &none);
    if (e != GZ_OK && e != GZ_MALFORMED && e != GZ_LIMIT) return e;
    if (has_head || text.head != NULL) *m = saved;
    return GZ_OK;
}

static enum gz_err take_mended(struct job *j, struct mapping *m, const char *folder,
                               const char *path)
{
    DEFER(buf_fini) struct buf content = {0};
    const enum gz_err          e = file_read(path, BATCH_FILE_MAX, &content);
    if (e == GZ_OK && workbook_is_one(buf_bytes(&content))) expect_workbook(m);
    else if (e == GZ_OK) TRY(expect_text(m, buf_bytes(&content)));
    return take_path(j, folder, path);
}

enum gz_err submit_delivery(const struct bank *bank, struct db *db, struct delivery *waiting,
                            const char *path, const struct submit_door *door)
{
    struct job     j = {.bank = bank, .db = db, .door = door, .delivery = *waiting};
    char           copy[PATH_MAX];
    struct mapping mapping = {0};
    bool           is_known = false;
    if (!disk_has_room() || !clock_is_trusted(bank)) return GZ_BUSY;
    if (snprintf(copy, sizeof copy, "%s", path) >= PATH_MAX) return GZ_LIMIT;
    const char *folder = dirname(copy);
    snprintf(j.counts.name, sizeof j.counts.name, "%.*s", BATCH_NAME_MAX, waiting->name);
    TRY(find_mapping(&j, &mapping, &is_known));
    j.mapping = &mapping;
    enum gz_err e;
    if (!is_known) e = refuse_name(&j);
    else if (waiting->mends != 0) e = take_mended(&j, &mapping, folder, path);
    else e = take_path(&j, folder, path);
    forget_file(&j);
    *waiting = j.delivery;
    return e;
}
