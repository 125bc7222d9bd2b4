#include "api/litigation/lists/filed_suits_page.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "api/content_disposition.h"
#include "api/file_preview_and_download.h"
#include "api/litigation/lists/filed_suit_detail_json.h"
#include "api/litigation/lists/filed_suit_list_json.h"
#include "api/litigation/filing_status_json.h"
#include "api/upload_size_limits.h"
#include "api/socket_command_helpers.h"
#include "app/error_advice_texts.h"
#include "app/audit_note.h"
#include "app/litigation/filing/court_client.h"
#include "app/litigation/filing/file_suit.h"
#include "app/litigation/suit/suit_access.h"
#include "app/loan/loan_access_scope.h"
#include "base/beijing.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/error_text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* Refuses the request unless a court's filing platform is configured. Suits can be drafted without
 * one, but not filed online. */
static enum gz_err require_court_filing_api_configured(const struct case_site *site,
                                                       struct buf             *why)
{
    if (site->court != NULL) return GZ_OK;
    return refuse(why, GZ_MISSING, advice_text_for_web(ADVICE_NO_COURT_API));
}

/* --- listing filed suits for a polling web page ----------------------------------------------- */

/* Returns the query parameter `since`, or "" if absent. A polling page sends in it the version tag
 * (like an ETag) of the response that the page is showing. */
static const char *client_version_tag(const struct page_call *call)
{
    const char *since = http_query(call->request, "since");
    return since == NULL ? "" : since;
}

/* Sets the status, and the header X-Mark with the response's version tag. An empty body means that
 * nothing has changed, and gives 204. */
static enum gz_err reply_with_version_tag(struct http_reply *reply, const char *version_tag)
{
    reply->status = reply->body.n == 0 ? 204 : 200;
    reply->content_type = reply->body.n == 0 ? NULL : "application/json";
    return buf_add_all(&reply->fields, "X-Mark: ", version_tag, "\r\n");
}

bool page_request_is_polling_for_changes(const struct page_call *call)
{
    return client_version_tag(call)[0] != 0;
}

bool page_client_has_current_version(const struct page_call *call, struct hash version_tag)
{
    char text[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(version_tag.b), text);
    return strcmp(text, client_version_tag(call)) == 0;
}

enum gz_err page_reply_if_changed(const struct page_call *call, struct hash version_tag)
{
    char text[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(version_tag.b), text);
    if (page_client_has_current_version(call, version_tag)) call->reply->body.n = 0;
    return reply_with_version_tag(call->reply, text);
}

static uint64_t hash_account_permissions(const struct permission_request *p)
{
    struct hasher h;
    hasher_init(&h, SUITE_GM);
    cache_version_add_number(&h, (uint64_t)p->account);
    cache_version_add_access_scope(&h, p);
    const struct hash digest = hasher_end(&h);
    return read_be64(digest.b);
}

/* Sets *out to whether the bank has neither a court's platform nor a robot that may file suits. */
static enum gz_err files_only_by_hand(const struct case_site *site, struct buf *why, bool *out)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    *out = site->court == NULL;
    if (!*out || site->robots.can_file_suits == NULL) return GZ_OK;
    TRY(litigation_context_acquire(site->pool, &l, why));
    *out = !site->robots.can_file_suits(site->robots.ctx, l->db);
    return GZ_OK;
}

/* Returns the list of filed suits. A polling page sends a version tag (like an ETag) and gets only
 * the changes since that version. The tag becomes invalid when the user's permissions change or a
 * new year begins, because a new batch's name contains the year. */
static enum gz_err get_filed_suits_and_batches(void *ctx, struct page_call *call, json_t **)
{
    const struct litigation_pages_context *p = ctx;
    const struct date                      today = date_in_beijing(call->now);
    const char                            *asked = client_version_tag(call);
    struct list_cache_cursor               cursor = {0};
    char                                   mark[3 * TEXT_U64_SIZE];
    const size_t                           prefix_length =
        (size_t)snprintf(mark, sizeof mark, "%llx-%d-",
                         (unsigned long long)hash_account_permissions(&call->permit), today.year);
    TRY(litigation_pages_require_feature_available(p, call));
    if (strncmp(asked, mark, prefix_length) == 0)
        (void)(text_to_u64(bytes_str(asked + prefix_length), UINT64_MAX,
                           &cursor.last_seen_change) == GZ_OK);
    const bool is_poll = cursor.last_seen_change != 0;
    if (is_poll) TRY(suit_list_cache_poll(p->board, p->days, today, &cursor.current_change));
    else TRY(suit_list_cache_update_suit_stages(p->board, p->days, today));
    if (!is_poll || cursor.last_seen_change != cursor.current_change) {
        bool is_by_hand;
        TRY(files_only_by_hand(p->site, &call->why, &is_by_hand));
        TRY(filed_suit_list_write_json(p->board, &call->permit, today, is_by_hand, &cursor,
                                       &call->reply->body));
    }
    (void)snprintf(mark + prefix_length, sizeof mark - prefix_length, "%llu",
                   (unsigned long long)cursor.current_change);
    return reply_with_version_tag(call->reply, mark);
}

static enum gz_err get_filed_suit_detail(void *ctx, struct page_call *call, json_t **answer)
{
    struct litigation_pages_context                             *p = ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    const struct suit_access_context v = {l, p->board, &call->who, &call->permit};
    return filed_suit_detail_json(&v, call->path_values[0], answer, &call->why);
}

/* --- downloading a filing's documents --------------------------------------------------------- */

static enum gz_err load_filing_with_access_check(const struct case_site *site,
                                                 struct page_call *call, struct filing *out)
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(site->pool, &l, &call->why));
    TRY(filing_get(l->db, call->path_values[0], out));
    return loan_check_user_access_and_audit(l->bank, l->db, &call->permit, out->matter_id);
}

/* Fetches a PDF from the court and passes it on. The bank keeps no copy, so that it always shows
 * what the court and the defendants see. */
static enum gz_err relay_court_pdf(const struct case_site *site, struct page_call *call,
                                   const char *path, const char *name)
{
    DEFER(filing_fini) struct filing              f = {0};
    DEFER(court_client_close) struct court_client client = {0};
    TRY(load_filing_with_access_check(site, call, &f));
    TRY(require_court_filing_api_configured(site, &call->why));
    TRY(court_client_open(site->court, &client));
    const enum gz_err e = court_download_filing_pdf(&client, f.reference, path, &call->reply->body);
    if (e == GZ_MISSING)
        TRY(buf_add_str(&call->why, "未能从法院取得该文书：请稍后重试，或下载其文本"));
    TRY(e);
    call->reply->content_type = "application/octet-stream";
    call->reply->status = 200;
    return content_disposition_add_header(bytes_str(name), &call->reply->fields);
}

static enum gz_err read_filing_document_into_reply(const struct litigation_pages_context *p,
                                                   struct page_call                      *call,
                                                   char name[COURT_PAPER_NAME_MAX + 1])
{
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    uint64_t                                                     number;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    const struct suit_access_context v = {l, p->board, &call->who, &call->permit};
    enum gz_err                      e =
        text_to_u64(call->path_values[1], UINT32_MAX, &number) == GZ_OK ? GZ_OK : GZ_MISSING;
    if (e == GZ_OK)
        e = filed_suit_read_court_document(&v, call->path_values[0], number, name,
                                           &call->reply->body);
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "文书不存在：请刷新页面后重新下载");
    return e;
}

/* Sends one of a filing's documents. The web UI may not embed a PDF in a frame, so it can ask for
 * the PDF's pages as images (api/file_preview_and_download.h). */
static enum gz_err get_filing_document(void *ctx, struct page_call *call, json_t **)
{
    struct litigation_pages_context *p = ctx;
    char                             name[COURT_PAPER_NAME_MAX + 1];
    const char                      *view = http_query(call->request, "view");
    if (bytes_eq(call->path_values[1], BYTES_LIT("receipt.pdf")))
        return relay_court_pdf(p->site, call, "receipt.pdf", "收件回执.pdf");
    if (bytes_eq(call->path_values[1], BYTES_LIT("report.pdf")))
        return relay_court_pdf(p->site, call, "report.pdf", "证据核验报告.pdf");
    TRY(read_filing_document_into_reply(p, call, name));
    if (view != NULL && content_is_pdf(buf_bytes(&call->reply->body))) {
        call->reply->content_type = "application/pdf";
        call->reply->status = 200;
        return file_view_replace_pdf_with_preview(AT_BANK_PAGES, call);
    }
    call->reply->content_type = "application/octet-stream";
    TRY(content_disposition_add_header(bytes_str(name), &call->reply->fields));
    call->reply->status = 200;
    return GZ_OK;
}

static enum gz_err get_withdrawal_motion_pdf(void *ctx, struct page_call *call, json_t **)
{
    struct litigation_pages_context *p = ctx;
    const char                      *reason = http_query(call->request, "reason");
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    const struct suit_access_context v = {l, p->board, &call->who, &call->permit};
    TRY(withdrawal_motion_pdf(&v, call->path_values[0], bytes_str(reason == NULL ? "" : reason),
                              &call->reply->body, &call->why));
    call->reply->content_type = "application/pdf";
    call->reply->status = 200;
    return GZ_OK;
}

/* --- closing a task of a filing --------------------------------------------------------------- */

static enum gz_err post_mark_filing_task_done(void *ctx, struct page_call *call, json_t **answer)
{
    struct litigation_pages_context                             *p = ctx;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    TRY(litigation_context_acquire(p->site->pool, &l, &call->why));
    const struct suit_access_context v = {l, p->board, &call->who, &call->permit};
    TRY(suit_access_check_filing(v.l, v.permit, command_request_string_field(call->body, "filing"),
                                 &call->why));
    const enum gz_err e =
        filing_finish_task(l->db, &call->who, command_request_string_field(call->body, "filing"),
                           call->body, &call->why);
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "该待办已办结：请刷新页面");
    TRY(e);
    return filed_suit_detail_json(&v, command_request_string_field(call->body, "reference"), answer,
                                  &call->why);
}

const struct page_route filing_batch_routes[] = {
    {"GET /api/filings", get_filed_suits_and_batches},
    {"GET /api/filings/{reference}", get_filed_suit_detail},
    {"GET /api/filings/papers/{filing}/{number}", get_filing_document},
    {"GET /api/filings/{reference}/withdrawal", get_withdrawal_motion_pdf},
    {"POST /api/filings/done", post_mark_filing_task_done},
};
const size_t filing_batch_routes_n = COUNT_OF(filing_batch_routes);

/* --- uploading a motion to withdraw or amend a suit ------------------------------------------- */

/* The state of an upload of a signed motion to withdraw or amend. */
struct signed_motion_upload {
    enum withdraw_or_amend_kind      kind;
    struct litigation_pages_context *page;
    struct account                   who;
    struct permission_request        permit;
    char                             reference[SUIT_REFERENCE_MAX + 1];
    struct buf                       request;
};

static enum gz_err open_withdrawal_upload(void *ctx, struct page_call *call, void **state)
{
    struct litigation_pages_context *p = ctx;
    const char                      *reference = http_query(call->request, "reference");
    TRY(require_court_filing_api_configured(p->site, &call->why));
    if (reference == NULL || strlen(reference) > SUIT_REFERENCE_MAX)
        return refuse(&call->why, GZ_MALFORMED, "未指定案件：请从列表中重新打开");
    struct signed_motion_upload *w = calloc(1, sizeof *w);
    if (w == NULL) return GZ_MEMORY;
    *state = w;
    w->page = p;
    w->who = call->who;
    w->permit = call->permit;
    (void)snprintf(w->reference, sizeof w->reference, "%s", reference);
    return GZ_OK;
}

static enum gz_err open_amendment_upload(void *ctx, struct page_call *call, void **state)
{
    TRY(open_withdrawal_upload(ctx, call, state));
    ((struct signed_motion_upload *)*state)->kind = SUIT_AMENDMENT;
    return GZ_OK;
}

static enum gz_err append_motion_upload_chunk(void *state, struct bytes chunk, struct buf *)
{
    struct signed_motion_upload *w = state;
    return buf_add(&w->request, chunk);
}

static enum gz_err finish_motion_upload(void *state, json_t **answer, struct buf *why)
{
    struct signed_motion_upload                                 *w = state;
    DEFER(litigation_context_release) struct litigation_context *l = NULL;
    const struct bytes                                           request = buf_bytes(&w->request);
    if (!bytes_starts(request, BYTES_LIT("%PDF-")))
        return refuse(why, GZ_MALFORMED, "文件不是 PDF：请选择签章后的申请书，扫描件请保存为 PDF");
    TRY(litigation_context_acquire(w->page->site->pool, &l, why));
    const struct suit_access_context v = {l, w->page->board, &w->who, &w->permit};
    TRY(suit_access_check(v.l, v.permit, bytes_str(w->reference), why));
    TRY(suit_submit_withdrawal_or_amendment(l, &w->who, bytes_str(w->reference),
                                            (struct withdraw_or_amend_request){w->kind, request},
                                            why));
    w->page->site->filed(w->page->site->ctx);
    return filed_suit_detail_json(&v, bytes_str(w->reference), answer, why);
}

static void close_motion_upload(void *state)
{
    struct signed_motion_upload *w = state;
    buf_fini(&w->request);
    free(w);
}

const struct streamed_upload_endpoint withdrawal_upload = {.path = "/api/filings/withdraw",
                                                           .body_max = WITHDRAWAL_PAPER_MAX,
                                                           .too_large_message =
                                                               WITHDRAWAL_PAPER_TOO_LARGE,
                                                           .open = open_withdrawal_upload,
                                                           .add_chunk = append_motion_upload_chunk,
                                                           .end = finish_motion_upload,
                                                           .close = close_motion_upload};
const struct streamed_upload_endpoint amendment_upload = {.path = "/api/filings/amend",
                                                          .body_max = WITHDRAWAL_PAPER_MAX,
                                                          .too_large_message =
                                                              WITHDRAWAL_PAPER_TOO_LARGE,
                                                          .open = open_amendment_upload,
                                                          .add_chunk = append_motion_upload_chunk,
                                                          .end = finish_motion_upload,
                                                          .close = close_motion_upload};
