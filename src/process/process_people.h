/* Sets up staff sign-in with personal accounts and a second factor (the setting `people: named`).
 * Either the configuration or the database can turn this mode on, and no configuration turns it off
 * again. */
#pragma once
#include "host/config.h"
#include "store/db/db_pool.h"
#include "vault/vault.h"

/* Finds out whether staff must sign in with personal accounts and a second factor. This is for
 * commands that open the database directly. */
enum gz_err process_people_are_named(const struct config *c, struct db *db, bool *out);
/* Sets the issuer name that authenticator apps show for second factors enrolled from now on. */
enum gz_err process_set_totp_issuer(const struct config *c);
/* Sets up staff sign-in; call this in a bank or court platform before opening listeners. If the
 * configuration requires personal accounts and the database does not yet, that is stored in the
 * database. Also sets up the LDAP directory, if one checks the passwords. All arguments are
 * borrowed. */
enum gz_err process_people_open(const struct config *c, struct db_pool *pool,
                                const struct vault *identity);
/* Shuts down staff sign-in. Call after closing the listeners. */
void        process_people_close(void);
