/* The reminders about accounts that appear at the top of every staff page. */
#pragma once
#include <jansson.h>

#include "store/people/staff_account_lifecycle.h"

/* Appends reminders about staff accounts to `list`: recent emergency resets for everyone, pending
 * requests for approvers, and locked accounts for the security administrator. A user whose account
 * lacks a real name is also told when the account expires. */
enum gz_err staff_add_account_reminders(struct db *db, const struct account *user, struct time now,
                                        json_t *list);
