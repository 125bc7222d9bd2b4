/* A script of the schema in SQLite's words becomes one in PostgreSQL's: tables, indexes, triggers,
 * added columns, and the statements that fill them. No I/O. */
#pragma once
#include "base/buf.h"

/* Appends it, to be run with `schema` first on the search path. Foreign keys come at its end, so
 * tables may stand in any order. */
enum gz_err pg_definition_script(struct bytes script, const char *schema, struct buf *out);
