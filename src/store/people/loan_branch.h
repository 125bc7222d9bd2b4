/* Caches each loan's lender and sub-branch, as stated in its contract or ledger and any
 * corrections, so that access checks need not decrypt anything. A background job fills the table. A
 * row is deleted when the loan's keys are destroyed. */
#pragma once
#include "store/db/db.h"

enum { LOAN_BRANCH_MAX = 96, LOAN_BRANCH_BATCH = 16 };

/* A loan's lender and sub-branch. A field is empty if the contract does not state it. */
struct loan_branch {
    char lender[LOAN_BRANCH_MAX + 1], sub_branch[LOAN_BRANCH_MAX + 1];
};
/* A record that can determine a loan's branch: a contract, an imported case's ledger record
 * (which counts as its contract here), or a correction. */
struct branch_record {
    int64_t id, matter_id; /* The record's ID and its loan's ID. */
};

/* Reads a loan's cached lender and sub-branch. GZ_MISSING: the row is missing or damaged, or a
 * later record may have outdated it. */
enum gz_err loan_branch_get(struct db *db, int64_t matter_id, struct loan_branch *out);
/* Caches a loan's lender and sub-branch. as_of holds the loan's ID and the ID of the newest record
 * that was taken into account. Requires a transaction. */
enum gz_err loan_branch_put(struct db *db, struct branch_record as_of, const struct loan_branch *b);
enum gz_err loan_branch_remove(struct db *db, int64_t matter_id);
/* Visits each pair of lender and sub-branch once. */
typedef enum gz_err (*loan_branch_visitor)(void *ctx, struct bytes lender, struct bytes sub_branch);
enum gz_err loan_branches_visit_distinct(struct db *db, loan_branch_visitor visit, void *ctx);

/* Returns up to LOAN_BRANCH_BATCH contract or correction records with an ID above
 * `after_record_id`, in order, and their count. */
enum gz_err list_contracts_and_corrections_after_id(struct db *db, int64_t after_record_id,
                                                    struct branch_record out[LOAN_BRANCH_BATCH],
                                                    size_t              *n);
/* Returns the ID of the newest contract or correction record, or 0 if there is none. */
enum gz_err newest_contract_or_correction_id(struct db *db, int64_t *id);
/* Reads the ID of the last record that the background job has used to fill the cache of loans' bank
 * branches. Storing that ID requires a transaction. */
enum gz_err loan_branch_cache_get_last_record_id(struct db *db, int64_t *last_record_id);
enum gz_err loan_branch_cache_set_last_record_id(struct db *db, int64_t last_record_id);
