#include "api/operation/emergency_drill_route.h"

#include "api/socket_command_helpers.h"
#include "base/refusal.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

static enum gz_err record_drill_report(const struct emergency_drill_route_context *site,
                                       struct db *db, struct bytes body, struct buf *why)
{
    DEFER(json_unref) json_t *request = json_parse(body);
    if (!witness_clock_is_trusted(site->bank->clock))
        return refuse(why, GZ_BUSY, "本机时钟尚不可信，暂不登记：见 guzheng status");
    TRY(drill_store_report_as_evidence(
        site->bank, db, command_request_string_field(request, "report"), clock_now(), why));
    site->on_recorded(site->ctx);
    return GZ_OK;
}

enum gz_err emergency_drill_handle_request(
    const struct emergency_drill_route_context *route_context, const struct http_request *r,
    struct http_reply *reply)
{
    DEFER(buf_fini) struct buf why = {0};
    json_t                    *drills = NULL;
    struct routed              found;
    enum gz_err                e = GZ_OK;
    TRY(route_enter(AT_BANK_SOCKET, r, ROLE_NOBODY, &found));
    DB_SESSION(db, route_context->bank->pool);
    if (route_is(found.route, "POST /control/drills"))
        e = record_drill_report(route_context, db, r->body, &why);
    if (e == GZ_OK) e = drills_last_passed_json(db, &drills);
    DEFER(json_unref) json_t *answer = json_pack("{so?}", "drills", drills);
    return command_write_reply(e, answer, &why, reply);
}
