/* By what staff find a loan: keyed hashes of its names and numbers (app/loan/find_loans.h), and
 * which settings it needs. A job fills it from the records; with the loan's keys its rows go too.
 *
 * The hashes lie in parts, each of LOAN_INDEX_PART loans whose ids follow one another. In one tree
 * by hash alone each new one would write a page of its own; so a search asks every part instead. */
#pragma once
#include "store/db/db.h"

enum { LOAN_INDEX_PART = 256, LOAN_INDEX_LOT = 32, LOAN_INDEX_RECORDS = 5000 };

/* What its contract says of lender and text, which names no person. Borrowed. */
struct loan_label {
    bool         has_contract;
    struct bytes lender, sub_branch, template_id, template_version;
};
struct indexed_loan {
    int64_t           id;
    int64_t           as_of; /* the bank's newest record before the loan was read */
    struct loan_label label;
    const int64_t    *keys;
    size_t            keys_n;
};
/* In a transaction: in the place of what the loan had, unless that was read later. */
enum gz_err loan_index_put(struct db *db, const struct indexed_loan *loan);
/* In a transaction: all of a matter's loan. */
enum gz_err loan_index_remove(struct db *db, int64_t matter_id);

/* Appends ids to the *n that the list has, the newest first, until it has max. */
enum gz_err loan_index_find(struct db *db, int64_t key, int64_t *ids, size_t max, size_t *n);
/* Each label of a contract once, with how many loans have it. */
typedef enum gz_err (*loan_label_visitor)(void *ctx, const struct loan_label *l, uint64_t loans);
enum gz_err loan_index_labels(struct db *db, loan_label_visitor visit, void *ctx);

/* The next loans that have a contract, party, drawdown or correction which the index lacks, among
 * at most LOAN_INDEX_RECORDS records. */
struct loan_index_lot {
    int64_t from, to, newest; /* records: they lie behind from, up to to; the bank's newest */
    size_t  n;
    int64_t loans[LOAN_INDEX_LOT];
};
enum gz_err loan_index_next(struct db *db, struct loan_index_lot *out);
/* In a transaction: all up to this record were looked at. */
enum gz_err loan_index_advance(struct db *db, int64_t record_id);
