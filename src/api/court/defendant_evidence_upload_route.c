/* Handles POST /v1/kept, by which the plaintiff bank forwards to the court the encrypted evidence
 * that a defendant saved in the bank's app. */
#include "api/court/filing_api_handlers.h"
#include "api/media_type.h"
#include "app/court/party/evidence_deposited_before_suit.h"
#include "host/host.h"
#include "host/json_ref.h"

enum gz_err court_post_defendant_evidence(void *, const struct http_request *r,
                                          struct http_reply *reply)
{
    DEFER(filing_api_call_close_db) struct filing_api_call *c = NULL;
    DEFER(buf_fini) struct buf                              why = {0};
    TRY(filing_api_call_verify_body(r, reply, &c));
    if (c == NULL) return GZ_OK;
    if (!media_type_is(http_header(r, "Content-Type"), "application/json"))
        return filing_api_refuse(r, COURT_MEDIA_TYPE, "application/json", reply);
    DEFER(json_unref) json_t *body =
        json_loadb((const char *)c->body.p, c->body.n, JSON_REJECT_DUPLICATES, NULL);
    const struct court_staff_context desk = {c->api_state->options.court, c->db,
                                             .now = clock_now()};
    const enum gz_err                e = deposited_exhibit_receive(&desk, &c->filer, body, &why);
    TRY(buf_add_byte(&why, 0));
    if (e == GZ_MALFORMED) return filing_api_refuse(r, COURT_PARAMETER, (const char *)why.p, reply);
    if (e != GZ_OK) return filing_api_refuse_for_error(r, e, reply);
    reply->status = 200;
    reply->content_type = "application/json";
    return buf_add_str(&reply->body, "{}");
}
