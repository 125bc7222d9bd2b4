#include "api/people/consent_and_privacy_pages.h"

#include "api/page_form_upload.h"
#include "api/people/dates_records_were_sent_to_court.h"
#include "api/people/customer_app_handlers.h"
#include "api/people/consent_and_privacy_view.h"
#include "app/check_upload_can_be_opened.h"
#include "app/loan/loan_access_scope.h"
#include "app/privacy/consent_grant_and_withdrawal.h"
#include "app/privacy/personal_data_report.h"
#include "app/privacy/consent_and_personal_data_pdf.h"
#include "base/refusal.h"
#include "base/text.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "store/evidence/search.h"

/* Builds the context of a request about consents or personal data, noting whether it came from the
 * customers' mobile app. Customers hold the same permissions as staff, but may use them only on the
 * app's routes, which check whose loan it is. */
static enum gz_err init_privacy_request_context(const struct privacy_pages *p, struct db *db,
                                                struct page_call               *call,
                                                struct privacy_request_context *x)
{
    *x = (struct privacy_request_context){
        p->bank,
        db,
        &call->who,
        &call->permit,
        call->now,
        .is_on_phone = bytes_starts(call->request->path, BYTES_LIT("/phone/")),
        .body = call->body,
        .why = &call->why};
    if (x->is_on_phone) return GZ_OK;
    if (!account_role_allows(x->user, ACT_SUIT_READ))
        return refuse(x->why, GZ_DENIED, PERMISSION_REFUSAL);
    if (page_call_get_uploaded_file(call, "scan", 2, &x->signed_document_scan))
        return refuse(x->why, GZ_MALFORMED, "只能上传一个文件：请将多页扫描为一份 PDF");
    (void)page_call_get_uploaded_file(call, "scan", 1, &x->signed_document_scan);
    return uploaded_paper_check(x->signed_document_scan, x->why);
}

/* Used in a handler: opens a database session, and declares the request's context as a variable
 * named x. */
#define PRIVACY_CALL(x)                                                                            \
    DB_SESSION(db, ((const struct privacy_pages *)ctx)->bank->pool);                               \
    struct privacy_request_context x;                                                              \
    TRY(init_privacy_request_context(ctx, db, call, &(x)))

static enum gz_err signal_privacy_records_ready_for_chain(const struct privacy_pages *p)
{
    p->recorded(p->ctx);
    return GZ_OK;
}

/* Parses a positive number from the path. Anything else gives -1, which matches nothing. */
static int64_t parse_id_from_path(struct bytes path_value)
{
    uint64_t n = 0;
    return text_to_u64(path_value, INT64_MAX, &n) == GZ_OK && n > 0 ? (int64_t)n : -1;
}

struct loan_and_data_subject {
    struct loan_facts   loan;
    struct data_subject subject;
};

static void loan_and_data_subject_fini(struct loan_and_data_subject *o)
{
    data_subject_fini(&o->subject);
    loan_facts_fini(&o->loan);
}

static enum gz_err open_loan_for_staff(const struct privacy_request_context *x, struct bytes handle,
                                       struct loan_facts *out)
{
    int64_t     id;
    enum gz_err e = search_matter(x->db, handle, &id);
    if (e == GZ_OK) e = loan_check_user_access_and_audit(x->bank, x->db, x->permit, id);
    if (e == GZ_OK) e = loan_facts_read_without_size_limit(x->bank, x->db, handle, out);
    return e == GZ_MISSING ? refuse(x->why, e, "贷款不存在，或属于其他支行") : e;
}

static enum gz_err load_loan_of_signed_in_customer(const struct privacy_request_context *x,
                                                   struct bytes                          loan_id,
                                                   struct loan_and_data_subject         *out)
{
    uint8_t person[PERSON_HASH_SIZE];
    int64_t id;
    TRY(customer_identity_hash_of_account(x->user, person));
    TRY(search_matter(x->db, loan_id, &id));
    TRY(person_loan_check(x->db, person, id));
    TRY(loan_facts_read_without_size_limit(x->bank, x->db, loan_id, &out->loan));
    return data_subject_read(x, &out->loan, person, &out->subject);
}

static enum gz_err open_data_subject(const struct privacy_request_context *x,
                                     const struct page_call               *call,
                                     struct loan_and_data_subject         *out)
{
    if (x->is_on_phone) {
        const enum gz_err e = load_loan_of_signed_in_customer(x, call->path_values[0], out);
        return e == GZ_MISSING ? refuse(x->why, e, "没有找到这笔贷款。请回到首页再看一次。") : e;
    }
    TRY(open_loan_for_staff(x, call->path_values[0], &out->loan));
    TRY(data_subject_read_nth_person_of_loan(
        x, &out->loan, (uint64_t)parse_id_from_path(call->path_values[1]), &out->subject));
    /* The URL identifies the person only by position among the loan's parties, and positions can
     * shift. A request that changes data must therefore also give the ID of the person's record. */
    if (x->body != NULL &&
        !json_member_is(x->body, "party", data_subject_key_of(&out->subject).text))
        return refuse(x->why, GZ_CONFLICT, "当事人已变更：请刷新页面");
    return GZ_OK;
}

static enum gz_err get_customer_consents(void *ctx, struct page_call *call, json_t **answer)
{
    PRIVACY_CALL(x);
    DEFER(loan_and_data_subject_fini) struct loan_and_data_subject o = {0};
    TRY(open_data_subject(&x, call, &o));
    return data_subject_consents_json(&x, &o.subject, answer);
}

static enum gz_err get_loan_consents(void *ctx, struct page_call *call, json_t **answer)
{
    PRIVACY_CALL(x);
    DEFER(loan_facts_fini) struct loan_facts loan = {0};
    TRY(open_loan_for_staff(&x, call->path_values[0], &loan));
    *answer = json_pack("{s[]}", "people");
    for (uint64_t number = 1;; number++) {
        DEFER(data_subject_fini) struct data_subject s = {0};
        DEFER(json_unref) json_t                    *one = NULL;
        const enum gz_err e = data_subject_read_nth_person_of_loan(&x, &loan, number, &s);
        if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
        TRY(data_subject_consents_json(&x, &s, &one));
        if (json_array_append(json_object_get(*answer, "people"), one) != 0) return GZ_MEMORY;
    }
}

static enum gz_err post_consent_action(void *ctx, struct page_call *call, json_t **answer)
{
    PRIVACY_CALL(x);
    DEFER(loan_and_data_subject_fini) struct loan_and_data_subject o = {0};
    TRY(open_data_subject(&x, call, &o));
    if (json_member_is(x.body, "act", "ask")) return personal_data_request_submit(&x, &o.subject);
    TRY(consent_run_requested_action(&x, &o.subject));
    if (json_member_is(x.body, "act", "foresee"))
        return consent_withdrawal_effects_json(&x, answer);
    return signal_privacy_records_ready_for_chain(ctx);
}

static enum gz_err get_customer_personal_data(void *ctx, struct page_call *call, json_t **answer)
{
    PRIVACY_CALL(x);
    DEFER(loan_and_data_subject_fini) struct loan_and_data_subject o = {0};
    TRY(open_data_subject(&x, call, &o));
    TRY(personal_data_build_summary_json(&x, &o.subject, answer));
    TRY(customer_app_add_dates_sent_to_court(&x, &o.subject, *answer));
    return data_subject_add_privacy_requests(&x, &o.subject, *answer);
}

static enum gz_err get_personal_data_as_json(void *ctx, struct page_call *call, json_t **answer)
{
    PRIVACY_CALL(x);
    DEFER(loan_and_data_subject_fini) struct loan_and_data_subject o = {0};
    TRY(open_data_subject(&x, call, &o));
    TRY(personal_data_build_export_json(&x, &o.subject, answer));
    return customer_app_add_dates_sent_to_court(&x, &o.subject, *answer);
}

static enum gz_err get_personal_data_as_pdf(void *ctx, struct page_call *call, json_t **)
{
    DEFER(json_unref) json_t *copy = NULL;
    TRY(get_personal_data_as_json(ctx, call, &copy));
    TRY(personal_data_render_pdf(call->now, copy, &call->reply->body));
    call->reply->content_type = "application/pdf";
    call->reply->status = 200;
    return GZ_OK;
}

static enum gz_err get_customer_loans(void *ctx, struct page_call *call, json_t **answer)
{
    PRIVACY_CALL(x);
    uint8_t person[PERSON_HASH_SIZE];
    TRY(customer_identity_hash_of_account(x.user, person));
    return data_subject_loans_json(&x, person, answer);
}

static enum gz_err get_data_requests(void *ctx, struct page_call *call, json_t **answer)
{
    PRIVACY_CALL(x);
    return data_request_list_json(&x, answer);
}

static enum gz_err post_data_request_answer(void *ctx, struct page_call *call, json_t **)
{
    PRIVACY_CALL(x);
    TRY(personal_data_request_answer(&x, parse_id_from_path(call->path_values[0])));
    return signal_privacy_records_ready_for_chain(ctx);
}

static enum gz_err get_agreements(void *ctx, struct page_call *call, json_t **answer)
{
    PRIVACY_CALL(x);
    return agreement_list_json(&x, answer);
}

static enum gz_err post_agreement_draft_action(void *ctx, struct page_call *call, json_t **)
{
    PRIVACY_CALL(x);
    const int64_t id = parse_id_from_path(call->path_values[0]);
    if (x.permit->act == ACT_TEXT_PUBLISH)
        return agreement_publish_or_reject_draft(&x, id, json_member_is(x.body, "act", "publish"));
    if (json_member_is(x.body, "act", "write")) return agreement_save_draft(&x, 0);
    if (json_member_is(x.body, "act", "edit")) return agreement_save_draft(&x, id);
    if (json_member_is(x.body, "act", "discard")) return agreement_discard_draft(&x, id);
    return refuse(x.why, GZ_MALFORMED, "act 须为 write、edit、discard、publish 或 return");
}

const struct page_route privacy_staff_routes[] = {
    {"GET /api/agreements", get_agreements},
    {"POST /api/agreements/{number}/events", post_agreement_draft_action},
    {"GET /api/consents", get_data_requests},
    {"POST /api/consents/{number}/events", post_data_request_answer},
    {"GET /api/loans/{id}/consents", get_loan_consents},
    {"POST /api/loans/{id}/consents/{number}", post_consent_action},
    {"GET /api/loans/{id}/consents/{number}/copy", get_personal_data_as_pdf},
};
const size_t privacy_staff_routes_n = COUNT_OF(privacy_staff_routes);

const struct page_route privacy_phone_routes[] = {
    {"GET /phone/api/consents", get_customer_loans},
    {"GET /phone/api/loans/{id}/consents", get_customer_consents},
    {"POST /phone/api/loans/{id}/consents", post_consent_action},
    {"GET /phone/api/loans/{id}/data", get_customer_personal_data},
    {"GET /phone/api/loans/{id}/data/json", get_personal_data_as_json},
    {"GET /phone/api/loans/{id}/data/pdf", get_personal_data_as_pdf},
};
const size_t privacy_phone_routes_n = COUNT_OF(privacy_phone_routes);
