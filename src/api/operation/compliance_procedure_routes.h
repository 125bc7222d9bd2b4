/* The endpoints of four compliance procedures: customer complaints, compensation, incidents and the
 * service's shutdown ("exit"). Staff pages, the mobile app and commands share the handlers. The URL
 * path selects the procedure. */
#pragma once
#include "api/page_site.h"
#include "app/bank.h"

enum { PROCEDURE_REQUEST_MAX = 64 * 1024 };

struct procedure_route_context {
    const struct bank *bank;
    struct page_house  branch_name_lookup;
    struct buf         incident_call_list; /* One line for each person to call in an incident. */
    void              *ctx;
    void (*on_recorded)(void *ctx);
    struct deadline_cache *days;
};
/* The handlers of these routes take a struct procedure_route_context * as ctx. */
extern const struct page_route procedure_page_routes[], procedure_phone_routes[];
extern const size_t            procedure_page_routes_n, procedure_phone_routes_n;

enum gz_err procedure_handle_socket_command(struct procedure_route_context *route_context,
                                            const struct http_request *r, struct http_reply *reply);
