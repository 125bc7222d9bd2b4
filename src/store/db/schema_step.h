/* Checks that a migration step only adds, so that the previous version can take the database back
 * if the new one fails to start (migration.h). The rules apply to all steps after the early ones
 * (struct schema). A step is written in SQLite's dialect and runs on both engines. It may add:
 * - new tables, with any indexes, triggers and rows;
 * - to existing tables: nullable columns or columns with a default, values for those columns,
 *   non-unique indexes, and triggers that reject nothing.
 * The new program must tolerate rows that the older one adds meanwhile. No I/O. */
#pragma once
#include "base/err.h"

/* GZ_MALFORMED: the step does more than that. */
enum gz_err schema_step_check(const char *step);
