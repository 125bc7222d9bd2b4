/* Simulates a court's decisions, so that a filer can test its program without court staff. If the
 * acceptance rules set `sandbox`, a suit selects a script in its field `batch`: sandbox:accept,
 * sandbox:fee_unpaid, sandbox:conclude, or sandbox:life (a whole case, up to the end of
 * enforcement). */
#pragma once
#include "app/court/court_platform_context.h"

/* Runs the next step of the test script in each sandbox suit that has changed since the last call.
 * *change_cursor remembers how far that call got. */
enum gz_err sandbox_script_run_next_steps(const struct court *c, struct db *db,
                                          uint64_t *change_cursor);
