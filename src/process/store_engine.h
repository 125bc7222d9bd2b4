/* Records which database engine, SQLite or PostgreSQL, holds the data of a bank or court platform.
 * A marker file in the data folder names the engine, and a migration takes effect by replacing that
 * file. The configuration alone is not enough: if someone just added or removed database_url, the
 * process would run on an empty or old database. */
#pragma once
#include "host/config.h"

#define STORE_ENGINE_FILE "database-engine"

enum store_engine { STORE_NOWHERE, STORE_SQLITE, STORE_POSTGRES };
/* Parses "sqlite" or "postgres". Any other text gives STORE_NOWHERE. */
enum store_engine store_engine_decode(struct bytes word);
enum store_engine store_engine_configured(const struct config *c);

/* Reads the file that names the database engine in use. Without that file, the result is
 * STORE_SQLITE if the file in the setting `database` exists, and STORE_NOWHERE otherwise. */
enum gz_err store_engine_find(const struct config *c, enum store_engine *out, struct buf *why);
/* Finds out which database engine holds the data. Returns GZ_CONFLICT, with the remedy in *why, if
 * the configuration names the other engine. */
enum gz_err store_engine_check(const struct config *c, enum store_engine *out, struct buf *why);
enum gz_err store_engine_note(const struct config *c, enum store_engine engine, struct buf *why);

/* The modes of store_engine_lock. Moving the data between SQLite and PostgreSQL takes the exclusive
 * lock, so that no waiting writer can write to the old database after the move. A lock lasts until
 * the process ends; a conflict gives GZ_CONFLICT with the reason in *why. */
enum store_lock_mode { STORE_SHARED, STORE_EXCLUSIVE };
enum gz_err store_engine_lock(const struct config *c, enum store_lock_mode use, struct buf *why);
