/* Governance for people to read. */
#pragma once
#include <jansson.h>

/* status: of the node's answer, 0: none. why: the node's reason, or NULL. */
const char *gov_text_refusal(int status, const char *why);
void        gov_text_state(const json_t *state);
/* One statement and what came of it. */
void        gov_text_statement(const json_t *s);

/* NULL: no proposal of this number is open. The functions below accept NULL. */
const json_t *gov_text_find_open(const json_t *state, json_int_t number);
/* Whether the proposal would close a version of the policy that another one has closed since. */
bool          gov_text_is_outdated(const json_t *state, const json_t *proposal);
#define GOV_TEXT_OUTDATED "依据的信任策略已被更换，无法生效：请提案人撤回后重新提出"
/* The keys that enter and leave with the proposal. */
void gov_text_change(const json_t *state, const json_t *proposal);
