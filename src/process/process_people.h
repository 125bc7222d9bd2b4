/* Sets up staff sign-in with personal accounts and a second factor (the setting `people: named`).
 * Once enabled, this mode is stored in the database, so editing the configuration cannot disable
 * it. */
#pragma once
#include "host/config.h"
#include "store/db/db_pool.h"
#include "vault/vault.h"

/* Finds out whether staff must sign in with personal accounts and a second factor. This is for
 * commands that open the database directly. */
enum gz_err process_people_are_named(const struct config *c, struct db *db, bool *out);
/* Sets the issuer name that authenticator apps show for second factors enrolled from now on. */
enum gz_err process_set_totp_issuer(const struct config *c);
/* Sets up staff sign-in, including LDAP if configured. Call this before opening listeners. If the
 * configuration requires personal accounts, that requirement is saved in the database. All
 * arguments are borrowed. */
enum gz_err process_people_open(const struct config *c, struct db_pool *pool,
                                const struct vault *identity);
/* Shuts down staff sign-in. Call after closing the listeners. */
void        process_people_close(void);
