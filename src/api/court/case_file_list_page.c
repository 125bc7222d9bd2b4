#include "api/court/case_file_list_page.h"

#include "api/content_disposition.h"
#include "api/court/staff_case_list.h"
#include "api/court/court_staff_commands.h"
#include "api/table_export.h"
#include "app/court/case_system/case_zip_download.h"
#include "app/court/case_system/case_dossier_access.h"
#include "app/court/desk/loan_records_download.h"
#include "app/court/desk/clerk_file_import_reminder.h"
#include "app/court/desk/suit_list_row.h"
#include "app/court/desk/top_n_rows.h"
#include "base/refusal.h"
#include "base/wiped_buf.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "store/db/db_kept_reads.h"

static struct time time_from_unix_ms(int64_t ms)
{
    return (struct time){ms / 1000, 0};
}

static struct court_staff_context staff_context_for_request(const struct court_staff_api_context *s,
                                                            struct db              *db,
                                                            const struct page_call *call)
{
    return (struct court_staff_context){
        s->court, db, call->who, account_build_permission_request(&call->who, call->permit.act),
        .now = call->now};
}

/* --- ZIP downloads of case files -------------------------------------------------------------- */

static enum gz_err case_download_summary_json(const struct court_staff_context *d,
                                              const struct clerk_download *r, json_t **out)
{
    DEFER(buf_fini) struct buf            name = {0}, parts = {0};
    struct clerk_download_totals_per_suit sum = {0};
    TRY(zip_download_file_name(d, r, &name));
    TRY(clerk_download_list_totals_per_suit(d->db, r->id, &parts));
    const struct clerk_download_totals_per_suit *all = (const void *)parts.p;
    const size_t                                 n = parts.n / sizeof *all;
    for (size_t i = 0; i < n; i++) {
        sum.document_count += all[i].document_count;
        sum.total_bytes += all[i].total_bytes;
    }
    return json_assign_or_fail_if_null(
        out, JSON_OBJECT_OF(PUT("id", r->token), PUT("name", buf_bytes(&name)),
                            PUT("at", time_from_unix_ms(r->created_ms)), PUT("cases", n),
                            PUT("files", sum.document_count), PUT("size", sum.total_bytes)));
}

/* Adds the field "downloads": the user's downloads of case files whose import into the case
 * management system is still unconfirmed. A `suit_id` of 0 means all suits. */
static enum gz_err add_downloads_not_yet_imported(const struct court_staff_context *d,
                                                  int64_t suit_id, json_t *answer)
{
    DEFER(buf_fini) struct buf rows = {0};
    TRY(json_put(answer, "downloads", json_array()));
    if (!account_role_allows(&d->user, ACT_DESK_PASS)) return GZ_OK;
    TRY(clerk_downloads_list_not_imported(d->db, d->user.name,
                                          permission_requester_unit(&d->permit), suit_id, &rows));
    const struct clerk_download *all = (const void *)rows.p;
    for (size_t i = 0; i < rows.n / sizeof *all; i++) {
        json_t *one = NULL;
        TRY(case_download_summary_json(d, &all[i], &one));
        TRY(json_append(json_object_get(answer, "downloads"), one));
    }
    return GZ_OK;
}

static enum gz_err parse_case_download_request(const json_t *body, struct memory_pool *pool,
                                               struct case_download_request *out, struct buf *why)
{
    const json_t *cases = json_object_get(body, "cases");
    out->includes_all_files = json_member_is(body, "scope", "all");
    if (!out->includes_all_files && !json_member_is(body, "scope", "open"))
        return refuse(why, GZ_MALFORMED, "请选择下载全部材料，还是待导入的材料");
    if (json_array_size(cases) == 0 || json_array_size(cases) > DOWNLOAD_CASES_MAX)
        return refusef(why, GZ_MALFORMED, "一次可以下载 1 至 %d 件案件：请重新选择",
                       DOWNLOAD_CASES_MAX);
    JSON_EACH(one, cases) {
        DEFER(buf_fini) struct buf name = {0};
        TRY(buf_add_all(&name, json_member_str(one, "organisation"), "/",
                        json_member_str(one, "reference")));
        out->names[out->n++] = bytes_str(pool_copy_string(pool, buf_bytes(&name)));
    }
    return pool_check_for_failed_allocation(pool);
}

static enum gz_err post_prepare_case_download(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    DEFER(pool_fini) struct memory_pool   pool = {0};
    struct case_download_request          order = {0};
    struct clerk_download                 download;
    TRY(parse_case_download_request(call->body, &pool, &order, &call->why));
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    TRY(zip_download_prepare(&d, &order, &download, &call->why));
    return case_download_summary_json(&d, &download, answer);
}

static enum gz_err next_zip_chunk(void *zip, struct bytes *chunk)
{
    TRY(streaming_zip_next_chunk(zip, chunk));
    /* An empty chunk means that the ZIP is shorter than its announced size, because the HTTP server
     * never reads beyond that size. */
    return chunk->n > 0 ? GZ_OK : GZ_CORRUPT;
}

static void close_zip(void *ctx)
{
    struct streaming_zip *zip = ctx;
    streaming_zip_free(&zip);
}

/* Streams the ZIP as a download with the given name. The reply takes ownership of *zip. */
static enum gz_err send_zip(struct streaming_zip **zip, struct bytes name, struct http_reply *reply)
{
    uint64_t size = 0;
    TRY(streaming_zip_size(*zip, &size));
    TRY(content_disposition_add_header(name, &reply->fields));
    reply->status = 200;
    reply->content_type = "application/zip";
    reply->source = (struct http_source){*zip, size, next_zip_chunk, close_zip};
    *zip = NULL;
    return GZ_OK;
}

static enum gz_err get_case_download_zip(void *ctx, struct page_call *call, json_t **)
{
    const struct court_staff_api_context           *s = ctx;
    DEFER(streaming_zip_free) struct streaming_zip *zip = NULL;
    DEFER(buf_fini) struct buf                      stamp = {0}, name = {0};
    struct clerk_download                           download;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    TRY(zip_download_find_by_token(&d, call->path_values[0], &download, &call->why));
    TRY(zip_download_file_name(&d, &download, &name));
    TRY(export_append_attribution_text(call, &stamp));
    TRY(streaming_zip_new(s->court, call->now, &zip));
    TRY(zip_download_build_archive(&d, &download, buf_bytes(&stamp), zip, &call->why));
    return send_zip(&zip, buf_bytes(&name), call->reply);
}

static enum gz_err get_plaintiff_loan_records_zip(void *ctx, struct page_call *call, json_t **)
{
    const struct court_staff_api_context           *s = ctx;
    DEFER(streaming_zip_free) struct streaming_zip *zip = NULL;
    DEFER(filing_row_fini) struct filing_row        suit = {0};
    DEFER(buf_fini) struct buf                      file_name = {0};
    const struct bytes                              name = {
        call->path_values[0].p,
        call->path_values[0].n + 1 + call->path_values[1].n,
    };
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    TRY(staff_find_accessible_filing(&d, name, &suit, &call->why));
    TRY(streaming_zip_new(s->court, call->now, &zip));
    TRY(loan_records_add_uploads_to_zip(&d, &suit, zip, &call->why));
    TRY(buf_add_all(&file_name, "贷款全部记录_", suit.reference, ".zip"));
    return send_zip(&zip, buf_bytes(&file_name), call->reply);
}

static enum gz_err post_confirm_files_imported(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context *s = ctx;
    struct clerk_download                 download;
    struct import_confirmation_counts     done;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    TRY(zip_download_find_by_token(&d, call->path_values[0], &download, &call->why));
    TRY(zip_download_confirm_imported(&d, &download, &done, &call->why));
    return json_assign_or_fail_if_null(
        answer, JSON_OBJECT_OF(PUT("files", done.files_n), PUT("moved", done.other_court_cases_n)));
}

static enum gz_err get_cases_with_files_to_import(void *ctx, struct page_call *call,
                                                  json_t **answer)
{
    const struct court_staff_api_context    *s = ctx;
    DEFER(wiped_buf_fini) struct buf         text = {0};
    DEFER(top_n_rows_fini) struct top_n_rows rows = {.max =
                                                         list_row_limit(call, CASE_LIST_GROUP_MAX)};
    struct cached_case_task                  step;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    TRY(case_file_import_tasks_write_rows(&d, &text));
    for (struct bytes steps = buf_bytes(&text); cached_case_task_read_next(&steps, &step);)
        TRY(top_n_rows_add(&rows, bytes_str(step.sort_key), bytes_str(step.json)));
    TRY(json_assign_or_fail_if_null(answer, top_n_rows_json(&rows)));
    return add_downloads_not_yet_imported(&d, 0, *answer);
}

/* --- listing the files that belong to one court case ------------------------------------------ */

/* Encodes one file of a case's file list. The file's import state is included only for the court
 * that imports the file into its case management system. */
static json_t *file_list_item_json(const struct case_dossier *c, const struct case_file_item *item,
                                   bool is_importing_court)
{
    const struct case_file_item_row *r = &item->row;
    return JSON_OBJECT_OF(
        PUT("number", json_integer(r->number)), PUT("name", item->name), PUT("slot", r->slot),
        PUT("submitter", case_dossier_submitter_name(c, r->submitter_position)),
        PUT("size", r->file.size), PUT("sm3", r->file.sm3), PUT("is_restricted", r->is_restricted),
        PUT("is_struck", r->is_struck_out),
        PUT_IF(is_importing_court, "state", case_file_item_state_name(r->state)),
        PUT_IF(is_importing_court, "state_label", case_file_item_state_label(r->state)),
        PUT_IF(is_importing_court, "at", time_from_unix_ms(r->changed_ms)),
        PUT_IF(is_importing_court && item->note[0] != 0, "note", item->note));
}

/* Builds the JSON list of a case's files. The list's status is read before its files, so that a
 * concurrent update cannot make an incomplete list look complete. */
static enum gz_err build_case_file_list_json(const struct court_staff_context *d,
                                             const struct filing_row *suit, json_t **out)
{
    DEFER(case_dossier_fini) struct case_dossier c = {0};
    DEFER(json_unref) json_t                    *items = json_array();
    struct case_file_list_change_counts          list = {0};
    struct date                                  import_by = {0};
    const bool                                   is_own = case_dossier_is_at_users_court(d, suit);
    const enum gz_err found = case_file_list_get_change_counts(d->db, suit->id, &list);
    if (found != GZ_MISSING) TRY(found);
    TRY(case_dossier_open(&c, d, suit->id));
    if (is_own) TRY(case_file_import_deadline_of_suit(d->db, suit->id, &import_by));
    POOL_EACH(item, c.items) TRY(json_append(items, file_list_item_json(&c, item, is_own)));
    const bool  can_import = is_own && account_role_allows(&d->user, ACT_DESK_PASS);
    const char *stage = list.listed_change_count < list.change_count ? "growing" : "complete";
    if (found == GZ_MISSING)
        stage = c.court_case.decoded.status.case_number[0] == 0 ? "unnumbered" : "unmade";
    TRY(json_assign_or_fail_if_null(
        out, JSON_OBJECT_OF(PUT("stage", stage), PUT("items", json_incref(items)),
                            PUT("can_import", can_import),
                            PUT_IF_ANY("import_by", json_of_date_unless_unset(import_by)))));
    return add_downloads_not_yet_imported(d, suit->id, *out);
}

/* Replies with a case's file list. A POST first creates or updates the list. */
static enum gz_err handle_case_file_list_request(void *ctx, struct page_call *call, json_t **answer)
{
    const struct court_staff_api_context    *s = ctx;
    DEFER(filing_row_fini) struct filing_row suit = {0};
    const struct bytes                       name = {
        call->path_values[0].p,
        call->path_values[0].n + 1 + call->path_values[1].n,
    };
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    TRY(case_dossier_find_suit(&d, name, &suit, &call->why));
    if (call->permit.act == ACT_DESK_PASS)
        TRY(case_dossier_update_file_list(&d, &suit, &call->why));
    return build_case_file_list_json(&d, &suit, answer);
}

const struct page_route file_list_page_routes[] = {
    {"GET /api/cases/{organisation}/{reference}/files", handle_case_file_list_request},
    {"POST /api/cases/{organisation}/{reference}/files", handle_case_file_list_request},
    {"GET /api/cases/{organisation}/{reference}/deliveries.zip", get_plaintiff_loan_records_zip},
    {"GET /api/imports", get_cases_with_files_to_import},
    {"POST /api/downloads", post_prepare_case_download},
    {"GET /api/downloads/{id}", get_case_download_zip},
    {"POST /api/downloads/{id}/imported", post_confirm_files_imported},
};
const size_t file_list_page_routes_n = COUNT_OF(file_list_page_routes);
