/* A value that changes over time, stored as a list of periods. Each period's value applies from its
 * first day until the next period begins. Pure. */
#pragma once
#include "base/arena.h"

struct value_timeline_period {
    int32_t first_day; /* days since 1970-01-01 */
    int64_t value;
};
struct value_timeline {
    struct value_timeline_period
          *periods; /* sorted by day; adjacent periods have different values */
    size_t n, cap;
};

/* Allocates space for periods_max periods. Returns false if the arena is full. */
bool    value_timeline_init(struct value_timeline *h, size_t periods_max, struct arena *arena);
/* Sets the value from this day on. Call it in date order; the last call for a day wins. */
void    value_timeline_set_from_day(struct value_timeline *h, int32_t day, int64_t value);
/* Returns the index of the period that contains `day`, which must not be before the first
 * period. */
size_t  value_timeline_period_index(const struct value_timeline *h, int32_t day);
int64_t value_timeline_value_on_day(const struct value_timeline *h, int32_t day);
