/* Writes audit log lines for each request that matches the route table, on any listener
 * (docs/dev/audit-log.md). */
#pragma once
#include "api/route.h"
#include "app/audit/audit_log_write_queue.h"

/* Starts writing requests to the audit log. Call it before the HTTP listeners open. The pool and
 * the queue must outlive the listeners. */
void        audit_request_start_logging(struct db_pool *pool, struct audit_queue *queue);
/* Notes the matched route for the current request's audit line. route_find calls this. `body` may
 * be NULL. */
void        audit_request_set_route(enum route_listener listener, const struct http_request *r,
                                    const json_t *body, const struct routed *matched_route);
/* Looks up the request's route only so that the audit log knows it. Call this in a router that may
 * refuse a request before routing it. */
void        audit_request_arrived(enum route_listener listener, const struct http_request *r);
/* Returns the Chinese name under which the audit log lists the current request's action, or NULL if
 * there is none. */
const char *audit_request_action_label(void);
