/* Holds the setting that requires every staff member to use a personal, real-name account (`people:
 * named`). It can be switched on while the process runs. Thread-safe. */
#pragma once

bool people_are_named(void);
void individual_staff_logins_set_required(bool is_on);
