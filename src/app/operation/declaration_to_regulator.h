/* Reads the statements about this service that the bank has filed with its regulator. */
#pragma once
#include <jansson.h>

#include "host/config.h"

/* Reads the bank's declaration to its regulator from the file that the setting `declaration` names.
 * *out is new JSON in the schema Declaration (data/api/pages/bank/about.json), or NULL without that
 * setting. *why lists every validation error. */
enum gz_err regulatory_declaration_read(const struct config *bank, json_t **out, struct buf *why);
/* Returns the earliest expiry date among the entries of the setting `expires` whose name contains
 * `keyword`, or NULL. */
const char *config_earliest_expiry_date(const struct config *bank, const char *keyword);
