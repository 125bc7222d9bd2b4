/* The lines of a report: the figures of its suits, added up by group. */
#pragma once
#include "app/litigation/report/reported_suits.h"

struct report_line {
    struct report_group group;
    int64_t values[SUIT_FIGURES_N]; /* days are FIGURE_ABSENT until a suit has passed that stage */
};
struct report_lines {
    struct report_line *all; /* by key; in the pool of the suits */
    size_t              n;
};
/* Changes the order of the suits. */
enum gz_err report_lines_of(struct reported_suits *suits, enum report_axis axis,
                            struct report_lines *out);
enum gz_err report_total_of(const struct reported_suits *suits, struct report_line *out);
