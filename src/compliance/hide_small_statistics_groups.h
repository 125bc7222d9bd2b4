/* Decides which groups of a statistic are too small to be shown. Pure. */
#pragma once
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { GROUP_PERSONS_MIN = 5 };

/* Decides which of the n groups of a statistic to hide: those with too few persons, and one more if
 * subtracting the shown groups from the total would reveal a small group. Returns whether the total
 * may be shown. */
bool statistics_hide_small_groups(const int64_t *group_sizes, size_t n, bool *is_hidden);
