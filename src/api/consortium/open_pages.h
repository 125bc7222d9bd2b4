/* What the public pages ask, without signing in: nothing personal, and nothing that a member of the
 * chain would not tell anybody. data/api/pages/open/ describes the answers.
 *
 *   GET /open/api/house                  who provides the pages, and the members' names
 *   GET /open/api/policy                 the trust policy, or its history, for guzheng verify too
 *   GET /open/api/chain                  how the chain is, as this process knows it
 *   GET /open/api/entries?fingerprint=F  where it stands in the log */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "host/http_server.h"
#include "host/worker.h"
#include "log/fingerprint_index.h"

struct open_pages {
    const struct bank        *bank; /* of a court: its records */
    struct bytes              house;
    const json_t             *directory; /* a court sets its own; a bank reads the court's */
    struct fingerprint_index *fingerprints;
    struct worker            *worker; /* extends the index */
};
/* folder: where the index of fingerprints is kept. bank and house outlive this. */
enum gz_err open_pages_open(struct open_pages *p, const struct bank *bank, struct bytes house,
                            const char *folder);
void        open_pages_close(struct open_pages *p);
/* Handler for http_route "/open/api/", ctx = struct open_pages *. */
enum gz_err open_pages_handle(void *ctx, const struct http_request *r, struct http_reply *reply);
