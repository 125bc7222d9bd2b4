/* Derives a borrower's account name. Borrowers sign in with their identity number, which the
 * account does not store: its name is a keyed hash of the number. */
#pragma once
#include "host/config.h"
#include "store/db/db.h"
#include "store/people/user_account.h"
#include "vault/vault.h"

/* The bank's encrypted file stores. A command opens them only to get the keys for computing keyed
 * hashes, and must not change their contents. */
struct opened_encrypted_stores {
    struct vault *list[SIDES];
};
enum gz_err encrypted_stores_open(const struct config *config, struct db *db,
                                  struct opened_encrypted_stores *v, struct buf *why);
void        encrypted_stores_close(struct opened_encrypted_stores *v);

/* Reads the identity number from standard input and derives the account name. Returns GZ_MALFORMED
 * or GZ_MISSING with the reason in *why, or another error if the encrypted stores cannot be
 * opened. */
enum gz_err borrower_account_name_from_stdin(const struct config *config, struct db *db,
                                             char name[ACCOUNT_NAME_MAX + 1], struct buf *why);
