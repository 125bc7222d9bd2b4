/* Named mode and second factors, as a configuration and its database decide them together. Either
 * can begin named mode, and no configuration ends it. */
#pragma once
#include "host/config.h"
#include "store/db/db_pool.h"
#include "vault/vault.h"

/* For a command that works on the database. */
enum gz_err process_people_are_named(const struct config *c, struct db *db, bool *out);
/* Names the installation in the authenticator entries that are made from now on. */
enum gz_err process_people_name_issuer(const struct config *c);
/* For a bank or a platform, before it has listeners. Stores named mode if only the file has it.
 * The pool and the vault are borrowed. */
enum gz_err process_people_open(const struct config *c, struct db_pool *pool,
                                const struct vault *identity);
