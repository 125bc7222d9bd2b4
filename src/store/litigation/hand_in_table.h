/* The occasions on which staff took a drafted suit to court themselves: its complaint, and each
 * supplement. Each belongs to the entry that says so, and names the version that was handed in.
 *
 * Such a suit also has a row in `filing`, for its tasks. That row is filed, is never due, and never
 * gets a status. It has a row in `site_filing` that names no website, so that no release sends it,
 * polls it or reports it as lost. */
#pragma once
#include "core/entry.h"
#include "store/litigation/filing.h"

enum { HAND_IN_UNKNOWN_VERSION = 0 };

struct hand_in_row {
    int64_t  id, suit_id;
    char     record[ENTRY_ID_SIZE + 1]; /* the entry's evidence number, before any correction */
    uint64_t version;
    int64_t  stored_ms;
};
/* The functions that write require a transaction. */
enum gz_err hand_in_row_add(struct db *db, const struct hand_in_row *h);
enum gz_err hand_in_row_set_version(struct db *db, int64_t id, uint64_t version);
/* GZ_MISSING: the suit has no row for this entry. */
enum gz_err hand_in_row_remove(struct db *db, int64_t suit_id, const char *record);
/* Reads the suit's newest row. GZ_MISSING: it has none. */
enum gz_err hand_in_row_get_newest(struct db *db, int64_t suit_id, struct hand_in_row *out);
/* Reads the suit's oldest row after the one with this ID, which may be 0. GZ_MISSING: none. */
enum gz_err hand_in_row_get_next(struct db *db, int64_t suit_id, int64_t after_id,
                                 struct hand_in_row *out);

/* Whether staff made this filing. Every filing that a court has confirmed has a status. */
bool        hand_in_owns_filing(const struct filing *f);
/* Whether staff made this filing, and nobody has said which version they handed in. */
bool        hand_in_version_is_unknown(const struct filing *f);
/* Stores `f` as a suit's filing by staff. If f->id is set, it replaces that unsent filing. */
enum gz_err hand_in_put_filing(struct db *db, struct filing *f);
/* Deletes such a filing with its tasks, which frees its reference for another route. */
enum gz_err hand_in_remove_filing(struct db *db, int64_t filing_id);
