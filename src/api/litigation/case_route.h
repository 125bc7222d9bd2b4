/* Suits over the bank's local socket. Whoever asks says who he is each time: the socket alone shows
 * and approves nothing.
 *
 *   POST /control/cases {"act", "user", "password", …}
 *     list     → {"suits":[{"reference","state","label","contract_no","borrower","total",…}],
 *                 "loans":[{"contract_no","borrower","total","findings"}]}: overdue, without a
 * suit; "found" as in status show     {"reference"} → {…, "suit", "findings"}; with "papers": true
 * also "papers":[{"name","pdf"}], in Base64 draft    {"contract_no" | "all": true, "answers",
 * "decisions"} → {"drafts":[…]} approve  {"reference","version","confirm"}; return, drop
 * {"reference","version","reason"} → as show check    {"reference"} → the court's result for it,
 * with all defects; nothing is filed file     {"reference","batch"} → as status status
 * {"reference"}, or nothing → {"suits":[{"reference","filings":[…]}]}, filing_json.h; of all also
 * "found":[{"reference","task","words","found_ms","status"}]: filings that only the court knows
 *              with "papers": true also what the courts have issued, as show
 *     withdraw, amend {"reference","request": PDF in Base64} → as status
 *     seal     {"reference","again"}, or with "paper" and its stamped scan as "request" →
 * SealedSuit of data/api/pages/bank/seals.json; with "papers": true each has its "pdf" done
 * {"reference": of the filing, "task", "reason"} → as status take     {"reference","contract_no"}:
 * a filing that only the court knows belongs to this loan → as status
 *
 * With "references", a list, in place of "reference", show answers {"suits":[…]}. */
#pragma once
#include <pthread.h>

#include "app/litigation/litigation_pool.h"
#include "app/litigation/motion/motion_work.h"
#include "host/http_server.h"

struct case_site {
    struct litigation_pool *pool;  /* NULL: suits are not set up here, which each call says */
    pthread_mutex_t         turn;  /* of commands, which take effect one after the other */
    const struct court     *court; /* NULL: suits are drafted, and filed on paper */
    struct motion_robots    robots;
    void                   *ctx;
    void (*filed)(void *ctx);      /* there is something for the court */
    void (*list_court)(void *ctx); /* what it has of the bank is looked through, and waited for */
    /* Was the store set back, so that somebody has to decide about an import? And that import:
     * order and answer as of POST /control/import. GZ_CONFLICT: it is not wanted. */
    bool (*wants_import)(void *ctx);
    enum gz_err (*import)(void *ctx, const json_t *order, json_t **answer);
};
/* Handler for http_route "/control/cases", ctx = struct case_site *. A refusal says in its detail
 * what to do. */
enum gz_err case_handle(void *ctx, const struct http_request *r, struct http_reply *reply);
