/* Raises the court platform's alarms: about its evidence records, as at a bank, and about filing
 * receipts that have not reached the chain. */
#pragma once
#include "app/court/court_platform_context.h"
#include "process/alarm_probes.h"

enum gz_err court_platform_alarms_open(const struct config *config, struct court *court,
                                       struct bank_alarms *out);
