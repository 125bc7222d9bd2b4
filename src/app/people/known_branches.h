/* The one list of the bank's sub-branches, for staff accounts and imports. Staff see only the loans
 * whose contract names their unit exactly, so an account with a misspelt unit would see none. */
#pragma once
#include <jansson.h>

#include "base/buf.h"
#include "store/people/loan_branch.h"

struct known_branches {
    /* The bank's own branch, and the sub-branches and lenders that contracts or settings name. */
    struct buf entries;
    char       default_lender[LOAN_BRANCH_MAX + 1];
    /* The branch and sub-branch names found in staff accounts, as a set. Some may be misspelt or
     * not yet in any contract. */
    json_t    *from_accounts;
    /* A sorted array of the open branches and sub-branches that contracts, settings or staff
     * accounts mention. */
    json_t    *form_options;
};
/* Initialises the set of known branch names so that it holds only branch_name, the branch that runs
 * this system. */
enum gz_err known_branches_init(struct known_branches *u, struct bytes branch_name);
/* Releases what the argument owns. Use with DEFER. */
void        known_branches_fini(struct known_branches *u);
/* Adds the branches and sub-branches that are named in contracts, in staff accounts and in the
 * settings for suits (`settings`, which may be NULL). */
enum gz_err known_branches_read(struct known_branches *u, struct db *db, const json_t *settings);

/* Finds a sub-branch by its name, ignoring spaces and character width. *out has the name as the
 * bank spells it, and the lender, by default the bank's name. GZ_MISSING: it is unknown.
 * GZ_CONFLICT: two lenders have one of that name. */
enum gz_err known_branches_find(const struct known_branches *u, struct bytes name,
                                struct loan_branch *out);
/* Returns a new sorted array of the courts that the settings name. */
json_t     *known_branches_courts(const json_t *settings);

bool known_branches_is_in_contracts_or_config(const struct known_branches *u,
                                              struct bytes                 branch_name);

/* Appends a warning if no loan contract or setting mentions the branch or sub-branch `unit`. */
enum gz_err known_branches_warn_if_unknown(const struct known_branches *u, struct bytes unit,
                                           struct buf *out);
