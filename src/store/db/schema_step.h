/* Checks that a migration step lets the previous program version keep running next to the new one.
 * The rules apply to all steps after the early ones (struct schema). A step is written in SQLite's
 * dialect and runs on both engines. It may only add:
 * - new tables, with any indexes, triggers and rows;
 * - to existing tables: nullable columns or columns with a default, values for those columns,
 *   non-unique indexes, and triggers that reject nothing.
 * The new program must tolerate rows that the older one adds without the new data.
 *
 * A step does not drop an obsolete table, TABLE.COLUMN, index or trigger. It names it in a line
 * `-- outdates NAME`, and the program must stop using it. A later release's step may then drop it,
 * which locks out programs older than that line. No I/O. */
#pragma once
#include "base/err.h"
#include "store/db/schema.h"

/* Checks that migration step number `version`, counted from 1, only adds to the schema or drops
 * what an earlier step declared obsolete. GZ_MALFORMED: it does more. *oldest receives the lowest
 * schema version that a program must support to keep running after this step. */
enum gz_err schema_step_check(const struct schema *schema, uint64_t version, uint64_t *oldest);
