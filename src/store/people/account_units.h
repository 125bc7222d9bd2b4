/* What this process knows about the sub-branches, for every permit that it makes. */
#pragma once
#include "compliance/closed_units.h"

struct account_units {
    struct closed_units closed;
};
/* The process fills it from its configuration before it starts any thread that reads it. */
struct account_units *account_units(void);
