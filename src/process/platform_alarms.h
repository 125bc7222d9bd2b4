/* The alarms of the courts' platform: those of a bank's records, and of its own receipts. */
#pragma once
#include "app/court/court.h"
#include "process/alarm_probes.h"

enum gz_err platform_alarms_open(const struct config *config, struct court *court,
                                 struct bank_alarms *out);
