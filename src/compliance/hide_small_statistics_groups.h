/* Decides which groups in a statistic have too few persons to be shown anonymously. */
#pragma once
#include <stddef.h>
#include <stdint.h>

enum { GROUP_PERSONS_MIN = 5 };

/* Decides which groups of a statistic to hide because they have too few persons. One more group is
 * hidden if a small one could be worked out from the total. Returns whether the total may be
 * shown. */
bool statistics_hide_small_groups(const int64_t *group_sizes, size_t n, bool *is_hidden);
