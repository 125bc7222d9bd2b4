/* Accounts of the staff of a bank, or of the courts at their platform, and of borrowers. An account
 * is never removed, since what its owner did names it. */
#pragma once
#include "compliance/permission.h"
#include "host/password.h"
#include "store/db/db.h"

enum { ACCOUNT_NAME_MAX = 32, ACCOUNT_PERSON_MAX = 96, ACCOUNT_BRANCH_MAX = PERMIT_UNIT_MAX };

struct account {
    int64_t   id;
    char      name[ACCOUNT_NAME_MAX + 1];     /* to log in: a-z, 0-9, . and - */
    char      person[ACCOUNT_PERSON_MAX + 1]; /* who it is */
    char      branch[ACCOUNT_BRANCH_MAX + 1]; /* sub-branch; of a court its code */
    enum role role;
    char      password[PASSWORD_HASH_SIZE];
    bool      is_disabled;
    uint64_t  failures; /* wrong passwords in a row */
    int64_t   failed_ms;
};

/* He, wanting to do this act, in no house: whoever knows one sets it. */
struct permit account_permit(const struct account *a, enum act act);
/* Does the permission table name his role for it? */
bool          account_may(const struct account *a, enum act act);
/* The set that has his role alone, for rules about who is told of something. */
unsigned      account_role_bit(const struct account *a);

/* In a transaction; id is filled. GZ_CONFLICT: the name is taken; GZ_MALFORMED: no name. */
enum gz_err account_add(struct db *db, struct account *a);
/* GZ_MISSING: nobody has this name, or id. */
enum gz_err account_get(struct db *db, struct bytes name, struct account *out);
enum gz_err account_get_id(struct db *db, int64_t id, struct account *out);
/* In a transaction: all but id and name. */
enum gz_err account_set(struct db *db, const struct account *a);
typedef enum gz_err (*account_visitor)(void *ctx, const struct account *a);
/* Staff only, because every customer who has used the bank's app has an account too. */
enum gz_err account_list(struct db *db, account_visitor visit, void *ctx);
enum gz_err account_list_with_customers(struct db *db, account_visitor visit, void *ctx);
