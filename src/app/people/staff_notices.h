/* What a person is told about accounts at the top of every staff page. */
#pragma once
#include <jansson.h>

#include "store/people/staff.h"

/* Appends sentences to the array: rescues of the last week for everybody, requests for approvers,
 * locks for the security administrator, and the last day of an account from before. */
enum gz_err staff_notices_add(struct db *db, const struct account *who, struct time now,
                              json_t *list);
