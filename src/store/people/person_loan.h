/* Which loans somebody has a part in, so that he finds them by himself. Who he is stands there as a
 * keyed hash of his identity number alone. A job fills this from the loans' records, in their
 * order; with the loan's keys its rows go too. */
#pragma once
#include "store/db/db.h"

enum { PERSON_HASH_SIZE = 16, PERSON_LOANS_MAX = 200 };

/* Stored by number: only add. */
enum person_role {
    PERSON_BORROWER = 1,  /* 借款人 himself, or with others */
    PERSON_OWNER = 2,     /* whose firm or shop borrowed: 法定代表人, 经营者 */
    PERSON_GUARANTOR = 3, /* 保证人 */
    PERSON_PLEDGER = 4,   /* 抵押人, 出质人 */
};
struct person_loan {
    uint8_t          person[PERSON_HASH_SIZE];
    int64_t          matter_id;
    enum person_role role;
};

/* In a transaction, all of them. A second one that says the same is none. */
enum gz_err person_loan_add(struct db *db, const struct person_loan *p);
enum gz_err person_loan_remove(struct db *db, int64_t matter_id);
enum gz_err person_loan_move(struct db *db, int64_t from_id, int64_t to_id);

/* Newest loans first, at most PERSON_LOANS_MAX rows. */
typedef enum gz_err (*person_loan_visitor)(void *ctx, const struct person_loan *p);
enum gz_err person_loan_list(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                             person_loan_visitor visit, void *ctx);

/* GZ_MISSING: he has no part in it. */
enum gz_err person_loan_check(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                              int64_t matter_id);

/* The next record that may say who has a part in its loan, behind those that were looked at.
 * GZ_MISSING: none. */
enum gz_err person_feed_next(struct db *db, int64_t *record_id, int64_t *matter_id);
/* In a transaction: all up to this record were looked at. */
enum gz_err person_feed_set(struct db *db, int64_t record_id);
