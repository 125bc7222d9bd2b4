/* Lists and the board of filings say what the court has as claimed, which is no longer the
 * complaint's sum once an amendment is granted. */
#pragma once
#include "app/litigation/suit/loaded_suit.h"
#include <jansson.h>

/* Replaces `total` in the summary of a suit (suit_text.h). Outside of the key gate. */
enum gz_err amended_claim_set(struct loaded_suit *s, json_t *row);
