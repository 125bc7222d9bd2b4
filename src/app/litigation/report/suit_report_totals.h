/* The lines of a report: the figures of its suits, added up by group. */
#pragma once
#include "app/litigation/report/suit_snapshot_for_reports.h"

struct report_group_totals {
    struct report_group_label group;
    /* The group's figures. A duration is FIGURE_ABSENT if no suit has completed the measured
     * stage. */
    int64_t                   values[SUIT_FIGURES_N];
};
struct report_group_totals_list {
    struct report_group_totals *all; /* sorted by group key; allocated in the suits' pool */
    size_t                      n;
};
/* Groups the suits by `grouping` (month, sub-branch, officer or court) and makes one report line
 * for each group. Reorders the suits. */
enum gz_err report_total_suits_by_group(struct suit_report_snapshot     *suits,
                                        enum report_grouping             grouping,
                                        struct report_group_totals_list *out);
enum gz_err report_total_of_suits(const struct suit_report_snapshot *suits,
                                  struct report_group_totals        *out);
