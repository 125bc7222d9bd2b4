/* The commands about suits on the bank's local socket. Each request identifies its user; access to
 * the socket alone grants nothing. The user reaches the same loans as on the pages.
 *
 * POST /control/cases {"act", "user", "password", …}, where "act" is one of:
 * - list → {"suits":[{"reference","state","label","contract_no","borrower","total",…}],
 * "loans":[{"contract_no","borrower","total","findings"}], "found"}. "loans" are the overdue loans
 * without a suit, and "found" is as in status.
 * - show {"reference"} → {…, "suit", "findings"}. "papers": true adds "papers":[{"name","pdf"}] in
 * Base64. With a list "references" instead, the response is {"suits":[…]}.
 * - draft {"contract_no" | "all": true, "answers", "decisions", "reply"} → {"drafts":[…]}
 * - approve {"reference","version","confirm"} → as show
 * - return, drop {"reference","version","reason"} → as show
 * - check {"reference"} → the court's validation result with all errors. Nothing is filed.
 * - file {"reference","batch"} → as status
 * - status {"reference"} → {"suits":[{"reference","filings":[…]}]} (filing_status_json.h). Without
 * a reference it lists all suits and adds "found", the filings that only the court knows. "papers":
 * true adds the documents that the courts have issued, as in show.
 * - withdraw, amend {"reference", "request": PDF in Base64} → as status
 * - seal {"reference","again"}, or with "paper" and its stamped scan as "request" → SealedSuit of
 * data/api/pages/bank/seals.json. "papers": true adds each document's "pdf".
 * - done {"reference" of the filing, "task", "reason"} → as status
 * - take {"reference","contract_no"} → as status. Assigns a filing that only the court knows to
 * this loan. */
#pragma once
#include <pthread.h>

#include "app/litigation/litigation_context_pool.h"
#include "app/litigation/motion/motion_workflow_actions.h"
#include "host/http_server.h"

struct case_site {
    /* NULL if litigation is not configured on this server; every command is then refused. */
    struct litigation_pool       *pool;
    pthread_mutex_t               lock; /* Ensures that only one suit command runs at a time. */
    /* The court platform to file with. If NULL, suits are only drafted here and are filed on
     * paper. */
    const struct court           *court;
    struct motion_robot_callbacks robots;
    void                         *ctx;
    void (*filed)(void *ctx); /* Called when a new filing is waiting to be sent to the court. */
    /* Makes the background job fetch this bank's list of filings from the court, and waits for it
     * to finish. */
    void (*list_court)(void *ctx);
    /* Returns whether the bank's database was restored from an older backup and lacks newer data.
     * The callback `import` then fetches that data; it returns GZ_CONFLICT if nothing is
     * missing. */
    bool (*wants_import)(void *ctx);
    enum gz_err (*import)(void *ctx, const json_t *order, json_t **answer);
};
/* Handles the suit commands sent to /control/cases. `ctx` is a struct case_site *. An error
 * response tells the user what to do. */
enum gz_err suit_commands_handle_request(void *ctx, const struct http_request *r,
                                         struct http_reply *reply);
