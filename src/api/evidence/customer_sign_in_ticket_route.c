/* Handles POST /v1/tickets, by which the server of the bank's app gets a ticket that signs a
 * customer in to the phone pages. */
#include "api/evidence/evidence_site.h"
#include "api/media_type.h"
#include "api/problem.h"
#include "app/people/customer_sign_in.h"
#include "app/record/lookup_hash.h"
#include "base/text.h"
#include "host/host.h"
#include "host/json_member.h"
#include "host/json_ref.h"

static enum gz_err refuse_sign_in_ticket_request(const struct http_request *r,
                                                 enum problem_kind kind, const char *detail,
                                                 struct http_reply *reply)
{
    return problem_reply(&(struct problem){kind, .detail = detail, .request_id = r->id}, reply);
}

enum gz_err evidence_post_ticket(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    const struct evidence_site *s = ctx;
    const struct time           now = clock_now();
    char                        ticket[TICKET_TEXT_SIZE], customer[2 * PERSON_HASH_SIZE + 1];
    uint8_t                     person[PERSON_HASH_SIZE];
    if (r->caller == NULL)
        return refuse_sign_in_ticket_request(r, PROBLEM_RIGHT, "登录票据只能通过签名接口申请",
                                             reply);
    if (!evidence_is_sealed(r) &&
        !media_type_is(http_header(r, "Content-Type"), "application/json"))
        return refuse_sign_in_ticket_request(r, PROBLEM_MEDIA_TYPE, "须为 application/json", reply);
    DEFER(json_unref) json_t *body =
        json_loadb((const char *)r->body.p, r->body.n, JSON_REJECT_DUPLICATES, NULL);
    if (body == NULL) return refuse_sign_in_ticket_request(r, PROBLEM_JSON, NULL, reply);
    const char *fault = sign_in_ticket_validate_request(body, now);
    if (fault != NULL) return refuse_sign_in_ticket_request(r, PROBLEM_PARAMETER, fault, reply);
    TRY(customer_sign_in_ticket_issue(s->o.bank, body, now, ticket));
    lookup_hash_person(s->o.bank, json_member_bytes(body, "number"), person);
    text_to_hex(BYTES_OF(person), customer);
    reply->status = 200;
    reply->content_type = "application/json";
    return sign_in_ticket_write_response(ticket, customer, &reply->body);
}
