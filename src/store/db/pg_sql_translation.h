/* Translates the program's SQL, which is written only in SQLite's dialect, to PostgreSQL's.
 * pg_schema.c covers the differences that an SQL function can bridge. No I/O. */
#pragma once
#include "base/buf.h"

/* Translates any SQL fragment token by token and appends it. Unless schema is NULL, table names are
 * prefixed with it. */
enum gz_err pg_translate_sql_fragment(struct bytes sql, const char *schema, struct buf *out);
/* Translates a whole statement and appends it. INSERT OR REPLACE becomes an upsert on the primary
 * key, so do not use it on a table with a trigger or a second unique key. */
enum gz_err pg_translate_sql_statement(struct bytes sql, const char *schema, struct buf *out);
