/* The bank's local socket (mode 0600): what its own commands ask of the running process. JSON.
 *
 *   GET  /control/status
 *   GET  /control/progress → {"steps"}: grows while some long work gets on; waits for nothing
 *   POST /control/batches       {"path"} → {"files":[{"name","outcome","rows",…,"defects":[…]}],
 *        "passed_over":[{"name","code","hint"}]};
 *        with "results", a folder: a file of the result of each is written there
 *   GET  /control/records?after=N → {"records":[{"id","kind","index"}],"next"}: published ones, a
 * page POST /control/certificates  {"id","all"|"disclose"} → {"certificate","files":[{"n","name"}]}
 *   GET  /control/originals/<id>/<n> → the file
 *   GET  /control/receipts/<id> → the receipt
 *   GET  /control/policy → the genesis' policy
 *   GET  /control/directory → the names and the address that certificates print
 *   POST /control/reconcile {"extent":"full"|"sample","record"} → the result with "found":[…]
 *   POST /control/import: api/import_route.h; besides "court" (read_court, once it is
 *        done) and "filings", as in the status
 *   POST /control/vouchers: api/evidence/voucher_route.h
 *   POST /control/destroy: api/evidence/destroy_route.h
 *   POST /control/find {"by","value","source","kind","from_ms","to_ms","after"} →
 *        {"records":[{"id","kind","matter","seq","state","index",…}],"next"} */
#pragma once
#include "api/evidence/destroy_route.h"
#include "app/bank.h"
#include "app/evidence/reconcile.h"
#include "app/evidence/take_inbox.h"
#include "host/http_server.h"

enum {
    CONTROL_PAGE = 1000,
    CONTROL_DEFECTS_MAX = 10000 /* reported of one call, the rest counted */
};

struct control_site;
struct control_options {
    const struct bank  *bank;
    struct destroy_site destroying;
    const char         *recognition; /* the folder of its models; "": the usual one */
    bool                lacks_customer_port;
    void               *ctx;
    void (*recorded)(void *ctx);             /* there may be new records to publish */
    void (*imported)(void *ctx);             /* what had stopped the sending was taken over */
    const char *(*publish_state)(void *ctx); /* "stopped": nothing is sent */
    const char *(*stamp_state)(void *ctx);   /* of the authority for time; NULL: there is none */
    /* Is it because the store was set back, so that an import helps? */
    bool (*wants_import)(void *ctx);
    /* Has the court's whole list read now, and what the store had lost taken over. "read";
     * "silent": the court does not answer, and it is done later; "none": nothing is filed on line.
     */
    const char *(*read_court)(void *ctx);
    void (*reconciled)(void *ctx, const struct reconcile_result *r); /* by a call here */
    void (*reconciliations)(void *ctx, struct reconcile_memory *out);
    /* Of the watched folder, since the start. False: none is watched. */
    bool (*inbox_counts)(void *ctx, struct inbox_counts *out);
};
enum gz_err control_site_new(const struct control_options *o, struct control_site **out);
void        control_site_free(struct control_site **s); /* for DEFER */
/* As POST /control/import, for whoever has asked otherwise who wants it. */
enum gz_err control_import(struct control_site *s, struct bytes body, struct http_reply *reply);
/* Handler for http_route "/control/" of both methods, ctx = struct control_site *. */
enum gz_err control_handle(void *ctx, const struct http_request *r, struct http_reply *reply);
