/* The property of all cases that a user may see, by the day on which its freeze ends. It is read
 * from the deadline cache. */
#pragma once
#include "app/litigation/report/shown_property.h"
#include "app/litigation/report/suit_snapshot_for_reports.h"

enum property_selection {
    PROPERTY_ALL,
    PROPERTY_FROZEN,
    PROPERTY_LAPSED,
    PROPERTY_UNFROZEN, /* and still the debtor's */
    PROPERTY_AT_AUCTION,
    PROPERTY_SELECTIONS
};
struct listed_property {
    struct shown_property           shown;
    const char                     *reference;
    const struct suit_report_entry *suit; /* NULL if the suit has left the cache meanwhile */
    int64_t                         rank;
};
struct property_report {
    struct listed_property    **all; /* the rows of the page */
    size_t                      n;
    size_t                      counts[PROPERTY_SELECTIONS];
    struct suit_report_snapshot suits;
    struct memory_pool          pool;
};
void property_report_fini(struct property_report *list); /* Wipes and frees; use with DEFER. */

struct property_page {
    enum property_selection selection;
    size_t                  skipped_n, rows_max;
};
/* `from` needs only its caches, its user and its day. */
enum gz_err property_report_read(struct suit_report_query from, struct property_page page,
                                 struct property_report *out);
