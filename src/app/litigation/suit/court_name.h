/* Looks up courts' names in the list of courts that the bank last downloaded. */
#pragma once
#include "store/litigation/bank_sync_state_with_court.h"

enum { COURT_NAME_MAX = 192 };

/* Gets the name for a court code such as 鲁9902. If the downloaded list of courts lacks the code,
 * the code itself is used as the name. */
void court_name_from_code(const struct court_sync_state *f, struct bytes code,
                          char name[COURT_NAME_MAX + 1]);
/* Gets the name of the court that hears appeals from the court `lower_court_name`, or "" if
 * unknown. The appellate court's code is the longest prefix of the lower court's code: 鲁99 for
 * 鲁9902. */
void court_name_of_appellate_court(const struct court_sync_state *f, struct bytes lower_court_name,
                                   char out[COURT_NAME_MAX + 1]);
