/* What robots have brought (app/record/collected.h), as far as a suit says it: employers, posts,
 * addresses, the type of a firm, what a guarantor has promised. It comes behind records and staff's
 * own answers, and before nothing. */
#pragma once
#include <jansson.h>

#include "base/err.h"

/* Completes the suit. facts: NULL, or an array for
 * {"at": "/defendants/0/employer", "who", "label", "value", "source": {"system","page","at",
 *  "picture"}}, all that there are, whether they were needed or not. collected may be NULL. */
enum gz_err collected_fill(const json_t *collected, json_t *suit, json_t *facts);
/* The same facts alone, each with "is_used": does the suit say so? */
enum gz_err collected_facts(const json_t *collected, const json_t *suit, json_t *facts);
/* Which members of the suit say what was collected, added to what suit_sources gives. */
enum gz_err collected_add_sources(const json_t *collected, const json_t *suit, json_t *sources);
/* {"system","page","at","picture"} of a card, and "record" of a scanned paper's. A new reference.
 */
json_t     *collected_source(const json_t *card);
