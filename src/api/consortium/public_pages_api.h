/* The API of the public pages. It needs no sign-in and returns no personal or confidential data.
 * data/api/pages/open/ describes the responses.
 *
 * GET /open/api/house: the names of the hosting organisation and of the chain's members
 * GET /open/api/policy: the keys and quorum for verifying the evidence log, or their history;
 * `guzheng verify` also reads this
 * GET /open/api/chain: the chain's state, as this process knows it
 * GET /open/api/entries?fingerprint=F: the evidence log entries with the hash F */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "host/http_server.h"
#include "host/worker.h"
#include "log/fingerprint_index.h"

struct public_pages_api {
    /* The evidence store of the organisation that hosts these pages, which may be a bank or a
     * court. */
    const struct bank        *bank;
    struct bytes              organisation_name;
    /* The names of the chain's member organisations, as JSON. NULL at a bank, which reads these
     * names from its own database. */
    const json_t             *directory;
    struct fingerprint_index *fingerprints;
    /* The background thread that indexes new evidence log entries by their hash. */
    struct worker            *worker;
};
/* Opens the index of evidence log entries by hash in `folder`, and starts the thread that updates
 * it. `bank` and `organisation_name` must outlive `p`. */
enum gz_err public_pages_api_init(struct public_pages_api *p, const struct bank *bank,
                                  struct bytes organisation_name, const char *folder);
void        public_pages_api_fini(struct public_pages_api *p);
/* Handler for http_route "/open/api/", ctx = struct public_pages_api *. */
enum gz_err public_pages_api_handle_request(void *ctx, const struct http_request *r,
                                            struct http_reply *reply);
