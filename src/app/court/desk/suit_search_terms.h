/* Builds and matches the names and numbers by which court staff search for a suit. Variants of
 * Chinese characters, full or half width, letter case and punctuation are ignored. */
#pragma once
#include <jansson.h>

#include "store/court/filing_row.h"

/* Appends the search text in normalised form, ignoring character variants, width, case and
 * punctuation. */
enum gz_err suit_search_normalise(struct bytes text, struct buf *out);
/* Appends the suit's search terms. If `status` is NULL, the case number and evidence numbers are
 * left out. */
enum gz_err suit_search_write_terms(const struct filing_row *f, const json_t *filing_json,
                                    const json_t *status, struct buf *out);
/* Whether a search text, normalised by suit_search_normalise, matches one of the suit's terms. Any
 * part of a name, reference or case number matches. A part of an identity, contract or evidence
 * number needs six characters, because fewer match by chance. */
bool        suit_search_matches(struct bytes terms, struct bytes normalised);
/* Sets *is_equal to whether the normalised search text `normalised` is the whole number of the
 * contract that the suit is about. */
enum gz_err search_text_equals_contract_number(const json_t *filing_json, struct bytes normalised,
                                               bool *is_equal);
