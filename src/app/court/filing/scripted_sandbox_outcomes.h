/* Scripted outcomes, so that a filer can test its program without a clerk or a case system. If the
 * acceptance rules set `sandbox`, a suit's `batch` may select a script: sandbox:accept,
 * sandbox:fee_unpaid, sandbox:conclude, or sandbox:life, which goes through the docket codes up to
 * the end of enforcement. */
#pragma once
#include "app/court/court_platform_context.h"

/* Runs the next step for each scripted suit that has changed since the change number
 * *change_cursor, and advances that number. */
enum gz_err sandbox_script_run_next_steps(const struct court *c, struct db *db,
                                          uint64_t *change_cursor);
