/* A flag that says whether the bank has shut down this service, after which it accepts no records
 * from other systems. The flag follows from the shutdown procedure's state in the database, and is
 * kept in memory because every incoming record checks it. */
#pragma once
#include <stdbool.h>

void stop_accepting_records_permanently(void);
bool intake_is_closed(void);
