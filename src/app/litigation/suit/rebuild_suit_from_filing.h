/* Rebuilds a suit whose draft the bank has lost, for example in a database restore, from the
 * structured filing data that the court holds. The rebuilt suit is marked "taken_over". */
#pragma once
#include <jansson.h>

/* Rebuilds a suit's JSON from `filing_data`, the structured data of its filing. The result is too
 * incomplete to make court documents from. Returns a new reference, or NULL if out of memory. */
json_t *suit_rebuild_from_filing(const json_t *filing_data, const char *court_name);
bool    suit_is_rebuilt_from_filing(const json_t *suit);
