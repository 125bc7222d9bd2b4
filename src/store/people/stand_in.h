/* Stand-ins (兼任) for the administrators that a new bank does not have yet. An officer who is
 * named in the setting `stand_ins` requests accounts, a reviewer who is named there approves them,
 * and both make backups. It therefore still takes two people to open an account. */
#pragma once
#include "store/people/user_account.h"

enum { STAND_INS_MAX = 2 };

/* Call this before any thread checks a permission. The login name is copied. */
void stand_in_appoint(const char *login);
/* Real-name management brings its own administrators, and ends all standing in. Thread-safe. */
void stand_in_end_all(void);

/* Returns the role in which the account does `act`. That is its own role, unless it stands in. */
enum role stand_in_role(const struct account *a, enum act act);
