/* GET /notes/<index> of the bank's own node → {"notes":[{"index","fingerprint"}]}: which records in
 * the log annotate the one at that index. The bank's word only: no court's copy knows it, since a
 * note replaces nothing. 404: nothing of the bank's stands at that index. */
#pragma once
#include "api/chain_routes.h"
#include "store/db/db_pool.h"

/* Its first member is what chain_handle is given, so that one server has both. */
struct annotation_site {
    struct chain_site chain;
    struct db_pool   *pool;
};
void annotation_site_init(struct annotation_site *s, struct log_service *log, struct db_pool *pool);
/* A handler for http_route "/notes/", ctx = struct annotation_site *. */
enum gz_err annotation_handle(void *ctx, const struct http_request *r, struct http_reply *reply);
