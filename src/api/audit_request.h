/* Turns each request that matches a row of the route table into lines of the audit log, whichever
 * listener it came to (docs/dev/audit-log.md). */
#pragma once
#include "api/route.h"
#include "app/audit/audit_queue.h"

/* Call it before the listeners open. The pool and the queue must outlive them. */
void audit_requests_start(struct db_pool *pool, struct audit_queue *queue);
/* For route_find. body may be NULL. */
void audit_request_routed(enum route_door door, const struct http_request *r, const json_t *body,
                          const struct routed *found);
/* For a router that may refuse a request before it looks for the route. */
void audit_request_arrived(enum route_door door, const struct http_request *r);
