/* The page on which a court supervisor sees overdue cases (data/api/pages/court/late.json). Its
 * table has one row per city at a high court, per lower court at an intermediate court, and per
 * staff member at a basic court. */
#pragma once
#include "app/court/court_staff_context.h"

enum { LATE_LIST_MAX = 50 };

/* Selects one cell of the table of overdue work. The page lists the suits that this cell counts. */
struct overdue_cell_selection {
    /* The name of the selected table column. NULL selects the column "late" (overdue filings). */
    const char *column;
    const char *row_name; /* The name of the selected table row. NULL: all rows. */
    size_t      skip, rows_max;
};
/* Builds the supervisor's page of overdue cases. GZ_MALFORMED, with a message in *why:
 * selection->column names no column. */
enum gz_err overdue_page_build_json(const struct court_staff_context    *d,
                                    const struct overdue_cell_selection *selection, json_t **out,
                                    struct buf *why);
