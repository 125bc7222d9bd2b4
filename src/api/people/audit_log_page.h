/* The auditor's endpoints at bank and court: the audit log's state, search, export and integrity
 * check. */
#pragma once
#include "api/page_site.h"
#include "app/audit/audit_log_write_queue.h"
#include "app/audit/audit_integrity_monitor.h"

struct court;
struct deadline_cache;
struct suit_list_cache;
struct audit_log_page_context {
    struct audit_queue             *queue;
    struct audit_integrity_monitor *watch;
    /* The court platform's shared state; NULL on the bank's server. */
    const struct court             *court;
    /* The cached list of suits. NULL at a court, and at a bank without a web UI. */
    struct suit_list_cache         *board;
    /* The cache of deadlines. NULL at a court, and at a bank without a web UI. */
    struct deadline_cache          *days;
};
extern const struct page_route audit_page_routes[];
extern const size_t            audit_page_routes_n;

/* Handles POST /control/log, by which the command `guzheng log` searches, checks and exports the
 * audit log. */
enum gz_err audit_handle_control_request(struct audit_log_page_context *page,
                                         enum route_listener listener, const struct http_request *r,
                                         struct http_reply *reply);
