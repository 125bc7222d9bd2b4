/* The cases that a judge or clerk works on, by what comes next in each (case_next.h). A judge has
 * those whose last `assigned` names him, and those that were given to nobody. */
#pragma once
#include "app/court/court_desk.h"

enum { CASE_LIST_GROUP_MAX = 300 }; /* rows of a group that are shown: those of the nearest days */

/* {"decide", "hearing", "others": each {"total", "rows"}; "today": how many hearings}: Cases of
 * data/api/pages/court/. */
enum gz_err case_list(const struct court_desk *d, size_t group_max, json_t **out);
