/* Says whether staff must use individual real-name accounts (the setting `people: named`).
 * Thread-safe. The mode can be switched on while the process runs: people_refresh
 * (app/people/second_factor.h) reads it from the database. */
#pragma once
#include <stdbool.h>

bool people_are_named(void);
void individual_staff_logins_set_required(bool is_on);
