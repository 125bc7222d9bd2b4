/* Converts between the fields of staff's entry about property (manual_event_forms.h) and the
 * entry of the case's list (litigation/property/property_entry.h). */
#pragma once
#include <jansson.h>

#include "app/litigation/history/state/case_property.h"

/* Decodes a parsed entry as it is, without its loan and its record. Returns false unless its form
 * can be about property. No text of *out is NULL, and all are in the pool. */
bool        property_fields_decode(const struct loan_history *h, const json_t *entry,
                                   struct memory_pool *pool, struct property_entry *out);
/* Writes the identifiers, and what the entry repeats of its thing. */
enum gz_err property_fields_encode(const struct loan_history *h, const struct property_entry *e,
                                   json_t *entry);

const char *property_fields_event(const json_t *entry);
/* Returns the text by which a stored joining names the other thing. */
const char *property_fields_other_name(const json_t *entry);
bool        property_fields_has_identifiers(const json_t *entry);
bool        property_fields_has_term_reason(const json_t *entry);
bool        property_fields_has_extent(const json_t *entry);
