/* What `guzheng gov` needs of a member and of its node: the folder that init-node made, the state,
 * and a statement signed and handed over. Every refusal is said on standard error. */
#pragma once
#include <jansson.h>

#include "host/http_client.h"
#include "host/signer.h"
#include "ledger/governance_wire.h"

enum { GOV_PATH_SIZE = 1024 };

struct gov_client {
    struct http_client *http;
    const char         *folder, *url, *key; /* as given, NULL: from the folder */
    json_t             *member;             /* member.json; NULL without a folder */
    json_t             *state;              /* GET /governance */
    enum suite          suite;
    struct signer      *signer;
};
void          gov_client_fini(struct gov_client *c); /* for DEFER */
/* Reads member.json where a folder is given, finds the node's address, asks for the state. */
enum gz_err   gov_client_open(struct gov_client *c);
/* GET path at the node. */
enum gz_err   gov_client_get(struct gov_client *c, const char *path, json_t **out);
/* The own submission key, for gov_client_send. */
enum gz_err   gov_client_open_key(struct gov_client *c);
const json_t *gov_client_find(const struct gov_client *c, const char *name); /* NULL: no member */
/* The engine key of a member that the state does not know yet: from the engine's genesis. */
enum gz_err   gov_client_find_engine(const struct gov_client *c, const char *name,
                                     uint8_t out[GOV_ENGINE_KEY_SIZE]);
/* Refuses an act that names one member with another founder's engine key. The chain cannot tell,
 * and would take that founder out of the consensus. `act` may be NULL. */
enum gz_err   gov_client_check_engine(const struct gov_client *c, const json_t *act);
/* Completes tx (organisation, key, nonce), signs and sends it; *out: what came of it. */
enum gz_err   gov_client_send(struct gov_client *c, struct gov_tx *tx, json_t **out);
