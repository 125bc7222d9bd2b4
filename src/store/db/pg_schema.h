/* The tables on PostgreSQL. They have no list of steps of their own: SQLite runs the early steps in
 * memory, and what it then has is translated. Later steps run on both (schema_step.h). */
#pragma once
#include "store/db/db.h"

/* Whose tables the database has: the application id of their schema; 0: there are none. */
enum gz_err pg_schema_owner(struct db *db, uint64_t *application_id);
/* The others within a transaction. The tables of the early steps, of db and its identity store. */
enum gz_err pg_schema_make(struct db *db);
/* A script in SQLite's words, on the tables of this handle. */
enum gz_err pg_schema_run(struct db *db, struct bytes script);
/* As db_check, at any time. Reading a page checks its sum; indexes are left to pg_amcheck. */
enum gz_err pg_schema_check(struct db *db, struct buf *why);
