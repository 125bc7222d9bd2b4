/* An in-memory flag that is set once the bank has shut down this service for good. Records from
 * other systems are then refused. The flag saves a database query for each incoming record. */
#pragma once
#include <stdbool.h>

void stop_accepting_records_permanently(void);
bool intake_is_closed(void);
