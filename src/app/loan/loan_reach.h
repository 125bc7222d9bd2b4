/* Whose loan it is within the bank, and whether somebody reaches it (compliance/permission.h). A
 * contract, and a correction of it, count from when they are recorded. Not inside the key gate. */
#pragma once
#include "app/bank.h"
#include "compliance/permission.h"
#include "store/people/loan_branch.h"

/* From its row; while that is missing or overtaken, from its records. GZ_MISSING: no such loan, it
 * was destroyed by order, or its contract cannot be read. */
enum gz_err loan_branch_of(const struct bank *bank, struct db *db, int64_t matter_id,
                           struct loan_branch *out);
/* A loan that names no sub-branch is that of all, and under `people: named` the house's. */
bool        loan_is_reached(const struct permit *p, const struct loan_branch *b);
/* GZ_MISSING, as above, and where he does not reach it. */
enum gz_err loan_check_reach(const struct bank *bank, struct db *db, const struct permit *p,
                             int64_t matter_id);
/* The same for a loan that somebody opens or acts on, which the audit log then names. */
enum gz_err loan_admit(const struct bank *bank, struct db *db, const struct permit *p,
                       int64_t matter_id);

/* Makes the rows of the next loans that have news, beginning with the oldest record. *did: there
 * were some. */
enum gz_err loan_branches_catch_up(const struct bank *bank, struct db *db, bool *did);
