/* SQLite's text is the only text of SQL; this makes PostgreSQL's of it. What a function can mend is
 * in pg_schema.c. No I/O. */
#pragma once
#include "base/buf.h"

/* Appends any piece of SQL, word by word. schema: put before its tables; NULL: none is. */
enum gz_err pg_dialect_words(struct bytes sql, const char *schema, struct buf *out);
/* Appends a statement. INSERT OR REPLACE becomes an update of the row with that primary key, so it
 * is not for a table with a trigger or a second unique key. */
enum gz_err pg_dialect_statement(struct bytes sql, const char *schema, struct buf *out);
