/* Lists the tasks that an appeal creates for the staff of the court of first instance. */
#pragma once
#include "app/court/desk/case_next_steps.h"

/* Appends the tasks of the case's appeals to `steps`. A failed allocation is flagged in
 * steps->pool, which the caller checks. */
void appeal_add_next_steps(const struct decoded_suit *c, struct next_steps *steps);
