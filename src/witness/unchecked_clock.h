/* The clock of a bank alone. It has no peers to ask, and its times are only its own statement. */
#pragma once
#include "witness/witness_clock.h"

/* Opens a check that always trusts the clock. Close it with witness_clock_close. */
enum gz_err unchecked_clock_open(struct witness_clock_check **out);
/* The same bank after a court has joined. A court that answers can still show the clock to be
 * wrong, but its silence stops nothing. Call this before other threads use the clock. */
void        unchecked_clock_allow_silence(struct witness_clock_check *c);
