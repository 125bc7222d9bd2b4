/* Whether this process works under named accounts. Any thread may ask. The mode can begin while the
 * process runs: people_refresh (app/people/second_factor.h) reads it from the database. */
#pragma once
#include <stdbool.h>

bool people_are_named(void);
void named_mode_set(bool is_on);
