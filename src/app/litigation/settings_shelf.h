/* Keeps every version of the bank's settings for suits. Version 0 is the configuration file, and
 * each change in the web UI adds a version. Versions are immutable and live as long as this store,
 * so readers need no lock. All functions are thread-safe.
 * A change is a JSON object with these fields (any others are only for display):
 * - "list": the settings table to change, "bank", "branches" or "texts";
 * - "for": the values that select a row of that table; an omitted field matches all;
 * - "except": the names of rows that keep their own values, if any;
 * - "patch": a JSON merge patch (RFC 7386) for the row; objects that become empty are removed. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/evidence/audit.h"

struct settings_shelf;
/* Loads all versions of the settings: the parsed settings `file`, which may be NULL, and the
 * changes stored in the database. GZ_CORRUPT: a stored change cannot be decrypted or parsed. */
enum gz_err settings_shelf_open(const struct bank *bank, struct db *db, json_t *file,
                                struct settings_shelf **out);
/* Frees all versions of the settings. Use with DEFER. */
void        settings_shelf_close(struct settings_shelf **s);

/* Returns the current version of the suit settings, or NULL if s is NULL. */
const json_t *settings_shelf_now(struct settings_shelf *s);
/* Returns the version of the settings with this number, or NULL if there is none. */
const json_t *settings_at_version(struct settings_shelf *s, size_t number);
size_t        settings_version_number(const json_t *settings);
/* Returns the change that produced this version of the settings, or NULL for the initial
 * version. */
const json_t *settings_last_change(const json_t *settings);

/* As settings_row_find, for the names in the JSON object `scope`. */
json_t *settings_find_matching_row(const json_t *settings, const char *list_name,
                                   const json_t *scope);

/* Stores a change of the settings as the version that follows `after`, writes its audit line, and
 * puts it in force. Call it outside a transaction and without holding the lock on the encryption
 * keys (key_gate.h). GZ_CONFLICT: there is a later version; GZ_MALFORMED: it would change
 * nothing. */
enum gz_err settings_shelf_add(struct settings_shelf *s, struct db *db, const json_t *after,
                               json_t *change, const struct audit *a);
