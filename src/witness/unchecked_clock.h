/* The clock of a bank alone. It has no peers to ask, and its times are only its own statement. */
#pragma once
#include "witness/witness_clock.h"

/* Opens a check that always trusts the clock. Close it with witness_clock_close. */
enum gz_err unchecked_clock_open(struct witness_clock_check **out);
