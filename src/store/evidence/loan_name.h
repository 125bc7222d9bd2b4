/* By which a loan is found, whoever speaks of it: keyed hashes of its contract number
 * (base/folded_number.h). The row outlives the loan's keys, so that nobody begins it anew. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

struct loan_name {
    uint8_t folded[HASH_SIZE]; /* of the number as it is compared */
    int64_t typed;             /* the front of that of the number as it was typed first */
    int64_t parts;             /* likewise of its parts: numbers that are alike share it */
    int64_t matter_id;         /* one of the loan's */
};
/* GZ_MISSING. */
enum gz_err loan_name_get(struct db *db, const uint8_t folded[HASH_SIZE], struct loan_name *out);
/* In a transaction. GZ_CONFLICT: it is taken. */
enum gz_err loan_name_add(struct db *db, const struct loan_name *name);
/* A loan with a contract whose number is alike to this, and not the same. GZ_MISSING. */
enum gz_err loan_name_alike(struct db *db, const struct loan_name *name, int64_t *loan_id);

/* Matters of earlier versions that have no name yet: those behind after_id up to last_id. */
struct matter_feed {
    int64_t after_id, last_id;
};
enum gz_err matter_feed_get(struct db *db, struct matter_feed *out);
/* The next of them, and its first record. GZ_MISSING: none. */
enum gz_err matter_feed_next(struct db *db, int64_t *matter_id, int64_t *record_id);
/* In a transaction: all up to this matter were looked at. */
enum gz_err matter_feed_set(struct db *db, int64_t matter_id);
