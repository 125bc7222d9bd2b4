/* Reads the statements about this service that the bank has filed with its regulator. */
#pragma once
#include <jansson.h>

#include "host/config.h"

/* Reads the file in which the bank describes this system to its regulator: purpose, users, risks
 * and changes. *out is new JSON, or NULL if the setting `declaration` names no file. *why lists all
 * validation errors. */
enum gz_err regulatory_declaration_read(const struct config *bank, json_t **out, struct buf *why);
/* The setting `expires` lists items with their expiry dates. Returns the earliest date among the
 * items whose name contains `keyword`, or NULL. */
const char *config_earliest_expiry_date(const struct config *bank, const char *keyword);
