/* Which engine has the data of a bank or a platform. The configuration alone is not believed: with
 * database_url merely added or removed, a process would go on from an empty or an old database. So
 * a file in its folder says it, and replacing that file is the moment at which a move counts. */
#pragma once
#include "host/config.h"

#define STORE_ENGINE_FILE "database-engine"

enum store_engine { STORE_NOWHERE, STORE_SQLITE, STORE_POSTGRES };
/* "sqlite" or "postgres"; any other word gives STORE_NOWHERE. */
enum store_engine store_engine_decode(struct bytes word);
enum store_engine store_engine_configured(const struct config *c);

/* What the file says. Without it: SQLite where `database` exists, else nowhere. */
enum gz_err store_engine_find(const struct config *c, enum store_engine *out, struct buf *why);
/* Likewise. GZ_CONFLICT with the remedy in *why: the other engine is configured. */
enum gz_err store_engine_check(const struct config *c, enum store_engine *out, struct buf *why);
enum gz_err store_engine_note(const struct config *c, enum store_engine engine, struct buf *why);

/* Until this process ends. A move has the lock alone, so that nobody who has waited for its
 * transaction writes on to the side that it has left. GZ_CONFLICT with *why: it is taken. */
enum store_use { STORE_SHARED, STORE_ALONE };
enum gz_err store_engine_lock(const struct config *c, enum store_use use, struct buf *why);
