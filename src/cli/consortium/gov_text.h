/* Governance for people to read. */
#pragma once
#include <jansson.h>

/* status: of the node's answer, 0: none. why: the node's reason, or NULL. */
const char *gov_text_refusal(int status, const char *why);
void        gov_text_state(const json_t *state);
/* One statement and what came of it. */
void        gov_text_statement(const json_t *s);
/* The keys that enter and leave with the open proposal of this number. */
void        gov_text_change(const json_t *state, const json_t *number);
