/* A borrower logs in by the number of his identity card, which stands nowhere: his account's name
 * is a keyed hash of it. */
#pragma once
#include "host/config.h"
#include "store/db/db.h"
#include "store/people/account.h"
#include "vault/vault.h"

/* The vaults, for their keyed hashes. Only a running process may change them. */
struct opened_vaults {
    struct vault *list[SIDES];
};
enum gz_err opened_vaults_init(const struct config *config, struct db *db, struct opened_vaults *v,
                               struct buf *why);
void        opened_vaults_fini(struct opened_vaults *v);

/* Reads the number, a line of standard input. GZ_MALFORMED, GZ_MISSING: *why. Errors of opening the
 * vaults that have the hashes' key as vaults_open. */
enum gz_err borrower_name_read(const struct config *config, struct db *db,
                               char name[ACCOUNT_NAME_MAX + 1], struct buf *why);
