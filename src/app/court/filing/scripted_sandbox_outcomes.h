/* Simulates a court's decisions in a sandbox, so that a filer can test its software without court
 * staff. This works only if the court's filing rules set `sandbox`. A suit chooses the simulated
 * outcome by setting its field `batch` to sandbox:accept, sandbox:fee_unpaid, sandbox:conclude, or
 * sandbox:life (a whole case, including enforcement). */
#pragma once
#include "app/court/court_platform_context.h"

/* Runs the next step of the test script in each sandbox suit that has changed since the last call.
 * *change_cursor remembers how far that call got. */
enum gz_err sandbox_script_run_next_steps(const struct court *c, struct db *db,
                                          uint64_t *change_cursor);
