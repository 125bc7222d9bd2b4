/* Drills at the bank's local socket. GET /control/drills: {"drills":[…]} of
 * app/operation/drill_register.h. POST /control/drills with {"report": the text of a drill's
 * report.json} records it, and answers the same. */
#pragma once
#include "app/operation/drill_register.h"
#include "host/http_server.h"

struct drill_site {
    const struct bank *bank;
    void              *ctx;
    void (*recorded)(void *ctx); /* there is a new record to publish */
};
enum gz_err drill_handle(const struct drill_site *site, const struct http_request *r,
                         struct http_reply *reply);
