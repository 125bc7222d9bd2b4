#include "api/people/customer_app_routes.h"

#include <stdlib.h>
#include <string.h>

#include "api/people/customer_app_loan_page.h"
#include "api/people/customer_app_handlers.h"
#include "api/socket_command_helpers.h"
#include "app/litigation/draft/select_suit_evidence.h"
#include "app/litigation/filing/documents_served_on_defendant.h"
#include "app/people/customer_sign_in.h"
#include "app/people/customer_loans.h"
#include "app/people/password_check.h"
#include "app/record/lookup_hash.h"
#include "base/beijing.h"
#include "base/content_type.h"
#include "base/identity_document.h"
#include "base/refusal.h"
#include "base/text.h"
#include "store/evidence/matter.h"

void customer_app_context_init(struct customer_app_context *s, const struct bank *bank)
{
    s->bank = bank;
}

/* --- signing in ------------------------------------------------------------------------------- */

static enum gz_err sign_in_with_id_and_password(struct customer_app_context *s,
                                                const json_t *request, struct time now,
                                                struct account *who, struct buf *why)
{
    const struct bytes number = command_request_string_field(request, "id_number");
    uint8_t            person[PERSON_HASH_SIZE];
    char               name[2 * PERSON_HASH_SIZE + 1];
    int64_t            wait_s = 0;
    lookup_hash_person(s->bank, number, person);
    text_to_hex(BYTES_OF(person), name);
    DB_SESSION(db, s->bank->pool);
    enum gz_err e = verify_login_and_password(
        db, bytes_str(name), command_request_string_field(request, "password"), now, who, &wait_s);
    if (e == GZ_OK && !account_role_allows(who, ACT_PHONE_READ)) e = GZ_DENIED;
    if (e == GZ_DENIED)
        (void)buf_add_str(why, "身份证号码或密码不对。请再核对一遍；忘记密码，请到支行重设。");
    if (e == GZ_BUSY && wait_s > 0)
        (void)buf_addf(why, "密码连续输错了几次，请 %lld 秒后再试。也可以从手机银行进入。",
                       (long long)wait_s);
    TRY(e);
    struct customer_sign_in_data visit = {.identity_verified_s = now.s};
    memcpy(visit.person_hash, person, sizeof person);
    DB_BEGIN(db);
    TRY(customer_last_sign_in_put(db, &visit));
    return db_commit(db);
}

static enum gz_err sign_in_customer(void *ctx, const json_t *request, struct time now,
                                    struct account *who, struct buf *why)
{
    struct customer_app_context *s = ctx;
    const struct bytes           number = command_request_string_field(request, "id_number");
    if (json_object_get(request, "ticket") != NULL)
        return customer_sign_in(s->bank, command_request_string_field(request, "ticket"), now, who,
                                why);
    if (number.n != ID_NUMBER_SIZE &&
        identity_document_of(number, date_in_beijing(now)) == DOCUMENTS)
        return refuse(why, GZ_MALFORMED, "身份证号码应当有 18 位，最后一位可能是 X。");
    return sign_in_with_id_and_password(s, request, now, who, why);
}

static enum gz_err load_customer_account(void *ctx, int64_t id, struct page_call *call)
{
    struct customer_app_context *s = ctx;
    struct account              *who = &call->who;
    DB_SESSION(db, s->bank->pool);
    const enum gz_err e = account_get_by_id(db, id, who);
    return e == GZ_OK && (who->is_disabled || !account_role_allows(who, ACT_PHONE_READ))
               ? GZ_MISSING
               : e;
}

struct page_authenticator customer_app_authenticator(struct customer_app_context *s)
{
    return (struct page_authenticator){
        .ctx = s, .sign_in = sign_in_customer, .load_account = load_customer_account};
}

enum gz_err customer_identity_hash_of_account(const struct account *who,
                                              uint8_t               out[PERSON_HASH_SIZE])
{
    return text_from_hex(bytes_str(who->name), out, PERSON_HASH_SIZE);
}

/* Loads the suit served on this person in the loan `matter_id`. GZ_MISSING: the person is not a
 * party to the loan, or no suit was served. */
static enum gz_err load_served_suit(const struct customer_app_request *s,
                                    const uint8_t person[PERSON_HASH_SIZE], int64_t matter_id,
                                    struct time now, struct customer_loan_with_suit *out)
{
    DEFER(loan_facts_fini) struct loan_facts facts = {0};
    struct matter                            m;
    const char                              *why;
    TRY(customer_check_loan_access(s->db, person, matter_id));
    TRY(matter_get_id(s->db, matter_id, &m));
    TRY(loan_facts_read(s->bank, s->db, false, bytes_str(m.handle), &facts, &why));
    TRY(customer_loan_with_suit_load(s, now, &facts, person, out));
    if (out->is_status_unreadable) return GZ_CORRUPT;
    return out->served.suit == NULL ? GZ_MISSING : GZ_OK;
}

/* Finds the customer's suit by its reference. Another person's suit, an unserved suit and a missing
 * suit all get the same refusal. */
static enum gz_err find_customer_suit_by_reference(const struct customer_app_request *s,
                                                   struct page_call *call, struct bytes reference,
                                                   struct customer_loan_with_suit *out)
{
    uint8_t                      person[PERSON_HASH_SIZE];
    DEFER(suit_fini) struct suit suit = {0};
    TRY(customer_identity_hash_of_account(&call->who, person));
    enum gz_err e = suit_get(s->db, reference, &suit);
    if (e == GZ_OK) e = load_served_suit(s, person, suit.matter_id, call->now, out);
    if (e == GZ_OK && strcmp(out->served.reference, suit.reference) != 0) e = GZ_MISSING;
    if (e == GZ_MISSING) (void)buf_add_str(&call->why, "没有找到这个案件。请回到首页再看一次。");
    return e;
}

static enum gz_err get_phone_home_page(void *ctx, struct page_call *call, json_t **answer)
{
    struct customer_app_context *s = ctx;
    DB_SESSION(db, s->bank->pool);
    return customer_app_get_home_page(
        &(struct customer_app_request){s->bank, db, settings_shelf_now(s->shelf)}, call, answer);
}

enum defendant_suit_resource_kind {
    RESOURCE_SUIT,
    RESOURCE_CLAIM_STEPS,
    RESOURCE_ORIGINAL,
    RESOURCE_CERTIFICATE,
    RESOURCE_COMPLAINT,
    RESOURCE_DECISION
};

static enum gz_err send_served_document(const struct customer_app_request     *v,
                                        const struct suit_served_on_defendant *suit,
                                        enum defendant_suit_resource_kind      resource,
                                        struct page_call                      *call)
{
    struct buf       *body = &call->reply->body;
    const enum gz_err e = resource == RESOURCE_COMPLAINT
                              ? served_complaint_read_pdf(v->bank, v->db, suit, body)
                              : served_decision_read_pdf(v->bank, v->db, suit,
                                                         http_query(call->request, "paper"), body);
    if (e == GZ_MISSING) TRY(buf_add_str(&call->why, "这里还没有这份文书，请向法院索取。"));
    TRY(e);
    const char *type = content_type_of(buf_bytes(body));
    call->reply->content_type = type[0] == 0 ? "application/octet-stream" : type;
    call->reply->status = 200;
    return GZ_OK;
}

static enum gz_err get_suit_resource(const struct customer_app_context *s, struct page_call *call,
                                     enum defendant_suit_resource_kind resource, json_t **answer)
{
    DB_SESSION(db, s->bank->pool);
    const struct customer_app_request v = {s->bank, db, settings_shelf_now(s->shelf)};
    DEFER(customer_loan_with_suit_fini) struct customer_loan_with_suit p = {0};
    uint64_t                                                           n = 0;
    TRY(find_customer_suit_by_reference(&v, call, call->path_values[0], &p));
    if (resource == RESOURCE_SUIT) return customer_app_suit_json(&v, &p, answer);
    if (resource == RESOURCE_COMPLAINT || resource == RESOURCE_DECISION)
        return send_served_document(&v, &p.served, resource, call);
    if (resource == RESOURCE_CLAIM_STEPS) return customer_app_claim_calculation_json(&p, answer);
    if (text_to_u64(call->path_values[1], EVIDENCE_LINKS_MAX, &n) != GZ_OK) return GZ_MISSING;
    return customer_app_send_evidence_item(&v, &p, (size_t)n, resource == RESOURCE_CERTIFICATE,
                                           call);
}

static enum gz_err get_customer_suit(void *ctx, struct page_call *call, json_t **answer)
{
    return get_suit_resource(ctx, call, RESOURCE_SUIT, answer);
}

static enum gz_err get_claim_calculation_steps(void *ctx, struct page_call *call, json_t **answer)
{
    return get_suit_resource(ctx, call, RESOURCE_CLAIM_STEPS, answer);
}

static enum gz_err get_evidence_original(void *ctx, struct page_call *call, json_t **answer)
{
    return get_suit_resource(ctx, call, RESOURCE_ORIGINAL, answer);
}

static enum gz_err get_evidence_certificate(void *ctx, struct page_call *call, json_t **answer)
{
    return get_suit_resource(ctx, call, RESOURCE_CERTIFICATE, answer);
}

static enum gz_err get_complaint_document(void *ctx, struct page_call *call, json_t **answer)
{
    return get_suit_resource(ctx, call, RESOURCE_COMPLAINT, answer);
}

static enum gz_err get_court_decision_document(void *ctx, struct page_call *call, json_t **answer)
{
    return get_suit_resource(ctx, call, RESOURCE_DECISION, answer);
}

const struct page_route phone_routes[] = {
    {"GET /phone/api/home", get_phone_home_page},
    {"GET /phone/api/loans/{id}", customer_app_get_loan},
    {"GET /phone/api/loans/{id}/records", customer_app_get_loan_records},
    {"GET /phone/api/loans/{id}/records/{record}/certificate", customer_app_get_record_certificate},
    {"GET /phone/api/loans/{id}/records/{record}/files/{number}", customer_app_get_record_file},
    {"GET /phone/api/loans/{id}/kept", customer_app_list_uploaded_evidence},
    {"POST /phone/api/loans/{id}/kept", customer_app_upload_evidence},
    {"GET /phone/api/suits/{reference}", get_customer_suit},
    {"GET /phone/api/suits/{reference}/steps", get_claim_calculation_steps},
    {"GET /phone/api/suits/{reference}/evidence/{number}/original", get_evidence_original},
    {"GET /phone/api/suits/{reference}/evidence/{number}/certificate", get_evidence_certificate},
    {"GET /phone/api/suits/{reference}/complaint", get_complaint_document},
    {"GET /phone/api/suits/{reference}/decision", get_court_decision_document},
    {"GET /phone/api/settlements/{id}", customer_app_get_settlement},
    {"POST /phone/api/settlements/{id}/events", customer_app_post_settlement_action},
};
const size_t phone_routes_n = COUNT_OF(phone_routes);
