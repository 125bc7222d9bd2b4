/* The accounts of bank staff, court staff and borrowers. An account is never deleted, because its
 * owner's actions refer to it. */
#pragma once
#include "compliance/permission_table.h"
#include "host/password_hashing.h"
#include "store/db/db.h"

enum { ACCOUNT_NAME_MAX = 32, ACCOUNT_PERSON_MAX = 96, ACCOUNT_BRANCH_MAX = PERMIT_UNIT_MAX };

struct account {
    int64_t   id;
    char      name[ACCOUNT_NAME_MAX + 1];     /* The login name: a-z, 0-9, . and - */
    char      person[ACCOUNT_PERSON_MAX + 1]; /* The real name of the account's owner. */
    /* The user's sub-branch of the bank, or for court staff the court's code. */
    char      branch[ACCOUNT_BRANCH_MAX + 1];
    enum role role;
    char      password[PASSWORD_HASH_SIZE];
    bool      is_disabled;
    uint64_t  failures; /* Consecutive wrong passwords. */
    int64_t   failed_ms;
};

/* Builds the input of a permission check for this account and action. The caller must still set the
 * field `branch`, the bank branch where the user signed in. */
struct permission_request account_build_permission_request(const struct account *a, enum act act);
/* Returns whether the account's role is permitted to perform this action. */
bool                      account_role_allows(const struct account *a, enum act act);
/* Returns a bit mask in which only the bit of the account's role is set. Notification rules use
 * such masks. */
unsigned                  account_role_bit(const struct account *a);

/* Adds the account and sets a->id. GZ_CONFLICT: the name is taken. GZ_MALFORMED: the name is
 * invalid. Requires a transaction. */
enum gz_err account_add(struct db *db, struct account *a);
/* Reads an account by its login name, as account_get_by_id does by ID. GZ_MISSING: there is none.
 */
enum gz_err account_get(struct db *db, struct bytes name, struct account *out);
enum gz_err account_get_by_id(struct db *db, int64_t id, struct account *out);
/* Updates every field except id and name. Requires a transaction. */
enum gz_err account_update(struct db *db, const struct account *a);
typedef enum gz_err (*account_visitor)(void *ctx, const struct account *a);
/* Visits the staff's accounts. The accounts of customers who have used the bank's app are
 * skipped. */
enum gz_err account_list_staff(struct db *db, account_visitor visit, void *ctx);
enum gz_err account_list_staff_and_customers(struct db *db, account_visitor visit, void *ctx);
