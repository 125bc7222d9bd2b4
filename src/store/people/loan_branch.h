/* Which sub-branch has lent each loan, as its contract says after corrections: staff are admitted
 * by it, and nothing sealed has to be opened for that. A job fills it from the records, in their
 * order; with the loan's keys its row goes too. */
#pragma once
#include "store/db/db.h"

enum { LOAN_BRANCH_MAX = 96, LOAN_BRANCH_LOT = 16 };

/* Each is empty where the contract does not name it. */
struct loan_branch {
    char lender[LOAN_BRANCH_MAX + 1], sub_branch[LOAN_BRANCH_MAX + 1];
};
/* A record that may say whose loan it is: a contract, or a correction. */
struct branch_record {
    int64_t id, matter_id; /* the head matter of its loan */
};

/* GZ_MISSING: it has no row, a damaged one, or one that a later record may have overtaken. */
enum gz_err loan_branch_get(struct db *db, int64_t matter_id, struct loan_branch *out);
/* In a transaction: what the loan's records say up to this one, at least. */
enum gz_err loan_branch_put(struct db *db, struct branch_record as_of, const struct loan_branch *b);
enum gz_err loan_branch_remove(struct db *db, int64_t matter_id);

/* Those behind this id, in their order; *n: how many, at most LOAN_BRANCH_LOT. */
enum gz_err branch_records_after(struct db *db, int64_t after,
                                 struct branch_record out[LOAN_BRANCH_LOT], size_t *n);
/* The id of the newest; 0: there is none. */
enum gz_err branch_records_last(struct db *db, int64_t *id);
/* Up to which of them the rows were made. Set in a transaction. */
enum gz_err branch_feed_get(struct db *db, int64_t *after);
enum gz_err branch_feed_set(struct db *db, int64_t after);
