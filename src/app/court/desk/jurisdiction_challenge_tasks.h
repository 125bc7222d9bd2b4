/* Lists the tasks for court staff that follow from a challenge to jurisdiction and from the ruling
 * on it. */
#pragma once
#include "app/court/desk/case_next_steps.h"

/* Whether the docket has an undecided challenge to jurisdiction. A challenge that the clerk has not
 * yet forwarded does not count, because it appears in the clerk's own task list. */
bool jurisdiction_challenge_is_pending(const struct court_case_progress *c);
/* Appends the pending tasks about jurisdiction to `steps`. Returns true if the trial has to wait
 * for them. A failed allocation is flagged in steps->pool. */
bool jurisdiction_challenge_add_tasks(const struct decoded_suit *c, struct next_steps *steps);
