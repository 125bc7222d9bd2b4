/* Handles POST /v1/tickets, by which the court's identity service gets a sign-in ticket for a
 * person (docs/api/party.md). */
#include "api/court/filing_api_handlers.h"
#include "api/media_type.h"
#include "app/court/party/defendant_sign_in.h"
#include "host/host.h"
#include "host/json_ref.h"

enum gz_err court_post_sign_in_ticket(void *, const struct http_request *r,
                                      struct http_reply *reply)
{
    DEFER(filing_api_call_close_db) struct filing_api_call *c = NULL;
    DEFER(buf_fini) struct buf                              why = {0};
    char                                                    ticket[TICKET_TEXT_SIZE];
    TRY(filing_api_call_verify_body(r, reply, &c));
    if (c == NULL) return GZ_OK;
    if (!media_type_is(http_header(r, "Content-Type"), "application/json"))
        return filing_api_refuse(r, COURT_MEDIA_TYPE, "application/json", reply);
    DEFER(json_unref) json_t *body =
        json_loadb((const char *)c->body.p, c->body.n, JSON_REJECT_DUPLICATES, NULL);
    const struct court_staff_context desk = {c->api_state->options.court, c->db,
                                             .now = clock_now()};
    const enum gz_err                e = party_sign_in_ticket_issue(&desk, body, ticket, &why);
    TRY(buf_add_byte(&why, 0));
    if (e == GZ_MALFORMED) return filing_api_refuse(r, COURT_PARAMETER, (const char *)why.p, reply);
    if (e != GZ_OK) return filing_api_refuse_for_error(r, e, reply);
    reply->status = 200;
    reply->content_type = "application/json";
    return sign_in_ticket_write_response(ticket, NULL, &reply->body);
}
