/* The two accounts with which a bank starts alone: an officer and a reviewer for the whole bank.
 * Each has a one-time password, which its owner must replace at the first sign-in. */
#pragma once
#include "store/people/user_account.h"

#define FIRST_OFFICER_LOGIN  "jingban"
#define FIRST_REVIEWER_LOGIN "fuhe"

enum { FIRST_OFFICER, FIRST_REVIEWER, FIRST_ACCOUNTS };

struct first_accounts {
    /* The caller sets these. The strings are borrowed; a NULL person gets the role's label. */
    const char *bank_name, *persons[FIRST_ACCOUNTS];
    /* A line for each account that has got a one-time password: its role, login and password. */
    struct buf  passwords;
};
void first_accounts_fini(struct first_accounts *f); /* Wipes the passwords. Use with DEFER. */

/* Creates both accounts if the bank has no staff yet. An account whose one-time password is still
 * unused gets a new one, since only its hash is kept. Runs its own transaction. */
enum gz_err first_accounts_issue(struct db *db, struct first_accounts *f);
