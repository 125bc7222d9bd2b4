/* The supervisor's page, as data/api/pages/court/late.json describes it. Its rows are the tier
 * below his: cities for a high court, courts for an intermediate one, and else the staff. */
#pragma once
#include "app/court/court_desk.h"

enum { LATE_LIST_MAX = 50 };

/* Which number's suits are listed. */
struct late_choice {
    const char *kind; /* NULL: "late" */
    const char *row;  /* a row's name; NULL: all rows */
    size_t      skip, rows_max;
};
/* GZ_MALFORMED, with *why: there is no such kind. */
enum gz_err late_page(const struct court_desk *d, const struct late_choice *choice, json_t **out,
                      struct buf *why);
