/* What a step behind the early ones may do, so that the program before it can go on beside the
 * newer one. It is written once, in SQLite's words, and runs on both engines. It only adds:
 * - tables, with any indexes, triggers and rows;
 * - to older tables: columns that may be NULL or have a default, values for these, indexes that are
 *   not unique, triggers that refuse nothing.
 * The older program goes on adding rows that know nothing of this, which the newer one has to bear.
 * What it makes needless stays, and is named in a line `-- outdates NAME`: a table, TABLE.COLUMN,
 * an index or a trigger. From then on the program must not use it. A step of a later release may
 * drop it, and so shuts out the programs from before that line. No I/O. */
#pragma once
#include "base/err.h"
#include "store/db/schema.h"

/* *oldest: how many steps a program has to know to go on after this one, which is counted from 1.
 * GZ_MALFORMED: it does something else. */
enum gz_err schema_step_check(const struct schema *schema, uint64_t version, uint64_t *oldest);
