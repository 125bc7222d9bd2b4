/* A suit's evidence list. The suit stores it in two fields: "evidence" has the main items, and
 * "annexes" the items that support or qualify them, which are numbered after the main ones. */
#pragma once
#include <jansson.h>

#include "app/loan/verify_evidence.h"

/* Returns a new array of the suit's evidence items in numbered order. The items are not copied. */
json_t     *suit_evidence_list_items(const json_t *suit);
/* Stores the items in the suit: annexes in its JSON field "annexes", the others in "evidence". */
enum gz_err suit_evidence_store_items(json_t *suit, const json_t *items);

/* Returns the record ID and file number of an evidence item. An item without a file number refers
 * to its record's first file. */
struct evidence_file suit_evidence_item_file(const json_t *item);
/* Whether the item of evidence harms the bank's case. Staff can neither omit nor replace it. */
bool                 suit_evidence_is_adverse_to_bank(const json_t *item);

enum { EVIDENCE_KEY_SIZE = 64 };
/* Writes a unique key for a file of evidence: its record's evidence number, followed by "/2" for
 * the record's second file. */
const char *evidence_file_unique_id(struct evidence_file file, char out[EVIDENCE_KEY_SIZE]);
