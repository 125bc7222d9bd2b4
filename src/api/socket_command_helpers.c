#include "api/socket_command_helpers.h"

#include <string.h>

#include "api/command_socket_auth.h"
#include "app/error_advice_texts.h"
#include "app/audit_note.h"
#include "app/outage.h"
#include "base/heap_cleanup.h"
#include "base/refusal.h"
#include "host/error_text.h"
#include "host/host.h"
#include "host/json_ref.h"

struct bytes command_request_string_field(const json_t *request, const char *name)
{
    const char *text = json_string_value(json_object_get(request, name));
    return text == NULL ? (struct bytes){NULL, 0} : bytes_str(text);
}

struct credentials command_read_credentials(const json_t *request)
{
    return (struct credentials){.user = command_request_string_field(request, "user"),
                                .password = command_request_string_field(request, "password"),
                                .code = command_request_string_field(request, "code"),
                                .invitation = command_request_string_field(request, "invitation"),
                                .new_password =
                                    command_request_string_field(request, "new_password")};
}

enum gz_err command_authenticate_user(struct db *db, const json_t *request, struct time now,
                                      struct account *who, struct buf *why)
{
    const struct credentials given = command_read_credentials(request);
    if (command_auth_signed_in_account() == NULL) return staff_sign_in(db, &given, now, who, why);
    *who = *command_auth_signed_in_account();
    return GZ_OK;
}

enum gz_err command_authorise_user(struct db *db, const struct route *route, const json_t *request,
                                   struct account *who, struct buf *why)
{
    *who = (struct account){.role = ROLE_NOBODY};
    if (route->asks != ASKS_NOTHING || command_auth_signed_in_account() != NULL)
        TRY(command_authenticate_user(db, request, clock_now(), who, why));
    audit_note_set_account(who);
    if (route_admits(route, who->role)) {
        audit_note_mark_access_granted();
        return GZ_OK;
    }
    return refuse(why, GZ_DENIED, permission_refusal(route->act));
}

static enum gz_err write_json_to_reply_body(const json_t *answer, struct http_reply *reply)
{
    DEFER(free_secret_text) char *text = json_dumps(answer, JSON_COMPACT);
    return text == NULL ? GZ_MEMORY : buf_add_str(&reply->body, text);
}

static enum gz_err write_problem_reply(enum gz_err e, const struct buf *why,
                                       struct http_reply *reply)
{
    const char               *detail = why->n == 0 ? error_text(e) : (const char *)why->p;
    DEFER(json_unref) json_t *problem =
        json_pack("{s:i, s:s, s:s, s:s%}", "status", err_status(e), "code", err_name(e), "title",
                  err_sentence(e), "detail", detail, why->n == 0 ? strlen(detail) : why->n);
    reply->status = err_status(e);
    reply->content_type = "application/problem+json";
    return write_json_to_reply_body(problem, reply);
}

enum gz_err command_write_reply(enum gz_err e, const json_t *answer, const struct buf *why,
                                struct http_reply *reply)
{
    if (e != GZ_OK) {
        DEFER(buf_fini) struct buf reworded = {0};
        const char                *outage =
            e == GZ_BUSY && (why->n == 0 || outage_is_on()) ? outage_sentence() : NULL;
        TRY(advice_reword_for_command_line(outage != NULL ? bytes_str(outage) : buf_bytes(why),
                                           &reworded));
        return write_problem_reply(e, &reworded, reply);
    }
    reply->status = 200;
    reply->content_type = "application/json";
    return write_json_to_reply_body(answer, reply);
}
