/* The databases and vaults that a bank's configuration names, for the process itself and for the
 * commands that work while it stands still. */
#pragma once
#include "app/evidence/destroy_order.h"
#include "host/config.h"
#include "process/process_config.h"
#include "process/store_engine.h"
#include "store/db/db_pool.h"
#include "store/db/db_server.h"
#include "vault/vault.h"

/* Borrowed from c. */
struct db_server process_database_server(const struct config *c);
/* The same, with this installation's home and the epoch of its lease. */
struct db_server process_home_server(const struct config *c);
/* Databases that this process opens from now on check this epoch in each transaction (pair.h). */
void             process_fence_store(int64_t epoch);
/* Reads the configuration of a bank or of a platform. */
enum gz_err      process_read_either_config(const char *path, struct config **out, struct buf *why);

/* Both stores of a bank or a platform on this engine, wherever the data is. As db_open and
 * db_server_open; DB_LOOK is for a server only. */
enum gz_err process_open_engine(const struct config *c, enum store_engine engine,
                                enum db_access how, struct db **out, struct buf *why);
/* Likewise on the configured one, past the journal. GZ_CONFLICT: the data is elsewhere. */
enum gz_err process_open_store(const struct config *c, enum db_access how, struct db **out,
                               struct buf *why);
/* True only where it is certain that there is none; whatever else is wrong, opening tells. */
bool        process_lacks_database(const struct config *c);

/* process_open_store for a service that is starting: made where missing, with its journal. The
 * previous version can still take it back (store/db/migration.h). */
enum gz_err process_open_for_start(const struct config *c, struct db **out, struct buf *why);
/* process_wait for a service whose start has succeeded. It first locks out older versions. */
int         process_serve_store(struct db_pool *pool);
/* process_open_for_start for a command that may store something, which locks them out at once. */
enum gz_err process_open_database(const struct config *c, struct db **out, struct buf *why);
/* As vaults_open, but the caller closes them after an error too. From then on a server is known to
 * have the data (store_engine.h). */
enum gz_err process_open_vaults(const struct config *c, struct db *db, struct vault *out[SIDES],
                                struct buf *why);
/* Likewise, and changes nothing. GZ_MISSING: db has never had them. */
enum gz_err process_look_at_vaults(const struct config *c, struct db *db, struct vault *out[SIDES],
                                   struct buf *why);
/* The list operators. GZ_MALFORMED with *why: an entry is no operator's public key. */
enum gz_err process_read_operators(const struct config *c, struct key out[DESTROY_OPERATORS_MAX],
                                   size_t *n, struct buf *why);
/* Borrowed from c. It also tells the object store whether a pair owns the originals. */
void        process_vault_options(const struct config *c, struct vault_options out[SIDES]);

struct master_source process_master_source(const struct config *c, enum vault_side side);
