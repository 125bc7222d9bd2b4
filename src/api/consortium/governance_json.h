/* Governance as JSON: who is a member, what is proposed, what was stated and what came of it. */
#pragma once
#include <jansson.h>

#include "consortium/block_governance.h"

/* "admit" "suspend" "reinstate" "remove" "rotate-key" "close-policy" "freeze" "unfreeze". */
bool        governance_act_of(const char *word, enum gov_act_kind *out);
/* "submit" "validate" "witness" "supervise". 0: none of them. */
uint32_t    governance_role_of(const char *word);

/* {"voters","needed","below_minimum","policy_version",
 *  "members":[{"name","standing":"active|suspended|removed","roles":[…],"frozen","nonce",
 *              "engine":base64|null,"keys":[{"key":vkey,"from_index","until_index":n|null}]}],
 *  "open":[{"proposal","proposer","act":{…},"yes":[name…],"no":[name…]}]}
 * An act is {"kind"} and what its kind has of "target", "roles", "key", "engine", "version",
 * "closed":"rotated|compromised", "policy" (base64 of H(text)). NULL: no memory. */
json_t *governance_state_json(const struct governance *g);
/* {"height","size","org","nonce","verb":"propose|yes|no|withdraw","proposal","act":{…}|null,
 *  "events":[{"kind":"proposed|yes|no|withdrawn|carried|rejected|failed|voided|below_minimum",
 *             "proposal"}]}: size is the tree's when it was executed. */
json_t *governance_statement_json(const struct governance_file_seen *s);
