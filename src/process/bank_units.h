/* A bank's settings that decide which sub-branch reaches a loan. */
#pragma once
#include "host/config.h"

/* Makes them known to all permits. A wrong entry is reported on standard error. */
enum gz_err bank_units_configure(const struct config *config);
