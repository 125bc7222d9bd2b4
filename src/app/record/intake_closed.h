/* Whether the bank has ended the service, after which it records nothing that other systems send.
 * The flag is in memory, because every record asks. The exit's case is what lasts. */
#pragma once
#include <stdbool.h>

void intake_close_for_good(void);
bool intake_is_closed(void);
