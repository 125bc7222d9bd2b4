/* The settings for suits (suit/suit_settings.h) in all their versions: number 0 is the file that
 * the configuration names, and each change on the page makes the next. A version never changes and
 * lives as long as the shelf, so readers need no lock. From any thread.
 *
 * A change is {"list", "for", "patch", …}. list: "branches" or "texts". for: the members that name
 * its row; one that is left out stands for all. patch: as of RFC 7386, but that an object which
 * becomes empty goes too. Further members are for people. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "store/evidence/audit.h"

struct settings_shelf;
/* file may be NULL. GZ_CORRUPT: a stored change does not open. */
enum gz_err settings_shelf_open(const struct bank *bank, struct db *db, json_t *file,
                                struct settings_shelf **out);
void        settings_shelf_close(struct settings_shelf **s); /* for DEFER */

/* s NULL gives NULL. */
const json_t *settings_shelf_now(struct settings_shelf *s);
/* NULL: there is no such version. */
const json_t *settings_shelf_at(struct settings_shelf *s, size_t number);
size_t        settings_number(const json_t *settings);
/* The change that has made this version; NULL of the file. */
const json_t *settings_last_change(const json_t *settings);

/* The row of a list that holds for these names, an object of texts. NULL: none. */
json_t *settings_row(const json_t *settings, const char *list, const json_t *names);

/* Stores the change behind the version `after`, with its row of the audit log, and puts it in
 * force. Outside of a transaction and of the key gate. GZ_CONFLICT: there is a later version;
 * GZ_MALFORMED: it would change nothing. */
enum gz_err settings_shelf_add(struct settings_shelf *s, struct db *db, const json_t *after,
                               json_t *change, const struct audit *a);
