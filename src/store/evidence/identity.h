/* The identity store: the sealed identity part of each record and the wrapped identity key of each
 * matter, in a database of its own (db_join_identity) under numbers of its own. Only the bank's
 * database says which part belongs to which record, so that either one alone joins nothing. */
#pragma once
#include "store/evidence/matter.h"
#include "store/evidence/record.h"

enum {
    IDENTITY_ORPHAN_DAYS = 30,  /* an older database may stand here by mistake: until then the right
                                   one can come back and find all its parts */
    IDENTITY_SWEEP_MAX = 3000,  /* a crash leaves a group of rows and some of pushed items at most:
                                   with  more than these the bank's database was set back, and
                                   nothing  is  removed */
    IDENTITY_MARK_EVERY = 4096, /* parts, after which a running bank calls identity_mark */
};

struct identity_matter {
    struct identity_link at;
    uint8_t              wrapped_key[MATTER_WRAPPED_MAX];
    size_t               wrapped_key_n;
};

/* link is filled by the caller, id here; the bank's row and the identity's, in one transaction. */
enum gz_err identity_add_matter(struct db *db, int64_t matter_id, struct identity_matter *m);
/* The identity's row alone: the link goes into the record, which is added next. */
enum gz_err identity_add_part(struct db *db, struct identity_link *at, struct bytes sealed);
/* By the bank's row. GZ_MISSING: this one has none (made before there were two stores). */
enum gz_err identity_matter_link(struct db *db, int64_t matter_id, struct identity_link *out);
/* By the identity's row. GZ_MISSING: the identity store is lost, older, or another's; GZ_CORRUPT:
 * the row is not what was written. Of a matter at is filled also on error. */
enum gz_err identity_get_matter(struct db *db, const struct identity_link *at,
                                struct identity_matter *out);
enum gz_err identity_get_part(struct db *db, const struct identity_link *at, struct buf *sealed);

/* For a new master key: the next row behind this id (GZ_MISSING: none); another wrapped key for
 * it; and the end of one, here and in the bank's database, in a transaction. */
enum gz_err identity_next_matter(struct db *db, int64_t after, struct identity_matter *out);
enum gz_err identity_set_key(struct db *db, const struct identity_matter *m);
enum gz_err identity_remove_key(struct db *db, const struct identity_link *at);
/* Are there matters, and has none of them a key in the identity store? Then the database is from
 * before there were two. */
enum gz_err identity_is_unused(struct db *db, bool *out);
/* At start, in a transaction: notes what a crash between the two commits left, among the rows
 * behind the mark, and removes what was noted IDENTITY_ORPHAN_DAYS ago and still has no record.
 * GZ_CONFLICT: the bank's database was set back, or more than IDENTITY_SWEEP_MAX have no record;
 * none was removed. */
enum gz_err identity_sweep(struct db *db, struct time now, uint64_t *removed);
/* In a transaction of a running bank: the mark moves up to where the next start need not look. */
enum gz_err identity_mark(struct db *db);
/* A matter was removed, whose number another may get: the next start looks at all of them. */
enum gz_err identity_unmark_matters(struct db *db);
/* For a dry run (db_bulk.h): asks for the matter's link and its wrapped key. */
enum gz_err identity_rehearse_key(struct db *db, int64_t matter_id);
