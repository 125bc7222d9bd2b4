/* Adds up the figures of suits for a report, in total or by month, sub-branch, officer or court. */
#pragma once
#include "app/litigation/report/suit_snapshot_for_reports.h"

struct report_group_totals {
    struct report_group_key_and_name group;
    /* The group's summed amounts and median durations. A duration is FIGURE_ABSENT if none of the
     * group's suits has completed that stage. */
    int64_t                          values[SUIT_FIGURES_N];
};
struct report_group_totals_list {
    struct report_group_totals *all; /* sorted by group key; allocated in the suits' pool */
    size_t                      n;
};
/* Groups the suits by `grouping` (month, sub-branch, officer or court) and makes one report line
 * for each group. Reorders the suits. */
enum gz_err report_sum_suit_figures_by_group(struct suit_report_snapshot     *suits,
                                             enum report_grouping             grouping,
                                             struct report_group_totals_list *out);
enum gz_err report_sum_figures_of_all_suits(const struct suit_report_snapshot *suits,
                                            struct report_group_totals        *out);
