/* Copies of the versions of a suit that a court may have: those that were downloaded or handed in.
 * A draft that had to give way to the handed-in version is kept here too. */
#pragma once
#include "store/litigation/suit_table.h"

struct suit_version {
    struct suit suit;          /* as it was in this version */
    int64_t     downloaded_ms; /* when it was first downloaded as an approved version; 0: never */
};
struct suit_versions {
    struct suit_version *all; /* oldest first */
    size_t               n;
};
void suit_versions_fini(struct suit_versions *list); /* Use with DEFER. */

/* Keeps this version, unless it is kept as downloaded already. Requires a transaction. */
enum gz_err suit_version_put(struct db *db, const struct suit *version, int64_t downloaded_ms);
enum gz_err suit_version_list(struct db *db, const struct suit *s, struct suit_versions *out);
enum gz_err suit_version_is_downloaded(struct db *db, const struct suit *version, bool *out);
/* Gives the number for the suit's next draft, which no version has had. */
enum gz_err suit_version_next_number(struct db *db, const struct suit *s, uint64_t *out);
