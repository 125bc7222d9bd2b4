/* Decides which groups of a statistic are too small to be shown. Pure. */
#pragma once
#include <stdbool.h>
#include <stddef.h>
#include <stdint.h>

enum { GROUP_PERSONS_MIN = 5 };

/* Sets is_hidden[i] for each of the n groups, so that the total minus the groups shown identifies
 * nobody. Returns whether the total may be shown. */
bool small_groups_hide(const int64_t *persons, size_t n, bool *is_hidden);
