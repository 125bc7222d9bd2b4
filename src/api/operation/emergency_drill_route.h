/* Lists and records emergency drills through the bank's local socket. GET /control/drills returns
 * {"drills":[…]} (app/operation/emergency_drills.h). POST /control/drills with {"report": the text
 * of a drill's report.json} records the drill and returns the same list. */
#pragma once
#include "app/operation/emergency_drills.h"
#include "host/http_server.h"

struct emergency_drill_route_context {
    const struct bank *bank;
    void              *ctx;
    /* Called after a drill's report is stored, to start putting it on the chain. */
    void (*on_recorded)(void *ctx);
};
enum gz_err emergency_drill_handle_request(
    const struct emergency_drill_route_context *route_context, const struct http_request *r,
    struct http_reply *reply);
