/* Adds up the events of debt recovery (debt_recovery_event.h) for a period, and lists the events
 * that make up one sum. The results are allocated in the memory pool of the reported suits. */
#pragma once
#include "app/litigation/report/debt_recovery_event.h"

enum recovery_report_grouping {
    RECOVERY_BY_MONTH,
    RECOVERY_BY_BRANCH,
    RECOVERY_BY_OFFICER,
    RECOVERY_BY_STAGE,
    RECOVERY_GROUPINGS_N
};

/* One line of the report: a group and its figures. A month's group key is like "2026-01". For a
 * stage of a suit, the key is the code of the stage or of its sub-stage. */
struct recovery_report_line {
    struct report_group_label group;
    struct recovery_figures   figures;
};
struct recovery_report_lines {
    struct recovery_report_line *all;
    size_t                       n;
};
struct recovery_report {
    struct recovery_figures      total;
    /* The totals since the first day of the month, and of the year, in which the period ends. */
    struct recovery_figures      month_so_far, year_so_far;
    /* The report's lines for each grouping. Months and suit stages are in their natural order, and
     * no month is skipped. A month's recovery rate is as of the month's end. Officers have no
     * recovery rate, because a suit may change hands between filing and payment. */
    struct recovery_report_lines lines[RECOVERY_GROUPINGS_N];
};
/* Builds the report on recovered debts. The period should not reach past today, because each of its
 * months gets a line. */
enum gz_err recovery_report_build(struct recovery_report_input from, struct report_period period,
                                  struct recovery_report *out);

/* Identifies one cell of the recovery report, so that the events behind its sum can be listed. The
 * figure must not be a cumulative one (SPAN_UNTIL). */
struct recovery_report_cell {
    struct report_period period;
    enum recovery_figure figure;
    enum recovery_report_grouping
                grouping; /* the grouping; RECOVERY_GROUPINGS_N selects the grand total */
    const char *group_key;
};
struct recovery_event_list {
    struct recovery_event  *all; /* newest first, then largest debt first */
    size_t                  n;
    struct recovery_figures total;
};
enum gz_err recovery_list_events_in_cell(struct recovery_report_input from,
                                         struct recovery_report_cell  cell,
                                         struct recovery_event_list  *out);
