#include "api/court/court_staff_pages.h"

#include <stdlib.h>

#include "api/content_disposition.h"
#include "api/court/whole_case_download.h"
#include "api/court/staff_case_list.h"
#include "api/court/case_detail_page.h"
#include "api/court/docket_paper_page.h"
#include "litigation/judged/expected_paper.h"
#include "api/court/contested_case_page.h"
#include "api/court/recalculated_claim_json.h"
#include "api/court/court_staff_commands.h"
#include "api/court/case_defendants_page.h"
#include "api/court/filing_inbox.h"
#include "api/court/filing_review_page.h"
#include "api/court/overdue_cases_page.h"
#include "api/court/rulings_and_attendance_json.h"
#include "api/file_preview_and_download.h"
#include "api/table_export.h"
#include "api/page_form_upload.h"
#include "api/upload_size_limits.h"
#include "app/court/desk/appeal_list.h"
#include "app/court/desk/hearing_attendance_entry.h"
#include "app/court/desk/suit_batch_acceptance.h"
#include "app/court/desk/filing_history.h"
#include "app/court/desk/judicial_findings.h"
#include "app/court/party/party_litigation_agent.h"
#include "app/court/party/defendant_sign_in.h"
#include "app/court/party/defendant_document_files.h"
#include "app/court/party/defendant_document_sharing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "host/turn.h"
#include "store/db/db_kept_reads.h"

/* Returns the context for a court staff member's request. It grants access only to the filings of
 * the user's own court. Access to another court's filing may be granted only later, by the function
 * that looks up that filing. */
static struct court_staff_context staff_context_for_request(const struct court_staff_api_context *s,
                                                            struct db              *db,
                                                            const struct page_call *call)
{
    return (struct court_staff_context){
        .court = s->court,
        .db = db,
        .user = call->who,
        .permit = account_build_permission_request(&call->who, call->permit.act),
        .now = call->now};
}

/* --- handlers for the court's inbox and its lists of transfers and appeals -------------------- */

static enum gz_err get_inbox_counts(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    return inbox_count_filings_per_tab_json(&d, answer);
}

/* Returns the search text. The web UI sends it in the body, because it may be an identity number
 * and a gateway logs URLs. */
static const char *search_text_of(const struct page_call *call)
{
    const char *text = http_query(call->request, "q");
    return text != NULL ? text : json_member_str(call->body, "q");
}

static enum gz_err get_inbox(void *ctx, struct page_call *call, json_t **)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    const char                      *view = http_query(call->request, "view");
    struct inbox_search              search = {.view = INBOX_VIEW_COUNT,
                                               .text = bytes_str(search_text_of(call)),
                                               .rows_max = list_row_limit(call, DESK_LISTED_MAX)};
    if (view != NULL && inbox_tab_from_api_name(view, &search.view) != GZ_OK)
        return refuse(&call->why, GZ_MALFORMED, "不支持该状态");
    TRY(court_inbox_write_json(&d, &search, &call->reply->body));
    call->reply->status = 200;
    call->reply->content_type = "application/json";
    return GZ_OK;
}

static enum gz_err get_filings_transferred_to_other_courts(void *ctx, struct page_call *call,
                                                           json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    json_t                          *list = NULL;
    TRY(filing_history_list_outgoing_transfers(&d, search_text_of(call),
                                               list_row_limit(call, DESK_TRANSFERS_MAX), &list));
    return json_assign_or_fail_if_null(answer, json_pack("{s:o}", "transfers", list));
}

static enum gz_err get_appeals(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    return appeal_list_json(&d, bytes_str(search_text_of(call)),
                            list_row_limit(call, APPEAL_LIST_GROUP_MAX), answer);
}

/* --- handlers that show or act on one filing -------------------------------------------------- */

/* Returns the filing's name from the path, as ORGANISATION/REFERENCE. */
static struct bytes filing_name_from_path(const struct page_call *call)
{
    return (struct bytes){call->path_values[0].p,
                          call->path_values[0].n + 1 + call->path_values[1].n};
}

static enum gz_err find_suit_id(const struct court_staff_context *d, struct page_call *call,
                                int64_t *out)
{
    DEFER(filing_row_fini) struct filing_row suit = {0};
    TRY(staff_find_accessible_filing(d, filing_name_from_path(call), &suit, &call->why));
    if (suit.parent_filing_id != 0)
        return refuse(&call->why, GZ_CONFLICT, "该申请属于另一案件：请打开原案");
    *out = suit.id;
    return GZ_OK;
}

static enum gz_err send_whole_case_as_html_file(const struct court_staff_context *d,
                                                struct page_call                 *call)
{
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    int64_t                                                      suit_id = 0;
    TRY(find_suit_id(d, call, &suit_id));
    TRY(case_with_defendants_load(&c, d, suit_id));
    return reply_with_whole_case_as_html_file(&c, NULL, call);
}

static enum gz_err get_filing_file(void *ctx, struct page_call *call, json_t **)
{
    struct court_staff_api_context *s = ctx;
    const char                     *type = NULL;
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    if (bytes_eq(call->path_values[2], BYTES_LIT("case.html")))
        return send_whole_case_as_html_file(&d, call);
    const enum gz_err e =
        filing_review_read_file(&d, filing_name_from_path(call), call->path_values[2], &type,
                                &call->reply->body, &call->why);
    if (e == GZ_MISSING && call->why.n == 0) TRY(buf_add_str(&call->why, "该申请中无此文件"));
    TRY(e);
    call->reply->status = 200;
    call->reply->content_type = type;
    return file_view_replace_pdf_with_preview(AT_COURT_PAGES, call);
}

static enum gz_err get_filing_review_page(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    return filing_review_build_json(&d, filing_name_from_path(call), answer, &call->why);
}

static enum gz_err post_staff_action_on_filing(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    struct court_staff_context d = staff_context_for_request(s, db, call);
    const struct bytes         name = filing_name_from_path(call);
    DEFER(json_unref) json_t  *request = json_copy((json_t *)(uintptr_t)call->body);
    /* A request to correct a case's registration has its own URL, so its body need not name the
     * action. */
    if (call->permit.act == ACT_DESK_CORRECT)
        (void)json_object_set_new(request, "act", json_string("correct"));
    if (request == NULL || !json_is_string(json_object_get(request, "act"))) return GZ_MALFORMED;
    TRY(json_put(request, "reference", json_stringn((const char *)name.p, name.n)));
    TURN_TAKE(s->action_lock);
    return court_staff_run_action_from_json(s, &d, request, answer, &call->why);
}

/* --- handlers for the case list and the case page --------------------------------------------- */

static enum gz_err get_cases_by_next_step(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    return case_list_by_next_step(&d, list_row_limit(call, CASE_LIST_GROUP_MAX), answer);
}

static enum gz_err get_case_detail(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    return case_page_build_json(&d, filing_name_from_path(call), answer, &call->why);
}

static enum gz_err post_docket_entry(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    struct court_staff_context  d = staff_context_for_request(s, db, call);
    struct staff_action_request o = {.action = "docket",
                                     .reference = filing_name_from_path(call),
                                     .text = json_member_bytes(call->body, "text"),
                                     .docket_fields = call->body};
    o.version = (uint64_t)json_member_int(call->body, "version");
    o.entry_id = json_member_int(call->body, "entry");
    (void)page_call_get_uploaded_file(call, "paper", 1, &o.pdf);
    TURN_TAKE(s->action_lock);
    return court_staff_run_filing_action(s, &d, &o, answer, &call->why);
}

/* --- handlers for a case's defendants and the judge's findings -------------------------------- */

/* Returns 0 if the text is not a number. No party or document has the number 0. */
static int parse_number_or_zero(struct bytes text)
{
    uint64_t number = 0;
    return text_to_u64(text, INT32_MAX, &number) == GZ_OK ? (int)number : 0;
}

static enum gz_err load_dispute_and_build_page(
    const struct court_staff_api_context *s, struct page_call                  *call,
    enum gz_err (*build_page)(const struct case_dispute *, json_t **), json_t **answer)
{
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    const struct court_staff_context        d = staff_context_for_request(s, db, call);
    DEFER(dispute_fini) struct case_dispute c = {0};
    int64_t                                 suit_id = 0;
    TRY(find_suit_id(&d, call, &suit_id));
    TRY(dispute_load(&c, &d, suit_id));
    return build_page(&c, answer);
}

static enum gz_err get_contested_case_page(void *ctx, struct page_call *call, json_t **answer)
{
    return load_dispute_and_build_page(ctx, call, contested_case_page_json, answer);
}

static enum gz_err send_claim_calculation(const struct court_staff_api_context *s,
                                          struct page_call                     *call,
                                          enum calculation_sheet_format         format)
{
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    const struct court_staff_context        d = staff_context_for_request(s, db, call);
    DEFER(dispute_fini) struct case_dispute c = {0};
    int64_t                                 suit_id = 0;
    TRY(find_suit_id(&d, call, &suit_id));
    TRY(dispute_load(&c, &d, suit_id));
    return reply_with_calculation_sheet(&c, format, call);
}

static enum gz_err get_claim_calculation(void *ctx, struct page_call *call, json_t **)
{
    return send_claim_calculation(ctx, call, SHEET_AS_JSON);
}

static enum gz_err get_claim_calculation_pdf(void *ctx, struct page_call *call, json_t **)
{
    return send_claim_calculation(ctx, call, SHEET_AS_PDF);
}

static enum gz_err get_defendants(void *ctx, struct page_call *call, json_t **answer)
{
    return load_dispute_and_build_page(ctx, call, defendants_page_build_json, answer);
}

static enum gz_err load_case_and_build_page(
    const struct court_staff_api_context *s, struct page_call                          *call,
    enum gz_err (*build_page)(const struct case_with_defendants *, json_t **), json_t **answer)
{
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    int64_t                                                      suit_id = 0;
    TRY(find_suit_id(&d, call, &suit_id));
    TRY(case_with_defendants_load(&c, &d, suit_id));
    return build_page(&c, answer);
}

static enum gz_err get_rulings(void *ctx, struct page_call *call, json_t **answer)
{
    return load_case_and_build_page(ctx, call, rulings_page_build_json, answer);
}

static enum gz_err get_hearing_attendance(void *ctx, struct page_call *call, json_t **answer)
{
    return load_case_and_build_page(ctx, call, attendance_page_build_json, answer);
}

static enum gz_err post_hearing_attendance(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    TURN_TAKE(s->action_lock);
    TRY(hearing_attendance_enter_for_cases(&d, json_object_get(call->body, "cases"), &call->why));
    s->court->changed(s->court->ctx);
    return json_assign_or_fail_if_null(answer, json_object());
}

static enum gz_err update_judge_findings(struct court_staff_api_context *s, struct page_call *call)
{
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    int64_t                          suit_id = 0;
    TURN_TAKE(s->action_lock);
    TRY(find_suit_id(&d, call, &suit_id));
    return findings_handle_judges_request(&d, suit_id, call->body, &call->why);
}

static enum gz_err post_judge_findings(void *ctx, struct page_call *call, json_t **answer)
{
    TRY(update_judge_findings(ctx, call));
    return get_contested_case_page(ctx, call, answer);
}

static enum gz_err get_documents_to_forward(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    return documents_to_serve_or_forward_json(&d, list_row_limit(call, CASE_LIST_GROUP_MAX),
                                              answer);
}

static enum gz_err post_forward_documents_to_plaintiff(void *ctx, struct page_call *call,
                                                       json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    DEFER(json_unref) json_t        *refusals = json_array();
    int64_t                          suit_id = 0;
    TRY(find_suit_id(&d, call, &suit_id));
    TRY(forward_documents_to_plaintiff(&d, suit_id, json_object_get(call->body, "papers"), refusals,
                                       &call->why));
    return json_assign_or_fail_if_null(answer, json_pack("{s:O}", "refusals", refusals));
}

static enum gz_err post_staff_action_on_defendant(void *ctx, struct page_call *call,
                                                  json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    struct defendant_action_request  o = {
        .party_position = parse_number_or_zero(call->path_values[2]), .body = call->body};
    char    code[PARTY_CODE_SIZE] = "";
    int64_t paper = 0;
    TRY(find_suit_id(&d, call, &o.suit_id));
    (void)page_call_get_uploaded_file(call, "paper", 1, &o.file);
    if (json_member_is(call->body, "act", "hand_out")) {
        o.agent_id = json_member_int(call->body, "agent");
        TRY(party_access_code_issue(&d, &o, code, &call->why));
    } else if (json_member_is(call->body, "act", "share")) {
        TRY(share_or_withhold_forwarded_document(&d, &o, &call->why));
    } else if (call->permit.act == ACT_AGENT_ENTER || call->permit.act == ACT_AGENT_ALLOW) {
        TRY(party_agent_appoint_approve_or_revoke(&d, &o, &call->why));
    } else {
        TRY(defendant_action_run(&d, &o, &paper, &call->why));
    }
    *answer = json_pack("{s:s*, s:o*}", "code", code[0] == 0 ? NULL : code, "paper",
                        paper == 0 ? NULL : json_integer(paper));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err set_certificate_download_headers(const struct submitted_document *p,
                                                    struct http_reply               *reply)
{
    DEFER(buf_fini) struct buf name = {0};
    reply->content_type = "application/octet-stream";
    TRY(buf_add_all(&name, p->exhibit, ".gzcert"));
    return content_disposition_add_header(buf_bytes(&name), &reply->fields);
}

static enum gz_err reply_with_defendant_document(const struct case_with_defendants *c,
                                                 const struct case_defendant       *defendant,
                                                 const struct submitted_document   *document,
                                                 struct page_call                  *call)
{
    const struct court_staff_context *d = &c->desk;
    const char                       *part = http_query(call->request, "part");
    struct http_reply                *reply = call->reply;
    if (part == NULL) {
        TRY(defendant_file_read(d, document, &reply->body));
        reply->content_type = safe_download_media_type(document->file.media_type);
        if (document->is_certificate) TRY(set_certificate_download_headers(document, reply));
    } else if (strcmp(part, "receipt") == 0) {
        TRY(buf_add_str(&reply->body, document->receipt));
        reply->content_type = "text/plain; charset=utf-8";
    } else if (strcmp(part, "receipt.pdf") == 0) {
        TRY(defendant_document_receipt_pdf(c, defendant, document, &reply->body));
        reply->content_type = "application/pdf";
    } else if (strcmp(part, "certificate") == 0 && document->exhibit_id[0] != 0) {
        TRY(defendant_document_issue_certificate(d, document->exhibit_id, &reply->body,
                                                 &call->why));
        reply->content_type = "application/octet-stream";
    } else {
        return refuse(&call->why, GZ_MISSING, "该材料无此文件");
    }
    reply->status = 200;
    return GZ_OK;
}

static enum gz_err get_defendant_document_file(void *ctx, struct page_call *call, json_t **)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    DEFER(case_with_defendants_fini) struct case_with_defendants c = {0};
    const char                      *number = http_query(call->request, "paper");
    const struct submitted_document *paper = NULL;
    int64_t                          suit_id = 0;
    TRY(find_suit_id(&d, call, &suit_id));
    TRY(case_with_defendants_load(&c, &d, suit_id));
    const struct case_defendant *who =
        case_defendant_at_position(&c, parse_number_or_zero(call->path_values[2]));
    if (who != NULL && number != NULL)
        paper = defendant_document_by_number(who, parse_number_or_zero(bytes_str(number)));
    if (paper == NULL) return refuse(&call->why, GZ_MISSING, "无此材料，或被告已撤回");
    return reply_with_defendant_document(&c, who, paper, call);
}

/* --- handlers for reviewing filings in batches and for listing overdue cases ------------------ */

static enum gz_err get_filing_batches_to_review(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION_KEEPING_READS(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    return suit_batch_list_json(&d, answer);
}

static enum gz_err post_create_filing_review_batch(void *ctx, struct page_call *call,
                                                   json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context d = staff_context_for_request(s, db, call);
    TURN_TAKE(s->action_lock);
    TRY(suit_batch_create_with_sample(&d, json_member_str(call->body, "organisation"), &call->why));
    return suit_batch_list_json(&d, answer);
}

static enum gz_err post_accept_filing_batch(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    struct court_staff_context d = staff_context_for_request(s, db, call);
    const int64_t              batch = json_member_int(call->body, "batch");
    TURN_TAKE(s->action_lock);
    TRY(suit_batch_accept(&d, batch, json_object_get(call->body, "references"), answer,
                          &call->why));
    s->court->changed(s->court->ctx);
    s->on_case_system_work(s->ctx);
    return GZ_OK;
}

static enum gz_err get_overdue_cases_table(void *ctx, struct page_call *call, json_t **answer)
{
    struct court_staff_api_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context    d = staff_context_for_request(s, db, call);
    const char                         *skip = http_query(call->request, "skip");
    const struct overdue_cell_selection choice = {
        http_query(call->request, "kind"), http_query(call->request, "row"),
        skip == NULL ? 0 : (size_t)parse_number_or_zero(bytes_str(skip)),
        list_row_limit(call, LATE_LIST_MAX)};
    return overdue_page_build_json(&d, &choice, answer, &call->why);
}

const struct page_route court_page_routes[] = {
    {"GET /api/batches", get_filing_batches_to_review},
    {"POST /api/batches", post_create_filing_review_batch},
    {"POST /api/batches/accept", post_accept_filing_batch},
    {"GET /api/late", get_overdue_cases_table},
    {"POST /api/inbox/find", get_inbox},
    {"POST /api/transfers/find", get_filings_transferred_to_other_courts},
    {"GET /api/appeals", get_appeals},
    {"POST /api/appeals/find", get_appeals},
    {"GET /api/forwards", get_documents_to_forward},
    {"GET /api/cases/{organisation}/{reference}/contest", get_contested_case_page},
    {"GET /api/cases/{organisation}/{reference}/calculation", get_claim_calculation},
    {"GET /api/cases/{organisation}/{reference}/calculation.pdf", get_claim_calculation_pdf},
    {"POST /api/cases/{organisation}/{reference}/findings", post_judge_findings},
    {"GET /api/cases/{organisation}/{reference}/defendants", get_defendants},
    {"POST /api/cases/{organisation}/{reference}/forwards", post_forward_documents_to_plaintiff},
    {"POST /api/cases/{organisation}/{reference}/defendants/{place}",
     post_staff_action_on_defendant},
    {"GET /api/cases/{organisation}/{reference}/defendants/{place}/file",
     get_defendant_document_file},
    {"GET /api/cases/{organisation}/{reference}/rulings", get_rulings},
    {"GET /api/cases/{organisation}/{reference}/attendance", get_hearing_attendance},
    {"POST /api/attendance", post_hearing_attendance},
    {"GET /api/cases", get_cases_by_next_step},
    {"GET /api/cases/{organisation}/{reference}", get_case_detail},
    {"POST /api/cases/{organisation}/{reference}/docket", post_docket_entry},
    {"POST /api/cases/{organisation}/{reference}/docket/paper", docket_paper_page_read},
    {"GET /api/counts", get_inbox_counts},
    {"GET /api/inbox", get_inbox},
    {"GET /api/transfers", get_filings_transferred_to_other_courts},
    {"GET /api/filings/{organisation}/{reference}", get_filing_review_page},
    {"GET /api/filings/{organisation}/{reference}/files/{sm3}", get_filing_file},
    {"POST /api/filings/{organisation}/{reference}/acts", post_staff_action_on_filing},
    {"POST /api/filings/{organisation}/{reference}/corrections", post_staff_action_on_filing},
};
const size_t court_page_routes_n = COUNT_OF(court_page_routes);

/* --- receiving the PDFs of rulings and acceptance notices from court staff -------------------- */

/* The state of a document upload. It holds copies of the request's parameters, because the
 * page_call ends before the body is complete. */
struct court_document_upload {
    struct court_staff_api_context *site;
    struct court_staff_context      staff_context;
    char                            action[32];
    struct buf                      filing_name, text, pdf, paper_reason;
    uint64_t                        filing_version;
};

static void free_document_upload(void *state)
{
    struct court_document_upload *r = state;
    buf_fini(&r->filing_name);
    buf_fini(&r->text);
    buf_fini(&r->pdf);
    buf_fini(&r->paper_reason);
    free(r);
}

/* Begins a document upload. If `action` is NULL, the query string names the action. */
static enum gz_err begin_document_upload(void *ctx, struct page_call *call, const char *action,
                                         void **state)
{
    struct court_document_upload *r = calloc(1, sizeof *r);
    const char                   *organisation = http_query(call->request, "organisation"),
               *reference = http_query(call->request, "reference"),
               *text = http_query(call->request, "text"),
               *version = http_query(call->request, "version");
    if (action == NULL) action = http_query(call->request, "act");
    if (r == NULL) return GZ_MEMORY;
    *state = r;
    r->site = ctx;
    r->staff_context = staff_context_for_request(
        ctx, NULL, call); /* The database is opened when the upload ends. */
    if (organisation == NULL || reference == NULL || action == NULL || version == NULL ||
        text_to_u64(bytes_str(version), INT64_MAX, &r->filing_version) != GZ_OK)
        return refuse(&call->why, GZ_MALFORMED, "须指明申请和文书类型");
    (void)snprintf(r->action, sizeof r->action, "%s", action);
    TRY(buf_add_all(&r->filing_name, organisation, "/", reference));
    const char *paper_reason = http_query(call->request, PAPER_REASON_KEY);
    TRY(buf_add_str(&r->paper_reason, paper_reason == NULL ? "" : paper_reason));
    TRY(buf_add_byte(&r->paper_reason, 0));
    return buf_add_str(&r->text, text == NULL ? "" : text);
}

static enum gz_err add_document_upload_chunk(void *state, struct bytes chunk, struct buf *)
{
    return buf_add(&((struct court_document_upload *)state)->pdf, chunk);
}

static enum gz_err finish_document_upload(void *state, json_t **answer, struct buf *why)
{
    struct court_document_upload     *r = state;
    const struct staff_action_request o = {.action = r->action,
                                           .reference = buf_bytes(&r->filing_name),
                                           .text = buf_bytes(&r->text),
                                           .pdf = buf_bytes(&r->pdf),
                                           .paper_reason = (const char *)r->paper_reason.p,
                                           .version = r->filing_version};
    struct court_staff_context        d = r->staff_context;
    DB_SESSION(db, d.court->records->pool);
    d.db = db;
    TURN_TAKE(r->site->action_lock);
    return court_staff_run_filing_action(r->site, &d, &o, answer, why);
}

static enum gz_err begin_ruling_upload(void *ctx, struct page_call *call, void **state)
{
    return begin_document_upload(ctx, call, NULL, state);
}

static enum gz_err begin_acceptance_notice_upload(void *ctx, struct page_call *call, void **state)
{
    return begin_document_upload(ctx, call, "notice", state);
}

const struct streamed_upload_endpoint court_page_ruling = {.path = "/api/rulings",
                                                           .body_max = COURT_PAPER_MAX,
                                                           .too_large_message =
                                                               COURT_PAPER_TOO_LARGE,
                                                           .open = begin_ruling_upload,
                                                           .add_chunk = add_document_upload_chunk,
                                                           .end = finish_document_upload,
                                                           .close = free_document_upload};
const struct streamed_upload_endpoint court_page_notice = {.path = "/api/notices",
                                                           .body_max = COURT_PAPER_MAX,
                                                           .too_large_message =
                                                               COURT_PAPER_TOO_LARGE,
                                                           .open = begin_acceptance_notice_upload,
                                                           .add_chunk = add_document_upload_chunk,
                                                           .end = finish_document_upload,
                                                           .close = free_document_upload};
