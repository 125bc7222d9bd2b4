/* The reminders about accounts that appear at the top of every staff page. */
#pragma once
#include <jansson.h>

#include "store/people/staff_account_lifecycle.h"

/* Appends the user's reminders to the array. Everyone sees the last week's emergency resets,
 * approvers see pending requests, and the security administrator sees locked accounts. An account
 * that predates real-name accounts (`people: named`) sees its expiry date. */
enum gz_err staff_add_account_reminders(struct db *db, const struct account *user, struct time now,
                                        json_t *list);
