/* What a court's staff see of the defendants: in one case, and as the clerk's list of work. The
 * answers are described in data/api/pages/court/defendants.json. */
#pragma once
#include "app/court/desk/contest.h"

/* A new Defendants. */
enum gz_err defendants_page(const struct contest *c, json_t **out);
/* A new Forwards: what must be served, forwarded or allowed, the earliest deadline first. */
enum gz_err defendants_forward_list(const struct court_desk *d, size_t group_max, json_t **out);
