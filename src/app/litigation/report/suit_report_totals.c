#include "app/litigation/report/suit_report_totals.h"

#include <stdckdint.h>
#include <stdlib.h>
#include <string.h>

static int compare_day_counts(const void *a, const void *b)
{
    const int64_t x = *(const int64_t *)a, y = *(const int64_t *)b;
    return x < y ? -1 : x > y;
}

/* Adds up each figure over the suits, but takes the median of durations. For an even number of
 * suits the higher middle value is taken, so that the median is some suit's real duration. */
static enum gz_err sum_suit_figures(struct suit_report_entry *const *suits, size_t n,
                                    struct report_group_totals *out)
{
    int64_t *days = calloc(n + 1, sizeof *days);
    if (days == NULL) return GZ_MEMORY;
    for (size_t figure = 0; figure < SUIT_FIGURES_N; figure++) {
        const bool is_median = figure_shapes[figure].unit == FIGURE_IN_DAYS;
        size_t     days_n = 0;
        int64_t    sum = 0;
        for (size_t i = 0; i < n; i++) {
            const int64_t value = suits[i]->figures.values[figure];
            if (value == FIGURE_ABSENT) continue;
            if (is_median) days[days_n++] = value;
            else if (ckd_add(&sum, sum, value)) sum = INT64_MAX;
        }
        qsort(days, days_n, sizeof *days, compare_day_counts);
        out->values[figure] = !is_median ? sum : days_n == 0 ? FIGURE_ABSENT : days[days_n / 2];
    }
    free(days);
    return GZ_OK;
}

enum gz_err report_sum_figures_of_all_suits(const struct suit_report_snapshot *suits,
                                            struct report_group_totals        *out)
{
    out->group = (struct report_group_key_and_name){"", ""};
    return sum_suit_figures(suits->all, suits->n, out);
}

static int compare_group_keys(const void *a, const void *b, void *ctx)
{
    const enum report_grouping axis = *(const enum report_grouping *)ctx;
    return strcmp((*(struct suit_report_entry *const *)a)->groups[axis].key,
                  (*(struct suit_report_entry *const *)b)->groups[axis].key);
}

enum gz_err report_sum_suit_figures_by_group(struct suit_report_snapshot     *suits,
                                             enum report_grouping             grouping,
                                             struct report_group_totals_list *out)
{
    struct suit_report_entry **all = suits->all;
    if (suits->n > 0) qsort_r((void *)all, suits->n, sizeof(void *), compare_group_keys, &grouping);
    for (size_t first = 0, end = 0; first < suits->n; first = end) {
        struct report_group_totals line = {.group = all[first]->groups[grouping]};
        while (end < suits->n && strcmp(all[end]->groups[grouping].key, line.group.key) == 0) end++;
        TRY(sum_suit_figures(all + first, end - first, &line));
        POOL_APPEND(&suits->pool, *out, &line);
    }
    return pool_check_for_failed_allocation(&suits->pool);
}
