/* What a court is called, by the courts' rules as the bank has read them last. */
#pragma once
#include "store/litigation/court_feed.h"

enum { COURT_NAME_MAX = 192 };

/* code: 鲁9902. The code itself where the rules do not know it. */
void court_name_of(const struct court_feed *f, struct bytes code, char name[COURT_NAME_MAX + 1]);
/* The court that hears appeals against the one of this name: its code is the longest with which the
 * other's begins, 鲁99. "": the rules do not tell. */
void court_name_above(const struct court_feed *f, struct bytes name,
                      char above[COURT_NAME_MAX + 1]);
