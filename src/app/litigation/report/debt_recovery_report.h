/* Builds the debt recovery report for a period by adding up payments and other events. It can also
 * list the events behind any one sum. The results are allocated in the memory pool of the reported
 * suits. */
#pragma once
#include "app/litigation/report/events_for_debt_recovery_report.h"

enum recovery_report_grouping {
    RECOVERY_BY_MONTH,
    RECOVERY_BY_BRANCH,
    RECOVERY_BY_OFFICER,
    RECOVERY_BY_STAGE,
    RECOVERY_GROUPINGS_N
};

/* One row of the debt recovery report, such as the figures for one month or one stage of
 * litigation. The group's key is a month such as "2026-01", or the code of the stage or
 * sub-stage. */
struct recovery_report_line {
    struct report_group_key_and_name    group;
    struct debt_recovery_report_figures figures;
};
struct recovery_report_lines {
    struct recovery_report_line *all;
    size_t                       n;
};
struct recovery_report {
    struct debt_recovery_report_figures total;
    /* The totals since the first day of the month, and of the year, in which the period ends. */
    struct debt_recovery_report_figures month_so_far, year_so_far;
    /* The fen of cash in each month, from January of the year before that one to the period's end.
     */
    int64_t                             monthly_cash[24];
    bool is_month_unknown[24]; /* Some suit's cash of that month is unknown. */
    /* The report's rows, grouped by month, stage, officer and so on. Months and stages are in their
     * natural order, and no month is skipped. A month's recovery rate is as of the month's end.
     * Rows for officers have no recovery rate, because a suit may change hands between filing and
     * payment. */
    struct recovery_report_lines lines[RECOVERY_GROUPINGS_N];
};
/* Builds the report on recovered debts. The period should not reach past today, because each of its
 * months gets a line. */
enum gz_err recovery_report_build(struct recovery_report_input from, struct report_period period,
                                  struct recovery_report *out);

/* Identifies one cell of the debt recovery report, so that the events behind its sum can be listed.
 * Columns with cumulative totals are not supported. */
struct recovery_report_cell {
    struct report_period             period;
    enum debt_recovery_report_column figure;
    enum recovery_report_grouping
                grouping; /* what rows are grouped by; RECOVERY_GROUPINGS_N selects the total */
    const char *group_key;
};
struct recovery_event_list {
    struct debt_recovery_event         *all; /* newest first, then largest debt first */
    size_t                              n;
    struct debt_recovery_report_figures total;
};
enum gz_err recovery_list_events_in_cell(struct recovery_report_input from,
                                         struct recovery_report_cell  cell,
                                         struct recovery_event_list  *out);
