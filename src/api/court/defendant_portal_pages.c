#include "api/court/defendant_portal_pages.h"

#include <stdio.h>
#include <stdlib.h>

#include "api/court/whole_case_download.h"
#include "api/court/defendant_suit_json.h"
#include "api/page_form_upload.h"
#include "app/court/answer/questionnaire_to_defence.h"
#include "app/court/party/user_identity_for_state_machines.h"
#include "app/court/party/party_litigation_agent.h"
#include "app/court/party/defendant_document_draft.h"
#include "app/court/party/defendant_document_files.h"
#include "app/court/party/evidence_deposited_before_suit.h"
#include "app/court/party/verification_report_pdf.h"
#include "app/court/party/documents_open_to_defendant.h"
#include "app/court/party/defendant_document_sharing.h"
#include "base/content_type.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/db/db_bulk.h"

enum { FORM_NAME_SIZE = 32 };

/* --- sessions of defendants and their agents -------------------------------------------------- */

static void free_party_session(void *session)
{
    party_session_fini(session);
    free(session);
}

/* Identifies the signed-in defendant or agent. The case loaded for this check is cached in
 * call->caller_data, so that the handler need not load it again. */
static enum gz_err load_signed_in_party(void *ctx, int64_t session_id, struct page_call *call)
{
    const struct defendant_portal_context *s = ctx;
    DB_SESSION(db, s->court->records->pool);
    struct party_session *v = calloc(1, sizeof *v);
    if (v == NULL) return GZ_MEMORY;
    call->caller_data = (struct cached_caller_data){v, free_party_session};
    TRY(party_session_open(v, &(struct court_staff_context){s->court, db, .now = call->now},
                           session_id));
    call->who = temporary_account_for_signed_in_party(v, session_id);
    return GZ_OK;
}

static enum gz_err sign_in_party(void *ctx, const json_t *request, struct time now,
                                 struct account *who, struct buf *why)
{
    const struct defendant_portal_context         *s = ctx;
    DEFER(party_session_fini) struct party_session v = {0};
    int64_t                                        visit_id = 0;
    DB_SESSION(db, s->court->records->pool);
    const struct court_staff_context desk = {s->court, db, .now = now};
    TRY(party_sign_in(&desk, request, &visit_id, why));
    TRY(party_session_open(&v, &desk, visit_id));
    *who = temporary_account_for_signed_in_party(&v, visit_id);
    return GZ_OK;
}

struct page_authenticator defendant_portal_authenticator(struct defendant_portal_context *s)
{
    return (struct page_authenticator){s, sign_in_party, load_signed_in_party};
}

/* The context of one request on the defendants' pages: the signed-in user's session, and the
 * defendant for whom that user acts. */
struct defendant_request_context {
    struct page_call                    *call;
    struct court_staff_context           desk;
    struct db                           *keeps_reads; /* from db_keep_reads */
    /* The signed-in user's session. call->caller_data owns it. */
    struct party_session                *session;
    const struct defendant_access_grant *access;
    const struct case_defendant         *defendant;
};

static void defendant_request_context_fini(struct defendant_request_context *p)
{
    db_forget_reads(&p->keeps_reads);
    db_close(&p->desk.db);
}

/* Selects the defendant for whom the signed-in user acts, by the number in the query parameter
 * "place". By default, a defendant who has already been served is preferred. */
static enum gz_err select_represented_defendant(struct defendant_request_context *p)
{
    const char *place = http_query(p->call->request, "place");
    char        digits[TEXT_U64_SIZE];
    p->access = place == NULL ? &p->session->accesses[0] : NULL;
    for (size_t i = p->session->accesses_n; i-- > 0;) {
        const struct case_defendant *d = p->session->accesses[i].defendant;
        if (place == NULL ? d->is_served
                          : strcmp(place, text_of_u64((uint64_t)d->position, digits)) == 0)
            p->access = &p->session->accesses[i];
    }
    if (p->access == NULL) return refuse(&p->call->why, GZ_MISSING, "您不能查看该当事人的材料");
    p->defendant = p->access->defendant;
    return GZ_OK;
}

/* Reloads the case after a change, so that the response shows what is stored now. */
static enum gz_err reload_changed_case(struct defendant_request_context *p)
{
    party_session_fini(p->session);
    TRY(party_session_open(p->session, &p->desk, p->call->who.id));
    return select_represented_defendant(p);
}

enum must_complaint_be_served { SERVICE_NOT_REQUIRED, SERVICE_REQUIRED };

static enum gz_err defendant_request_context_open(struct defendant_request_context      *p,
                                                  const struct defendant_portal_context *s,
                                                  struct page_call                      *call,
                                                  enum must_complaint_be_served service_requirement)
{
    p->call = call;
    p->desk = (struct court_staff_context){s->court, .user = call->who, .now = call->now};
    TRY(db_session_open(s->court->records->pool, &p->desk.db));
    if (strcmp(call->request->method, "GET") == 0) p->keeps_reads = db_keep_reads(p->desk.db);
    p->session = call->caller_data.data;
    case_set_user_time_and_database(&p->session->party_case, &p->desk);
    TRY(select_represented_defendant(p));
    if (service_requirement == SERVICE_NOT_REQUIRED || p->defendant->is_served) return GZ_OK;
    return refuse(&call->why, GZ_CONFLICT, "起诉状尚未向您送达：请联系法院，或拨打 12368");
}

/* Declares and initialises the request context `p` in a handler of the defendants' pages. `need`
 * says whether the handler requires that the complaint has been served. */
#define PARTY_CALL(need)                                                                           \
    DEFER(defendant_request_context_fini) struct defendant_request_context p = {0};                \
    TRY(defendant_request_context_open(&p, ctx, call, need))

static struct defendant_action_request build_party_action_request(
    const struct defendant_request_context *p, const json_t *body)
{
    return (struct defendant_action_request){
        .suit_id = p->session->party_case.suit.id,
        .loaded_case = &p->session->party_case,
        .party_position = p->defendant->position,
        .body = body,
        .agent_id = p->access->agent == NULL ? 0 : p->access->agent->id,
        .used_access_code = p->session->used_access_code};
}

/* Returns the path's first parameter as a number, or 0 if it is not a number. */
static int64_t number_in_path(const struct page_call *call)
{
    uint64_t number;
    return text_to_u64(call->path_values[0], INT32_MAX, &number) == GZ_OK ? (int64_t)number : 0;
}

/* Sets the status and content type for the file in the reply's body. Anything but an image or a PDF
 * is sent as a download, so that the browser never runs it. */
static enum gz_err set_file_reply_content_type(struct page_call *call, json_t **answer)
{
    const char *type = content_type_of(buf_bytes(&call->reply->body));
    *answer = NULL;
    call->reply->status = 200;
    call->reply->content_type = type[0] != 0 ? type : "application/octet-stream";
    return GZ_OK;
}

/* --- the sign-in page and printable defence forms --------------------------------------------- */

static enum gz_err get_sign_in_page_data(void *ctx, struct page_call *call, json_t **answer)
{
    const struct defendant_portal_context *s = ctx;
    *answer = json_pack("{s:s*, s:o}", "identity_url",
                        s->identity_service_url[0] == 0 ? NULL : s->identity_service_url, "courts",
                        court_contacts_json(s->court, date_in_beijing(call->now)));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err send_defence_form_pdf(struct page_call                       *call,
                                         const struct filed_suit_defendant_view *suit,
                                         json_t                                **answer)
{
    char name[FORM_NAME_SIZE];
    (void)snprintf(name, sizeof name, "%.*s", (int)call->path_values[0].n,
                   (const char *)call->path_values[0].p);
    const enum gz_err e = defence_render_blank_form_pdf(name, suit, &call->reply->body);
    if (e == GZ_MALFORMED) return refuse(&call->why, GZ_MISSING, "没有该表格");
    TRY(e);
    return set_file_reply_content_type(call, answer);
}

static enum gz_err get_blank_defence_form(void *, struct page_call *call, json_t **answer)
{
    return send_defence_form_pdf(call, NULL, answer);
}

static enum gz_err send_power_of_attorney(const struct defendant_request_context *p,
                                          const char *agent_id, json_t **answer)
{
    uint64_t id = 0;
    (void)!text_to_u64(bytes_str(agent_id), INT64_MAX, &id);
    const struct party_agent *agent = party_agent_find(p->defendant, (int64_t)id);
    /* An agent may read only their own power of attorney, because it shows the agent's identity
     * number. */
    if (agent == NULL || !p->defendant->is_served ||
        (p->access->agent != NULL && p->access->agent != agent))
        return refuse(&p->call->why, GZ_MISSING, "该代理人不存在，或委托已解除：请刷新页面");
    TRY(party_agent_authorisation_pdf(&p->session->party_case, p->defendant, agent,
                                      &p->call->reply->body));
    return set_file_reply_content_type(p->call, answer);
}

static enum gz_err get_prefilled_defence_form(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_NOT_REQUIRED);
    const char *agent_id = http_query(call->request, "agent");
    if (agent_id != NULL && bytes_eq(call->path_values[0], BYTES_LIT("authority")))
        return send_power_of_attorney(&p, agent_id, answer);
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(&p.session->party_case, p.defendant->position);
    return send_defence_form_pdf(call, p.defendant->is_served ? &suit : NULL, answer);
}

/* --- the case as the defendant sees it -------------------------------------------------------- */

static enum gz_err get_defendant_suit(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_NOT_REQUIRED);
    return defendant_suit_json(p.session, p.access, answer);
}

static enum gz_err read_defence_questions(const struct defendant_request_context *p,
                                          struct defence_questionnaire           *out)
{
    const struct filed_suit_defendant_view suit =
        case_data_for_defence_form(&p->session->party_case, p->defendant->position);
    const bool is_you = party_access_is_defendant_himself(p->access) && p->session->accesses_n == 1;
    return defence_questionnaire_build(&suit, is_you ? "您" : p->defendant->name, out);
}

static enum gz_err get_defence_questions(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    DEFER(defence_questionnaire_fini) struct defence_questionnaire asked = {0};
    TRY(read_defence_questions(&p, &asked));
    return json_assign_or_fail_if_null(answer, defence_questionnaire_json(&asked));
}

static enum gz_err get_served_document(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    DEFER(pool_fini) struct memory_pool pool = {0};
    struct filed_documents              documents = {0};
    TRY(list_documents_open_to_defendant(&p.session->party_case, p.defendant, &pool, &documents));
    POOL_EACH(document, documents) {
        if (!bytes_eq(bytes_str(document->sm3), call->path_values[0])) continue;
        TRY(suit_file_read_by_sm3(&p.session->party_case, call->path_values[0],
                                  &call->reply->body));
        return set_file_reply_content_type(call, answer);
    }
    return refuse(&call->why, GZ_MISSING, "向您送达的材料中没有该文件");
}

enum evidence_download_kind { DOWNLOAD_EVIDENCE_FILE, DOWNLOAD_EVIDENCE_CERTIFICATE };

static enum gz_err send_plaintiff_evidence_file(void *ctx, struct page_call *call,
                                                enum evidence_download_kind download_kind,
                                                json_t                    **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    const struct filed_evidence_item *item =
        filing_content_evidence_item(&p.session->party_case.decoded.filing, number_in_path(call));
    if (item == NULL ||
        (download_kind == DOWNLOAD_EVIDENCE_CERTIFICATE && item->certificate[0] == 0))
        return refuse(&call->why, GZ_MISSING, "原告未提交该文件");
    if (evidence_is_hidden_from_defendant(&p.session->party_case, p.defendant, item))
        return refuse(&call->why, GZ_DENIED, "该证据含有他人的身份信息：请到法院查阅");
    const char *sm3 = download_kind == DOWNLOAD_EVIDENCE_FILE ? item->sm3 : item->certificate;
    TRY(suit_file_read_by_sm3(&p.session->party_case, bytes_str(sm3), &call->reply->body));
    return set_file_reply_content_type(call, answer);
}

static enum gz_err get_plaintiff_evidence_file(void *ctx, struct page_call *call, json_t **answer)
{
    return send_plaintiff_evidence_file(ctx, call, DOWNLOAD_EVIDENCE_FILE, answer);
}

static enum gz_err get_plaintiff_evidence_certificate(void *ctx, struct page_call *call,
                                                      json_t **answer)
{
    return send_plaintiff_evidence_file(ctx, call, DOWNLOAD_EVIDENCE_CERTIFICATE, answer);
}

static enum gz_err get_verification_report(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    const enum gz_err e = verification_report_pdf(
        &p.session->party_case,
        (struct document_requester){READER_DEFENDANT, p.defendant->position}, &call->reply->body);
    TRY(e == GZ_MISSING ? refuse(&call->why, e, REPORT_PDF_MISSING) : e);
    return set_file_reply_content_type(call, answer);
}

static enum gz_err get_whole_case_as_html_file(void *ctx, struct page_call *call, json_t **)
{
    PARTY_CALL(SERVICE_REQUIRED);
    return reply_with_whole_case_as_html_file(&p.session->party_case, p.defendant, call);
}

static bool is_online_litigation_consent_reply(const json_t *body)
{
    return json_member_is(body, "act", "agree") || json_member_is(body, "act", "decline");
}

static enum gz_err post_online_litigation_consent(void *ctx, struct page_call *call,
                                                  json_t **answer)
{
    PARTY_CALL(SERVICE_NOT_REQUIRED);
    const struct defendant_action_request order = build_party_action_request(&p, call->body);
    if (!is_online_litigation_consent_reply(call->body))
        return refuse(&call->why, GZ_MALFORMED, "不支持该操作");
    TRY(defendant_action_run(&p.desk, &order, NULL, &call->why));
    TRY(reload_changed_case(&p));
    return defendant_suit_json(p.session, p.access, answer);
}

static enum gz_err post_appoint_approve_or_revoke_agent(void *ctx, struct page_call *call,
                                                        json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    const struct defendant_action_request order = build_party_action_request(&p, call->body);
    TRY(party_agent_appoint_approve_or_revoke(&p.desk, &order, &call->why));
    TRY(reload_changed_case(&p));
    return defendant_suit_json(p.session, p.access, answer);
}

/* --- saving and previewing the defendant's draft statement of defence ------------------------- */

static enum gz_err get_defence_draft(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    DEFER(json_unref) json_t *draft = NULL, *unprintable = NULL;
    TRY(defendant_draft_read(&p.session->party_case, p.defendant->position, &draft));
    TRY(defendant_draft_find_unprintable_chars(draft, &unprintable));
    return json_assign_or_fail_if_null(
        answer, json_pack("{s:O, s:O*}", "draft", draft, "unprintable", unprintable));
}

static enum gz_err post_save_defence_draft(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    const json_t *draft = json_object_get(call->body, "draft");
    json_t       *unprintable = NULL;
    TRY(defendant_draft_save(&p.session->party_case, p.defendant->position, draft, &call->why));
    TRY(defendant_draft_find_unprintable_chars(draft, &unprintable));
    return json_assign_or_fail_if_null(answer, json_pack("{s:o*}", "unprintable", unprintable));
}

/* Converts the questionnaire replies in the defendant's draft answer into the rows of the standard
 * defence form. *out is NULL if the draft has no answer. */
static enum gz_err read_draft_defence_rows(const struct defendant_request_context *p,
                                           struct defence_questionnaire *questions, json_t **out)
{
    DEFER(json_unref) json_t *draft = NULL;
    TRY(defendant_draft_read(&p->session->party_case, p->defendant->position, &draft));
    TRY(read_defence_questions(p, questions));
    return defence_from_questionnaire_replies(questions, json_object_get(draft, "answer"), out,
                                              &p->call->why);
}

static enum gz_err get_admissions_in_draft_defence(void *ctx, struct page_call *call,
                                                   json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    DEFER(defence_questionnaire_fini) struct defence_questionnaire asked = {0};
    DEFER(json_unref) json_t                                      *drafted = NULL;
    TRY(read_draft_defence_rows(&p, &asked, &drafted));
    *answer = json_pack("{s:o}", "concessions", defence_conceded_claims_json(&asked, drafted));
    return *answer == NULL ? GZ_MEMORY : GZ_OK;
}

static enum gz_err get_draft_defence_pdf(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    DEFER(defence_questionnaire_fini) struct defence_questionnaire asked = {0};
    DEFER(json_unref) json_t                                      *drafted = NULL, *typed = NULL;
    const struct case_with_defendants                             *c = &p.session->party_case;
    TRY(read_draft_defence_rows(&p, &asked, &drafted));
    TRY(defendant_answer_parse_form(drafted, c->decoded.today, FORM_BY_PARTY, &typed, &call->why));
    const struct submitted_document paper = {.machine_state.kind = PARTY_PAPER_ANSWER,
                                             .content.answer = typed};
    TRY(defendant_document_generate_pdf(c, p.defendant, &paper, NULL, &call->reply->body));
    return set_file_reply_content_type(call, answer);
}

/* --- evidence that the defendant saved in the bank's app -------------------------------------- */

static enum gz_err get_defendant_saved_evidence(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    DEFER(json_unref) json_t *list = json_array();
    TRY(deposited_exhibits_list(&p.session->party_case, p.defendant, list));
    return json_assign_or_fail_if_null(answer, json_pack("{s:O}", "kept", list));
}

static enum gz_err find_saved_evidence(const struct defendant_request_context *p, int64_t id,
                                       struct deposited_exhibit *out)
{
    const enum gz_err e = deposited_exhibit_find(&p->session->party_case, p->defendant, id, out);
    return e != GZ_MISSING ? e : refuse(&p->call->why, e, "没有这份留存的证据：请刷新页面");
}

static enum gz_err get_saved_evidence_certificate(void *ctx, struct page_call *call,
                                                  json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    DEFER(deposited_exhibit_fini) struct deposited_exhibit k = {0};
    TRY(find_saved_evidence(&p, number_in_path(call), &k));
    TRY(buf_add(&call->reply->body, buf_bytes(&k.certificate.bytes)));
    return set_file_reply_content_type(call, answer);
}

/* Decrypts evidence that the defendant saved earlier in the bank's app, and attaches it to the
 * submission. Does nothing unless the request gives the evidence's ID in the field "kept". */
static enum gz_err attach_saved_evidence(const struct defendant_request_context *p,
                                         struct defendant_action_request        *submission,
                                         struct buf                             *decrypted)
{
    DEFER(deposited_exhibit_fini) struct deposited_exhibit k = {0};
    const json_t *id = json_object_get(submission->body, "kept");
    if (id == NULL) return GZ_OK;
    if (submission->file.n > 0 || !json_member_is(submission->body, "act", "hand_in"))
        return refuse(&p->call->why, GZ_MALFORMED, "留存的证据须单独作为证据提交");
    submission->deposit_id = json_integer_value(id);
    TRY(find_saved_evidence(p, submission->deposit_id, &k));
    TRY(deposited_exhibit_decrypt(p->desk.court, &k, decrypted, &p->call->why));
    submission->file = buf_bytes(decrypted);
    return GZ_OK;
}

/* --- submitting, withdrawing and downloading the defendant's documents ------------------------ */

static enum gz_err find_defendant_document(const struct defendant_request_context *p,
                                           int64_t number, const struct submitted_document **out)
{
    *out = defendant_document_by_number(p->defendant, number);
    if (*out != NULL) return GZ_OK;
    return refuse(&p->call->why, GZ_MISSING, "该材料不存在，或已被撤回、替换：请刷新页面");
}

static enum gz_err get_defendant_documents(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    DEFER(json_unref) json_t *list = json_array();
    for (size_t i = 0; i < p.defendant->papers_n; i++) {
        const struct submitted_document *own = &p.defendant->papers[i];
        json_t                          *paper = NULL;
        TRY(defendant_document_json_with_verification(&p.desk, own, &paper));
        TRY(json_append(list, paper));
        json_t *response = plaintiff_response_json_for_defendant(
            &p.session->party_case, p.defendant, own->machine_state.number);
        if (response != NULL && json_object_set_new(paper, "response", response) != 0)
            return GZ_MEMORY;
    }
    return json_assign_or_fail_if_null(answer, json_pack("{s:O}", "papers", list));
}

/* Copies the request's body to *out, converting its "answer" from questionnaire replies into the
 * rows of the defence form. */
static enum gz_err convert_replies_to_defence_form_rows(const struct defendant_request_context *p,
                                                        json_t                                **out)
{
    DEFER(defence_questionnaire_fini) struct defence_questionnaire asked = {0};
    json_t *typed = json_object_get(p->call->body, "answer"), *rows = NULL;
    *out = json_deep_copy(p->call->body);
    if (typed == NULL) return *out == NULL && p->call->body != NULL ? GZ_MEMORY : GZ_OK;
    TRY(read_defence_questions(p, &asked));
    TRY(defence_from_questionnaire_replies(&asked, typed, &rows, &p->call->why));
    return json_put(*out, "answer", rows);
}

static enum gz_err post_defendant_document(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    DEFER(json_unref) json_t *body = NULL;
    TRY(convert_replies_to_defence_form_rows(&p, &body));
    struct defendant_action_request  order = build_party_action_request(&p, body);
    const struct submitted_document *paper;
    int64_t                          number;
    if (is_online_litigation_consent_reply(call->body) ||
        json_member_is(call->body, "act", "take_back"))
        return refuse(&call->why, GZ_MALFORMED, "不支持该操作");
    (void)page_call_get_uploaded_file(call, "file", 1, &order.file);
    if (call->files != NULL && !multipart_is_all_used(call->files))
        return refuse(&call->why, GZ_MALFORMED, "每份证据只能有一个文件：请逐个提交");
    DEFER(wiped_buf_fini) struct buf opened = {0};
    TRY(attach_saved_evidence(&p, &order, &opened));
    TRY(defendant_action_run(&p.desk, &order, &number, &call->why));
    TRY(reload_changed_case(&p));
    TRY(find_defendant_document(&p, number, &paper));
    return defendant_document_json_with_verification(&p.desk, paper, answer);
}

static enum gz_err post_withdraw_document(void *ctx, struct page_call *call, json_t **)
{
    PARTY_CALL(SERVICE_REQUIRED);
    DEFER(json_unref) json_t *body =
        json_pack("{s:s, s:I}", "act", "take_back", "paper", (json_int_t)number_in_path(call));
    const struct defendant_action_request order = build_party_action_request(&p, body);
    return defendant_action_run(&p.desk, &order, NULL, &call->why);
}

enum document_download_kind {
    DOWNLOAD_DOCUMENT_FILE,
    DOWNLOAD_RECEIPT_TEXT,
    DOWNLOAD_RECEIPT_PDF,
    DOWNLOAD_RECEIPT_CERTIFICATE,
    DOWNLOAD_EXHIBIT_CERTIFICATE
};

static enum gz_err send_defendant_document_file(void *ctx, struct page_call *call,
                                                enum document_download_kind download_kind,
                                                json_t                    **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    struct buf                      *body = &call->reply->body;
    const struct submitted_document *paper;
    TRY(find_defendant_document(&p, number_in_path(call), &paper));
    const char *record =
        download_kind == DOWNLOAD_EXHIBIT_CERTIFICATE ? paper->exhibit_id : paper->receipt_id;
    if (download_kind == DOWNLOAD_DOCUMENT_FILE) TRY(defendant_file_read(&p.desk, paper, body));
    else if (download_kind == DOWNLOAD_RECEIPT_TEXT) TRY(buf_add_str(body, paper->receipt));
    else if (download_kind == DOWNLOAD_RECEIPT_PDF)
        TRY(defendant_document_receipt_pdf(&p.session->party_case, p.defendant, paper, body));
    else TRY(defendant_document_issue_certificate(&p.desk, record, body, &call->why));
    TRY(set_file_reply_content_type(call, answer));
    if (download_kind == DOWNLOAD_RECEIPT_TEXT)
        call->reply->content_type = "text/plain; charset=utf-8";
    return GZ_OK;
}

static enum gz_err get_document_file(void *ctx, struct page_call *call, json_t **answer)
{
    return send_defendant_document_file(ctx, call, DOWNLOAD_DOCUMENT_FILE, answer);
}

static enum gz_err get_document_receipt_text(void *ctx, struct page_call *call, json_t **answer)
{
    return send_defendant_document_file(ctx, call, DOWNLOAD_RECEIPT_TEXT, answer);
}

static enum gz_err get_document_receipt_pdf(void *ctx, struct page_call *call, json_t **answer)
{
    return send_defendant_document_file(ctx, call, DOWNLOAD_RECEIPT_PDF, answer);
}

static enum gz_err get_document_receipt_certificate(void *ctx, struct page_call *call,
                                                    json_t **answer)
{
    return send_defendant_document_file(ctx, call, DOWNLOAD_RECEIPT_CERTIFICATE, answer);
}

static enum gz_err get_exhibit_certificate(void *ctx, struct page_call *call, json_t **answer)
{
    return send_defendant_document_file(ctx, call, DOWNLOAD_EXHIBIT_CERTIFICATE, answer);
}

/* --- the co-defendants' documents ------------------------------------------------------------- */

static enum gz_err get_codefendant_documents(void *ctx, struct page_call *call, json_t **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    return codefendant_documents_json(&p.session->party_case, p.defendant, answer);
}

static enum gz_err send_codefendant_document_file(void *ctx, struct page_call *call,
                                                  enum document_download_kind download_kind,
                                                  json_t                    **answer)
{
    PARTY_CALL(SERVICE_REQUIRED);
    const struct document_requester reader = {READER_DEFENDANT, p.defendant->position};
    uint64_t                        number = 0;
    (void)!text_to_u64(call->path_values[1], INT32_MAX, &number);
    const struct case_defendant *author =
        case_defendant_at_position(&p.session->party_case, number_in_path(call));
    const struct submitted_document *paper =
        author == NULL ? NULL : defendant_document_by_number(author, (int64_t)number);
    if (paper == NULL ||
        !defendant_document_is_readable_by(&p.session->party_case, author, paper, reader))
        return refuse(&call->why, GZ_MISSING, "法院转给您的材料中没有该文件");
    if (download_kind == DOWNLOAD_DOCUMENT_FILE)
        TRY(defendant_file_read(&p.desk, paper, &call->reply->body));
    else
        TRY(defendant_document_issue_certificate(&p.desk, paper->exhibit_id, &call->reply->body,
                                                 &call->why));
    return set_file_reply_content_type(call, answer);
}

static enum gz_err get_codefendant_document_file(void *ctx, struct page_call *call, json_t **answer)
{
    return send_codefendant_document_file(ctx, call, DOWNLOAD_DOCUMENT_FILE, answer);
}

static enum gz_err get_codefendant_exhibit_certificate(void *ctx, struct page_call *call,
                                                       json_t **answer)
{
    return send_codefendant_document_file(ctx, call, DOWNLOAD_EXHIBIT_CERTIFICATE, answer);
}

const struct page_route party_page_routes[] = {
    {"GET /party/api/entry", get_sign_in_page_data},
    {"GET /party/api/entry/forms/{name}", get_blank_defence_form},
    {"GET /party/api/forms/{name}", get_prefilled_defence_form},
    {"GET /party/api/suit", get_defendant_suit},
    {"GET /party/api/suit/questions", get_defence_questions},
    {"GET /party/api/suit/report.pdf", get_verification_report},
    {"GET /party/api/suit/case.html", get_whole_case_as_html_file},
    {"GET /party/api/suit/papers/{sm3}", get_served_document},
    {"GET /party/api/suit/evidence/{number}", get_plaintiff_evidence_file},
    {"GET /party/api/suit/evidence/{number}/certificate", get_plaintiff_evidence_certificate},
    {"POST /party/api/ways", post_online_litigation_consent},
    {"POST /party/api/agents", post_appoint_approve_or_revoke_agent},
    {"GET /party/api/draft", get_defence_draft},
    {"POST /party/api/draft", post_save_defence_draft},
    {"GET /party/api/draft/answer", get_draft_defence_pdf},
    {"GET /party/api/draft/concessions", get_admissions_in_draft_defence},
    {"GET /party/api/others", get_codefendant_documents},
    {"GET /party/api/others/{party}/{number}/file", get_codefendant_document_file},
    {"GET /party/api/others/{party}/{number}/certificate", get_codefendant_exhibit_certificate},
    {"GET /party/api/kept", get_defendant_saved_evidence},
    {"GET /party/api/kept/{number}/certificate", get_saved_evidence_certificate},
    {"GET /party/api/papers", get_defendant_documents},
    {"POST /party/api/papers", post_defendant_document},
    {"POST /party/api/papers/{number}/take-back", post_withdraw_document},
    {"GET /party/api/papers/{number}/file", get_document_file},
    {"GET /party/api/papers/{number}/receipt", get_document_receipt_text},
    {"GET /party/api/papers/{number}/receipt.pdf", get_document_receipt_pdf},
    {"GET /party/api/papers/{number}/receipt/certificate", get_document_receipt_certificate},
    {"GET /party/api/papers/{number}/certificate", get_exhibit_certificate},
};
const size_t party_page_routes_n = COUNT_OF(party_page_routes);
