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
/* Tells the audit log which route the request is for. Call this before any check that may refuse
 * the request ahead of normal routing, so that the refusal is still logged. */
void        audit_request_arrived(enum route_listener listener, const struct http_request *r);
/* Returns the Chinese name under which the audit log lists the current request's action, or NULL if
 * there is none. */
const char *audit_request_action_label(void);
