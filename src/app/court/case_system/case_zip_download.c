#include "app/court/case_system/case_zip_download.h"

#include <stdio.h>

#include "app/audit_note.h"
#include "app/court/case_system/case_excel_export.h"
#include "app/court/file_list/case_file_documents.h"
#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "store/evidence/audit.h"

#define RESTRICTED_FOLDER "不得送达被告/"
#define FETCHED_FOLDER    "办案系统的文书/"

enum { DAY_MS = 24 * 3600 * 1000, DETAIL_SIZE = 256 };

struct suits_in_zip_download {
    struct buf                                   stored;
    const struct clerk_download_totals_per_suit *all;
    size_t                                       n;
};

static void download_case_list_fini(struct suits_in_zip_download *p)
{
    buf_fini(&p->stored);
}

static enum gz_err read_cases_of_download(struct db *db, const struct clerk_download *r,
                                          struct suits_in_zip_download *p)
{
    TRY(clerk_download_list_totals_per_suit(db, r->id, &p->stored));
    p->all = (const void *)p->stored.p;
    p->n = p->stored.n / sizeof *p->all;
    return GZ_OK;
}

/* Writes to the audit log that a suit's files were downloaded or imported. Also adds the suit's
 * reference to the audit log line of the current HTTP request. Call inside a transaction. */
static enum gz_err write_download_to_audit_log(const struct court_staff_context *d,
                                               const struct clerk_download      *r,
                                               const struct filing_row *suit, const char *action,
                                               uint64_t items_n)
{
    char detail[DETAIL_SIZE];
    (void)snprintf(detail, sizeof detail, "%s %s download=%s items=%llu", suit->reference, action,
                   r->token, (unsigned long long)items_n);
    audit_note_add_accessed_filing(suit->reference, suit->id);
    return audit_add(d->db, &(struct audit){.at_ms = time_to_ms(d->now),
                                            .action = BYTES_LIT("court_file"),
                                            .who = bytes_str(d->user.name),
                                            .detail = bytes_str(detail)});
}

/* --- preparing a download --------------------------------------------------------------------- */

struct download_file_selection {
    struct db                   *db;
    const struct clerk_download *download;
    size_t                       n;
};

static enum gz_err add_file_to_download_if_wanted(void *ctx, const struct case_file_item_row *r,
                                                  struct bytes, struct bytes)
{
    struct download_file_selection *choice = ctx;
    if (choice->download->has_all_documents ? r->is_struck_out : !case_file_item_awaits_transfer(r))
        return GZ_OK;
    choice->n++;
    return clerk_download_add_document(choice->db, choice->download->id, r->filed_id, r->number);
}

/* Finds the IDs of the suits chosen for a download, and brings their file lists up to date. A suit
 * that is named twice counts once. */
static enum gz_err find_suits_to_download(const struct court_staff_context   *d,
                                          const struct case_download_request *o,
                                          int64_t ids[DOWNLOAD_CASES_MAX], size_t *n,
                                          struct buf *why)
{
    for (size_t i = 0; i < o->n; i++) {
        DEFER(filing_row_fini) struct filing_row suit = {0};
        const enum gz_err e = case_dossier_find_suit(d, o->names[i], &suit, why);
        if (e != GZ_OK && o->n > 1) return refusef(why, e, "（所选的第 %zu 件）", i + 1);
        TRY(e);
        TRY(case_dossier_update_file_list(d, &suit, why));
        size_t at = 0;
        while (at < *n && ids[at] != suit.id) at++;
        if (at == *n) ids[(*n)++] = suit.id;
    }
    return GZ_OK;
}

enum gz_err zip_download_prepare(const struct court_staff_context   *d,
                                 const struct case_download_request *o, struct clerk_download *out,
                                 struct buf *why)
{
    struct download_file_selection choice = {d->db, out, 0};
    int64_t                        ids[DOWNLOAD_CASES_MAX];
    size_t                         n = 0;
    TRY(find_suits_to_download(d, o, ids, &n, why));
    *out = (struct clerk_download){.created_ms = time_to_ms(d->now),
                                   .has_all_documents = o->includes_all_files,
                                   .state = DOWNLOAD_PREPARED};
    uuid_v7(d->now, out->token);
    DB_BEGIN(d->db);
    TRY(clerk_downloads_delete_older_than(d->db,
                                          out->created_ms - (int64_t)DOWNLOAD_KEPT_DAYS * DAY_MS));
    TRY(clerk_download_add(d->db, out, d->user.name));
    for (size_t i = 0; i < n; i++)
        TRY(case_file_item_row_each_in_suit(d->db, ids[i], add_file_to_download_if_wanted,
                                            &choice));
    if (choice.n == 0)
        return refuse(why, GZ_CONFLICT, "所选案件的材料均已发送或已导入：如需查阅，请下载全部材料");
    return db_commit(d->db);
}

enum gz_err zip_download_find_by_token(const struct court_staff_context *d, struct bytes token,
                                       struct clerk_download *out, struct buf *why)
{
    const enum gz_err e = entry_id_has_form(token)
                              ? clerk_download_get_by_token(d->db, token, d->user.name, out)
                              : GZ_MISSING;
    if (e != GZ_MISSING) return e;
    return refusef(why, e, "无此下载记录，或已超过 %d 天：请重新下载卷宗", DOWNLOAD_KEPT_DAYS);
}

/* Appends the name of the download's ZIP file. The name includes the time, to tell apart several
 * downloads of one day. */
enum gz_err zip_download_file_name(const struct court_staff_context *d,
                                   const struct clerk_download *r, struct buf *out)
{
    DEFER(download_case_list_fini) struct suits_in_zip_download parts = {0};
    DEFER(filing_row_fini) struct filing_row                    suit = {0};
    DEFER(court_status_fini) struct court_status                status = {0};
    char at[TIME_TEXT_SIZE], number[FILE_NAME_SIZE];
    TRY(read_cases_of_download(d->db, r, &parts));
    if (parts.n == 1) {
        TRY(filing_row_get_by_id(d->db, parts.all->filed_id, &suit));
        TRY(court_status_parse(buf_bytes(&suit.status), NULL, &status));
        safe_folder_name_from_title(bytes_str(status.case_number), number);
    } else {
        (void)snprintf(number, sizeof number, "%zu件", parts.n);
    }
    (void)time_encode((struct time){r->created_ms / 1000, 0}, BEIJING_MINUTES, at);
    return buf_addf(out, "卷宗_%s_%.10s_%.2s%.2s%.2s.zip", number, at, at + 11, at + 14, at + 17);
}

/* --- building the download's ZIP file --------------------------------------------------------- */

struct zip_builder {
    const struct court_staff_context *desk;
    const struct clerk_download      *download;
    struct bytes                      download_note;
    struct streaming_zip             *zip;
    struct memory_pool                pool;
    struct {
        const char **all;
        size_t       n;
        /* the name of each case's folder in the ZIP; a ZIP of a single case has no such folders */
    } folders;
};

static void zip_builder_fini(struct zip_builder *p)
{
    pool_fini(&p->pool);
}

/* Adds a ZIP folder named after the case number. A repeated name is numbered, because two suits may
 * share a case number after a database restore, or in a sandbox. */
static enum gz_err add_case_folder_to_zip(struct zip_builder *p, const struct case_dossier *c)
{
    DEFER(buf_fini) struct buf folder = {0};
    char                       name[FILE_NAME_SIZE];
    size_t                     same_n = 0;
    safe_folder_name_from_title(bytes_str(c->court_case.decoded.status.case_number), name);
    POOL_EACH(other, p->folders) same_n += bytes_starts(bytes_str(*other), bytes_str(name));
    TRY(same_n == 0 ? buf_add_all(&folder, name, "/")
                    : buf_addf(&folder, "%s（%zu）/", name, same_n + 1));
    const char *kept = pool_copy_string(&p->pool, buf_bytes(&folder));
    POOL_APPEND(&p->pool, p->folders, &kept);
    return pool_check_for_failed_allocation(&p->pool);
}

static enum gz_err write_zip_entry_path(const struct zip_builder *p, const char *folder,
                                        const char *name, struct buf *out)
{
    out->n = 0;
    return buf_add_all(out, p->folders.n == 0 ? "" : p->folders.all[p->folders.n - 1], folder,
                       name);
}

/* Lists the case's files for the download's index. A download of all files also lists the
 * struck-out ones, to explain the gaps in the numbering. */
static enum gz_err list_files_for_zip_index(struct zip_builder *p, const struct case_dossier *c,
                                            struct file_index_entries *out)
{
    POOL_EACH(item, c->items) {
        const struct case_file_item_row *r = &item->row;
        const struct file_index_entry    f = {item, r->is_restricted ? RESTRICTED_FOLDER : ""};
        bool                             is_included = false;
        TRY(clerk_download_has_document(p->desk->db, p->download->id, r->filed_id, r->number,
                                        &is_included));
        if (is_included || (r->is_struck_out && p->download->has_all_documents))
            POOL_APPEND(&p->pool, *out, &f);
    }
    return pool_check_for_failed_allocation(&p->pool);
}

/* Lists the court documents that came from the case system, such as the judgment. Only an appellate
 * court's download includes them; the first-instance court's case system has them already. */
static enum gz_err list_case_system_documents(struct zip_builder *p, const struct case_dossier *c,
                                              struct file_index_entries *out)
{
    DEFER(case_file_documents_fini) struct case_file_documents papers = {0};
    int                                                        n = 0;
    TRY(case_file_documents_read(&c->court_case, &papers));
    POOL_EACH(paper, papers) {
        bool is_listed = false;
        POOL_EACH(listed, c->items) is_listed |= strcmp(listed->row.origin, paper->unique_key) == 0;
        if (paper->kind != CASE_DOCUMENT_FROM_CASE_SYSTEM || paper->is_struck || is_listed)
            continue;
        struct case_file_item *item = pool_alloc(&p->pool, sizeof *item);
        if (item == NULL) return GZ_MEMORY;
        const enum gz_err e =
            case_file_find_upload_by_sm3(&c->court_case, paper->sm3, &item->row.file);
        if (e == GZ_MISSING) continue;
        TRY(e);
        item->row.added_ms = paper->received_ms;
        (void)snprintf(item->row.slot, sizeof item->row.slot, "%s", paper->document_type);
        safe_numbered_file_name(++n, bytes_str(paper->title), item->row.file.media_type,
                                item->name);
        const struct file_index_entry f = {
            item, paper->is_restricted ? RESTRICTED_FOLDER FETCHED_FOLDER : FETCHED_FOLDER};
        POOL_APPEND(&p->pool, *out, &f);
    }
    return pool_check_for_failed_allocation(&p->pool);
}

static enum gz_err add_files_to_zip(const struct zip_builder *p, const struct case_dossier *c,
                                    struct file_index_entries files)
{
    DEFER(wiped_buf_fini) struct buf path = {0}, index = {0}, values = {0};
    TRY(case_excel_write_file_index(c, files, p->download_note, &index));
    TRY(write_zip_entry_path(p, "", FILE_INDEX_NAME, &path));
    TRY(streaming_zip_add_bytes(p->zip, buf_bytes(&path), buf_bytes(&index)));
    TRY(case_excel_write_parties_and_fields(c, p->download_note, &values));
    TRY(write_zip_entry_path(p, RESTRICTED_FOLDER, FILE_VALUES_NAME, &path));
    TRY(streaming_zip_add_bytes(p->zip, buf_bytes(&path), buf_bytes(&values)));
    POOL_EACH(f, files) {
        if (f->item->row.is_struck_out) continue;
        TRY(write_zip_entry_path(p, f->folder, f->item->name, &path));
        TRY(streaming_zip_add_upload(p->zip, buf_bytes(&path), &c->court_case.filer,
                                     &f->item->row.file));
    }
    return GZ_OK;
}

static enum gz_err add_case_to_zip(struct zip_builder *p, int64_t suit_id, bool has_folder,
                                   struct buf *why)
{
    DEFER(filing_row_fini) struct filing_row     suit = {0};
    DEFER(case_dossier_fini) struct case_dossier c = {0};
    struct file_index_entries                    files = {0};
    TRY(case_dossier_find_suit_by_id(p->desk, suit_id, &suit, why));
    TRY(case_dossier_update_file_list(p->desk, &suit, why));
    TRY(case_dossier_open(&c, p->desk, suit_id));
    if (has_folder) TRY(add_case_folder_to_zip(p, &c));
    TRY(list_files_for_zip_index(p, &c, &files));
    if (p->download->has_all_documents && !case_dossier_is_at_users_court(p->desk, &suit))
        TRY(list_case_system_documents(p, &c, &files));
    return add_files_to_zip(p, &c, files);
}

enum gz_err zip_download_build_archive(const struct court_staff_context *d,
                                       const struct clerk_download *r, struct bytes download_note,
                                       struct streaming_zip *zip, struct buf *why)
{
    DEFER(download_case_list_fini) struct suits_in_zip_download parts = {0};
    DEFER(zip_builder_fini) struct zip_builder                  p = {
        .desk = d, .download = r, .download_note = download_note, .zip = zip};
    TRY(read_cases_of_download(d->db, r, &parts));
    POOL_EACH(part, parts) TRY(add_case_to_zip(&p, part->filed_id, parts.n > 1, why));
    audit_note_set_reason(BYTES_LIT("下载卷宗"));
    DB_BEGIN(d->db);
    POOL_EACH(part, parts) {
        DEFER(filing_row_fini) struct filing_row suit = {0};
        TRY(filing_row_get_by_id(d->db, part->filed_id, &suit));
        TRY(write_download_to_audit_log(d, r, &suit, "download", (uint64_t)part->document_count));
    }
    TRY(clerk_download_advance_state(d->db, r->id, DOWNLOAD_FETCHED));
    return db_commit(d->db);
}

/* --- confirming that a download was imported -------------------------------------------------- */

static enum gz_err confirm_case_imported(const struct court_staff_context *d,
                                         const struct clerk_download *r, int64_t suit_id,
                                         struct import_confirmation_counts *out, struct buf *why)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    uint64_t                                 n = 0;
    TRY(filing_row_get_by_id(d->db, suit_id, &suit));
    if (staff_court_is_appeal_court_for(d, &suit))
        return refuse(why, GZ_DENIED, "二审法院只能查阅和下载卷宗：导入由一审法院确认");
    if (!case_dossier_is_at_users_court(d, &suit)) {
        out->other_court_cases_n++;
        return GZ_OK;
    }
    TRY(clerk_download_mark_imported_to_case_system(d->db, r->id, suit_id, time_to_ms(d->now), &n));
    out->files_n += n;
    return n == 0 ? GZ_OK : write_download_to_audit_log(d, r, &suit, "imported", n);
}

enum gz_err zip_download_confirm_imported(const struct court_staff_context  *d,
                                          const struct clerk_download       *r,
                                          struct import_confirmation_counts *out, struct buf *why)
{
    DEFER(download_case_list_fini) struct suits_in_zip_download parts = {0};
    *out = (struct import_confirmation_counts){0};
    if (r->state == DOWNLOAD_PREPARED)
        return refuse(why, GZ_CONFLICT, "该卷宗尚未下载：请先下载并导入办案系统");
    if (r->state == DOWNLOAD_CONFIRMED) return GZ_OK;
    TRY(read_cases_of_download(d->db, r, &parts));
    audit_note_set_reason(BYTES_LIT("卷宗已导入办案系统"));
    DB_BEGIN(d->db);
    POOL_EACH(part, parts) TRY(confirm_case_imported(d, r, part->filed_id, out, why));
    if (out->other_court_cases_n == parts.n)
        return refuse(why, GZ_CONFLICT, "该卷宗的案件不在本院：由案件所在的法院导入");
    TRY(clerk_download_advance_state(d->db, r->id, DOWNLOAD_CONFIRMED));
    return db_commit(d->db);
}
