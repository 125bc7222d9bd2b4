/* Checks the format of the addresses in a configuration and, unless --offline is given, that the
 * right service answers at each. The test requests change nothing on the remote servers. */
#pragma once
#include "cli/operation/config_check_report.h"
#include "document/signature/signature_roots.h"
#include "ledger/genesis.h"

enum { CHECK_ANSWER_MS = 5000, CHECK_CLOCK_APART_S = 60 };

/* Checks that the named setting is http://… without a final '/'. Returns false if it is unset or
 * has another form. */
bool check_base_url(const struct config_check_context *c, const char *setting);

enum check_peer_kind {
    /* A server of the bank's append-only evidence log: the bank itself or a chain node. */
    PEER_LOG,
    PEER_WITNESS, /* A court's witness process, which cosigns the bank's log. */
    PEER_NODE,    /* A node of the configured consortium chain. */
    PEER_ENGINE,
    PEER_ANY, /* Any HTTP server. */
};
/* Checks that the expected kind of service answers at the URL in the named setting, if it is set.
 * If the genesis `g` is not NULL, also checks that the service belongs to that chain. */
void check_peer_responds(const struct config_check_context *c, const char *setting,
                         enum check_peer_kind peer, const struct genesis *g);
/* Checks that a node of the expected chain answers at each address in the setting node_url. */
void check_node_urls_respond(const struct config_check_context *c, const struct genesis *g);
/* check_witnesses_respond contacts each court server that `p` lists as a cosigner (witness) of the
 * log, and reports problems under `setting`. check_member_nodes_respond contacts the chain node of
 * every other founding member. */
void check_witnesses_respond(const struct config_check_context *c, const char *setting,
                             const struct policy *p, const struct genesis *g);
void check_member_nodes_respond(const struct config_check_context *c, const struct genesis *g);
/* Returns true if a witness or node already answers at listen_address and listen_port. */
bool is_process_already_listening(const struct config_check_context *c, enum check_peer_kind peer);

/* check_court_platform_access makes two test requests to the court's filing platform. A signed one
 * shows whether the platform accepts the bank's key. A large one shows whether a gateway in between
 * blocks file uploads. */
struct court; /* The bank's connection settings for the court platform (court_client.h). */
void check_court_platform_access(const struct config_check_context *c, const struct court *court);
/* Requests one trial timestamp from the timestamp authority in the setting tsa_url. */
void check_timestamp_authority(const struct config_check_context *c, enum suite suite,
                               const struct signature_roots *roots);
