/* A flag that says whether the bank has ended the service, after which it accepts no records from
 * other systems. The flag is derived from the stored service exit case, and is kept in memory
 * because every incoming record checks it. */
#pragma once
#include <stdbool.h>

void stop_accepting_records_permanently(void);
bool intake_is_closed(void);
