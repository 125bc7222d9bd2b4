/* Handles POST /v1/records, by which a plaintiff sends the court the evidence records of a loan
 * that it has sued on. */
#include "api/court/filing_api_handlers.h"
#include "api/media_type.h"
#include "app/court/comparison/repayment_review_update.h"
#include "app/court/records/receive_loan_records_zip.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "host/json_text.h"

static enum gz_err reply_whether_loan_records_are_complete(
    const struct loan_records_zip_import_result *a, struct http_reply *reply)
{
    DEFER(json_unref) json_t *matters = json_array();
    for (const struct loan_record_group *m = a->matters.all; m < a->matters.all + a->matters.n; m++)
        TRY(json_append(
            matters, JSON_OBJECT_OF(PUT("matter", m->handle), PUT("seq", m->delivered_until_seq))));
    DEFER(json_unref) json_t *answer =
        JSON_OBJECT_OF(PUT("result", completeness_verdict_name(a->completeness.verdict)),
                       PUT_IF_ANY("as_of", json_of_date_unless_unset(a->completeness.as_of)),
                       PUT("matters", json_incref(matters)));
    if (answer == NULL) return GZ_MEMORY;
    reply->status = 200;
    reply->content_type = "application/json";
    return json_add_text(answer, &reply->body);
}

static enum gz_err refuse_records_upload(const struct http_request *r, enum gz_err e,
                                         struct buf *why, struct http_reply *reply)
{
    static const struct {
        enum gz_err           error;
        enum filing_api_error problem;
    } rows[] = {{GZ_MALFORMED, COURT_PARAMETER},
                {GZ_MISSING, COURT_NOT_FOUND},
                {GZ_CONFLICT, COURT_CLOSED},
                {GZ_BUSY, COURT_UNAVAILABLE}};
    for (size_t i = 0; i < COUNT_OF(rows) && why->n > 0; i++) {
        if (rows[i].error != e) continue;
        TRY(buf_add_byte(why, 0));
        return filing_api_refuse(r, rows[i].problem, (const char *)why->p, reply);
    }
    return filing_api_refuse_for_error(r, e, reply);
}

enum gz_err court_post_loan_records(void *, const struct http_request *r, struct http_reply *reply)
{
    DEFER(filing_api_call_close_db) struct filing_api_call *c = NULL;
    DEFER(buf_fini) struct buf                              why = {0};
    struct loan_records_zip_import_result                   answer;
    struct hash                                             zip;
    TRY(filing_api_call_verify_body(r, reply, &c));
    if (c == NULL) return GZ_OK;
    if (!media_type_is(http_header(r, "Content-Type"), "application/json"))
        return filing_api_refuse(r, COURT_MEDIA_TYPE, "application/json", reply);
    DEFER(json_unref) json_t *body =
        json_loadb((const char *)c->body.p, c->body.n, JSON_REJECT_DUPLICATES, NULL);
    const struct bytes about = json_member_bytes(body, "about");
    if (about.n == 0 || text_from_hex(json_member_bytes(body, "sm3"), zip.b, HASH_SIZE) != GZ_OK)
        return filing_api_refuse(r, COURT_PARAMETER,
                                 "正文须是 JSON 对象：about 为起诉的编号，sm3 为已上传 ZIP 的 SM3",
                                 reply);
    const struct court_staff_context desk = {c->api_state->options.court, c->db, .now = clock_now(),
                                             .filer = &c->filer};
    enum gz_err e = loan_records_zip_verify_and_store(&desk, about, &zip, &answer, &why);
    if (e == GZ_OK) e = repayment_review_update_suit(desk.court, desk.db, answer.suit_id);
    return e == GZ_OK ? reply_whether_loan_records_are_complete(&answer, reply)
                      : refuse_records_upload(r, e, &why, reply);
}
