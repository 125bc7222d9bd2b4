/* Finds the branch and sub-branch that own a loan, and checks whether the loan is within a user's
 * access scope (compliance/permission_table.h). A contract and its corrections apply as soon as
 * they are recorded. Callers must not hold the lock against encryption key changes. */
#pragma once
#include "app/bank.h"
#include "compliance/permission_table.h"
#include "store/people/loan_branch.h"

/* Gets the loan's lender and sub-branch from the cache table loan_branch, or from the loan's
 * records if the cache is outdated. GZ_MISSING: the loan does not exist, was destroyed, or has an
 * unreadable contract. */
enum gz_err loan_branch_of(const struct bank *bank, struct db *db, int64_t matter_id,
                           struct loan_branch *out);
/* For db_read_many: asks what loan_branch_of usually asks. */
void        loan_branch_foresee(struct db *db, int64_t matter_id);
/* Returns whether the user may see the loans of this branch. With the setting `people: named`
 * (personal staff accounts), a loan without a sub-branch needs branch-wide access. Otherwise every
 * sub-branch sees such a loan. */
bool loan_branch_is_in_user_scope(const struct permission_request *p, const struct loan_branch *b);
/* Checks that the user may access the loan. GZ_MISSING: the loan is outside the permit's access
 * scope, does not exist, was destroyed, or has an unreadable contract. */
enum gz_err loan_check_user_access(const struct bank *bank, struct db *db,
                                   const struct permission_request *p, int64_t matter_id);
/* Checks that the user may access the loan, and notes the loan in the request's audit log entry.
 * Use it when a user opens or acts on a loan. */
enum gz_err loan_check_user_access_and_audit(const struct bank *bank, struct db *db,
                                             const struct permission_request *p, int64_t matter_id);

/* Updates the cached lender and sub-branch of loans from the next batch of new contracts and
 * corrections, oldest first. Sets *did_work if there were any. */
enum gz_err loan_branch_cache_update(const struct bank *bank, struct db *db, bool *did_work);
