#include "api/litigation/suit/suit_page.h"

#include <string.h>

#include "api/file_preview_and_download.h"
#include "api/litigation/case_prefetch.h"
#include "api/table_export.h"
#include "api/litigation/suit_command_json.h"
#include "api/litigation/suit/suit_facts_correction_page.h"
#include "api/litigation/suit/suit_zip_export.h"
#include "api/litigation/suit/next_steps_panel.h"
#include "api/litigation/suit/suit_view.h"
#include "api/socket_command_helpers.h"
#include "app/error_advice_texts.h"
#include "app/litigation/lists/loan_and_suit_list_summaries.h"
#include "app/litigation/filing/file_suit.h"
#include "app/litigation/filing/lacking_loan.h"
#include "app/litigation/filing/review_suit_draft.h"
#include "app/litigation/filing/upload_package.h"
#include "app/litigation/suit/suit_evidence_list.h"
#include "app/litigation/suit/suit_versions.h"
#include "app/loan/verify_evidence.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/text.h"
#include "document/civil_complaint_docx.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

/* The context of one request on a suit's page: the litigation resources (database session and
 * fonts), and the suit that the URL names. */
struct suit_page_request {
    struct case_site          *site;
    struct litigation_context *l;
    struct page_call          *page;
    struct suit_view           view;
};

static enum gz_err build_suit_page_json(struct suit_page_request *c, json_t **answer)
{
    TRY(suit_view_prepare_page(c->l, &c->page->who, &c->view));
    TRY(suit_view_json(c->l, &c->view, answer));
    c->view.robots = &c->site->robots;
    return next_steps_panel_add_to_page(c->l, c->page, &c->view, *answer);
}

static enum gz_err build_correctable_facts_json(struct suit_page_request *c, json_t **answer)
{
    return suit_correctable_facts_json(c->l, c->page, &c->view, answer);
}

static enum gz_err send_suit_documents_json(struct suit_page_request *c, json_t **)
{
    struct http_reply *reply = c->page->reply;
    TRY(suit_view_write_documents(c->l, &c->view, &reply->body));
    reply->content_type = "application/json";
    reply->status = 200;
    return GZ_OK;
}

static enum gz_err send_suit_document_file(struct suit_page_request *c, json_t **)
{
    struct http_reply *reply = c->page->reply;
    const enum gz_err  e =
        suit_view_render_document(c->l, &c->view, c->page->path_values[1], &reply->body);
    if (e == GZ_MISSING) (void)buf_add_str(&c->page->why, "本案无此文书");
    TRY(e);
    TRY(suit_gate_pass_download(c->l, &c->view.row, &c->page->why));
    reply->content_type = bytes_eq(c->page->path_values[1], BYTES_LIT(COMPLAINT_DOCX))
                              ? DOCX_MEDIA_TYPE
                              : "application/pdf";
    reply->status = 200;
    return GZ_OK;
}

/* Packing takes long, so a hold that the page's data already show is told first. */
static enum gz_err refuse_held_download(struct suit_page_request *c)
{
    DEFER(suit_fini) struct suit version = {0};
    DEFER(buf_fini) struct buf   unknown = {0};
    const struct suit           *s = &c->view.row;
    if (s->state != SUIT_APPROVED ||
        suit_versions_choose_download(c->l->db, s, &version, &unknown) != GZ_OK ||
        version.version != s->version)
        return GZ_OK;
    return suit_gate_refuse(&c->view.problems, SUIT_WAY_DOWNLOAD, &c->page->why);
}

static enum gz_err send_suit_zip(struct suit_page_request *c, json_t **)
{
    struct http_reply         *reply = c->page->reply;
    DEFER(buf_fini) struct buf stamp = {0};
    TRY(refuse_held_download(c));
    TRY(export_append_attribution_text(c->page, &stamp));
    const enum gz_err e =
        suit_archive_write(c->l, c->site->court, &c->view, buf_bytes(&stamp), &reply->body);
    if (e == GZ_LIMIT) TRY(buf_add_str(&c->page->why, "本案材料超过 256 MiB：请逐份下载"));
    TRY(e);
    reply->content_type = "application/zip";
    reply->status = 200;
    return GZ_OK;
}

static enum gz_err choose_version_to_pack(struct suit_page_request *c, struct suit *out)
{
    struct buf *why = &c->page->why;
    if (c->view.row.state == SUIT_ENTERED)
        return refuse(why, GZ_CONFLICT, "本案不是在本系统起草的，无立案材料");
    TRY(suit_versions_choose_download(c->l->db, &c->view.row, out, why));
    if (out->state != SUIT_APPROVED) return refuse(why, GZ_CONFLICT, "复核通过后方可下载立案材料");
    return refuse_held_download(c);
}

static enum gz_err send_upload_package(struct suit_page_request *c, json_t **)
{
    struct http_reply *reply = c->page->reply;
    const json_t      *limit = json_object_get(c->page->body, "file_mb");
    const json_int_t   file_mb = json_integer_value(limit);
    if (limit != NULL && (file_mb < 1 || file_mb > UPLOAD_FILE_MB_MAX))
        return refusef(&c->page->why, GZ_MALFORMED, "单个文件的上限须为 1 至 %d 的整数（MB）",
                       UPLOAD_FILE_MB_MAX);
    DEFER(suit_fini) struct suit version = {0};
    TRY(choose_version_to_pack(c, &version));
    const struct upload_package_request r = {&version, &c->view.facts, (uint64_t)file_mb,
                                             c->page->now};
    TRY(upload_package_write(c->l, &r, &reply->body, &c->page->why));
    TRY(suit_gate_pass_download(c->l, &version, &c->page->why));
    reply->content_type = "application/zip";
    reply->status = 200;
    return GZ_OK;
}

static enum gz_err send_evidence_original(struct suit_page_request *c, json_t **)
{
    struct http_reply *reply = c->page->reply;
    enum gz_err e = suit_view_has_record(&c->view, c->page->path_values[1]) ? GZ_OK : GZ_MISSING;
    const char *which = http_query(c->page->request, "file");
    uint64_t    n = 1;
    if (which != NULL && text_to_u64(bytes_str(which), CATALOG_FIELDS_MAX, &n) != GZ_OK)
        e = GZ_MISSING;
    if (e == GZ_OK)
        e = evidence_read_file(c->l->bank, c->l->db, c->page->path_values[1], (unsigned)n,
                               &reply->body);
    if (e == GZ_MISSING) (void)buf_add_str(&c->page->why, "该笔贷款无此原件");
    TRY(e);
    /* The browser displays the known types. Any other file is sent as a download. */
    reply->content_type = content_type_of(buf_bytes(&reply->body));
    if (reply->content_type[0] == 0) {
        reply->content_type = "application/octet-stream";
        TRY(buf_add_str(&reply->fields, "Content-Disposition: attachment\r\n"));
    }
    reply->status = 200;
    return GZ_OK;
}

/* Verifies the current certificate and the original file of each item of the suit's evidence. */
static enum gz_err verify_suit_evidence(struct suit_page_request *c, json_t **answer)
{
    DEFER(json_unref) json_t *evidence = suit_evidence_list_items(c->view.suit);
    json_t                   *list = json_array();
    *answer = json_pack("{s:o}", "evidence", list);
    JSON_EACH(item, evidence) {
        struct verified_evidence v = {0};
        const char              *id = json_string_value(json_object_get(item, "id"));
        if (id == NULL) continue;
        const struct evidence_file file = suit_evidence_item_file(item);
        const enum gz_err          e = evidence_verify(c->l->bank, c->l->db, file, &v);
        if (e != GZ_OK && e != GZ_MISSING) return e;
        const char *check = e == GZ_OK ? v.result_text : "无原件";
        json_array_append_new(list, json_pack("{s:s, s:i, s:s, s:b}", "id", id, "file",
                                              (int)file.file_number, "check", check, "is_intact",
                                              strcmp(check, EVIDENCE_INTACT) == 0));
    }
    return GZ_OK;
}

static enum gz_err apply_fact_correction(struct suit_page_request *c, json_t **answer)
{
    return suit_facts_apply_correction(c->l, c->page, &c->view, answer);
}

/* Drafts the suit for the requested loan. The response is the result for that one loan:
 * {"outcome","reference","why","findings"}. */
static enum gz_err draft_suit(struct suit_page_request *c, json_t **answer)
{
    DEFER(json_unref) json_t *drafts = NULL;
    DEFER(json_unref) json_t *request =
        json_pack("{s:[s], s:O?, s:O?}", "loans", c->view.facts.matter, "answers",
                  json_object_get(c->page->body, "answers"), "decisions",
                  json_object_get(c->page->body, "decisions"));
    struct list_summary_rebuild_result r = {0};
    if (request == NULL) return GZ_MEMORY;
    TRY(suit_draft_command_json(c->l, &c->page->who, &c->page->permit, request, &drafts,
                                &c->page->why));
    *answer = json_incref(json_array_get(json_object_get(drafts, "drafts"), 0));
    return list_summaries_rebuild_for_stale_suits(c->l, 1, &r);
}

static enum gz_err save_staff_response_to_draft_problem(struct suit_page_request *c, json_t **)
{
    if (c->view.row.id != 0 && json_member_is(c->page->body, "act", "still_owed"))
        return lacking_loan_confirm_owed(c->l, &c->page->who, &c->view.row, &c->page->why);
    return draft_problem_store_staff_response(c->l, c->page, &c->view);
}

static enum gz_err review_suit(struct suit_page_request *c, json_t **)
{
    static const struct {
        const char            *name;
        enum suit_draft_action act;
    } acts[] = {{"approve", SUIT_APPROVE},
                {"return", SUIT_RETURN},
                {"drop", SUIT_DROP},
                {"release", SUIT_APPROVE}};
    const json_t *body = c->page->body;
    const char   *act = json_string_value(json_object_get(body, "act"));
    for (size_t i = 0; act != NULL && i < COUNT_OF(acts); i++) {
        const struct suit_review_request r = {
            .action = acts[i].act,
            .reference = bytes_str(c->view.row.reference),
            .version = (uint64_t)json_member_int(body, "version"),
            .are_warnings_confirmed = json_member_bool(body, "confirm"),
            .reason = command_request_string_field(body, "reason")};
        if (strcmp(act, acts[i].name) != 0) continue;
        /* The request must name the draft's version, so that a reviewer decides only on the draft
         * that was shown. */
        if (r.version == 0) break;
        if (strcmp(act, "release") == 0)
            return suit_apply_release(c->l, &c->page->who, &r, &c->page->why);
        return suit_apply_review(c->l, &c->page->who, &r, c->page->now, &c->page->why);
    }
    return refuse(&c->page->why, GZ_MALFORMED,
                  "请写明 act（approve、return、drop、release）和看过的版本 version");
}

static enum gz_err require_court_connection(struct suit_page_request *c)
{
    if (c->site->court != NULL) return GZ_OK;
    return refuse(&c->page->why, GZ_MISSING, advice_text_for_web(ADVICE_NO_COURT_API));
}

static enum gz_err precheck_suit_at_court(struct suit_page_request *c, json_t **answer)
{
    TRY(require_court_connection(c));
    return suit_precheck_at_court(c->l, c->site->court, bytes_str(c->view.row.reference), answer,
                                  &c->page->why);
}

static void suit_page_request_fini(struct suit_page_request *c)
{
    suit_view_fini(&c->view);
    litigation_context_release(&c->l);
}

typedef enum gz_err (*suit_operation)(struct suit_page_request *c, json_t **answer);
enum whether_suit_must_exist { SUIT_IS_OPTIONAL, SUIT_IS_REQUIRED };

static enum gz_err load_suit_and_run_operation(void *ctx, struct page_call *call,
                                               suit_operation               run,
                                               enum whether_suit_must_exist requirement,
                                               json_t                     **answer)
{
    DEFER(suit_page_request_fini) struct suit_page_request c = {.site = ctx, .page = call};
    TRY(case_prefetch_acquire(c.site->pool, call, &c.l));
    TRY(suit_view_open(c.l, &call->permit, call->path_values[0], call->now, &c.view, &call->why));
    if (requirement == SUIT_IS_OPTIONAL || c.view.row.id != 0) return run(&c, answer);
    return refuse(&call->why, GZ_MISSING, "地址不存在，或该笔贷款尚未起草诉讼");
}

static enum gz_err get_suit(void *ctx, struct page_call *call, json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, build_suit_page_json, SUIT_IS_OPTIONAL, answer);
}

static enum gz_err get_correctable_facts(void *ctx, struct page_call *call, json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, build_correctable_facts_json, SUIT_IS_OPTIONAL,
                                       answer);
}

static enum gz_err post_fact_correction(void *ctx, struct page_call *call, json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, apply_fact_correction, SUIT_IS_OPTIONAL, answer);
}

static enum gz_err get_suit_documents(void *ctx, struct page_call *call, json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, send_suit_documents_json, SUIT_IS_OPTIONAL,
                                       answer);
}

static enum gz_err get_suit_document_file(void *ctx, struct page_call *call, json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, send_suit_document_file, SUIT_IS_OPTIONAL,
                                       answer);
}

static enum gz_err get_evidence_original(void *ctx, struct page_call *call, json_t **answer)
{
    TRY(load_suit_and_run_operation(ctx, call, send_evidence_original, SUIT_IS_OPTIONAL, answer));
    return file_view_replace_pdf_with_preview(AT_BANK_PAGES, call);
}

static enum gz_err post_suit_zip_export(void *ctx, struct page_call *call, json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, send_suit_zip, SUIT_IS_REQUIRED, answer);
}

static enum gz_err post_upload_package(void *ctx, struct page_call *call, json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, send_upload_package, SUIT_IS_REQUIRED, answer);
}

static enum gz_err post_verify_evidence(void *ctx, struct page_call *call, json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, verify_suit_evidence, SUIT_IS_REQUIRED, answer);
}

static enum gz_err post_draft_suit(void *ctx, struct page_call *call, json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, draft_suit, SUIT_IS_OPTIONAL, answer);
}

static enum gz_err post_response_to_problem_in_suit_draft(void *ctx, struct page_call *call,
                                                          json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, save_staff_response_to_draft_problem,
                                       SUIT_IS_OPTIONAL, answer);
}

static enum gz_err post_review_decision(void *ctx, struct page_call *call, json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, review_suit, SUIT_IS_REQUIRED, answer);
}

static enum gz_err post_precheck_at_court(void *ctx, struct page_call *call, json_t **answer)
{
    return load_suit_and_run_operation(ctx, call, precheck_suit_at_court, SUIT_IS_REQUIRED, answer);
}

const struct page_route suit_page_routes[] = {
    {"GET /api/suits/{id}", get_suit},
    {"GET /api/suits/{id}/papers", get_suit_documents},
    {"GET /api/suits/{id}/papers/{name}", get_suit_document_file},
    {"GET /api/suits/{id}/evidence/{record}", get_evidence_original},
    {"GET /api/suits/{id}/facts", get_correctable_facts},
    {"POST /api/suits/{id}/events", post_fact_correction},
    {"POST /api/suits/{id}/archive", post_suit_zip_export},
    {"POST /api/suits/{id}/package", post_upload_package},
    {"POST /api/suits/{id}/verify", post_verify_evidence},
    {"POST /api/suits/{id}/draft", post_draft_suit},
    {"POST /api/suits/{id}/answers", post_response_to_problem_in_suit_draft},
    {"POST /api/suits/{id}/review", post_review_decision},
    {"POST /api/suits/{id}/check", post_precheck_at_court},
};
const size_t suit_page_routes_n = COUNT_OF(suit_page_routes);
