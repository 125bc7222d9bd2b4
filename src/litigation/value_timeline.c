#include "litigation/value_timeline.h"

bool value_timeline_init(struct value_timeline *h, size_t periods_max, struct arena *arena)
{
    *h = (struct value_timeline){.periods = arena_array(arena, periods_max, sizeof *h->periods),
                                 .cap = periods_max};
    return h->periods != NULL;
}

void value_timeline_set_from_day(struct value_timeline *h, int32_t day, int64_t value)
{
    if (h->n > 0 && h->periods[h->n - 1].first_day == day) h->n--;
    if (h->n > 0 && h->periods[h->n - 1].value == value) return;
    assert(h->n < h->cap && (h->n == 0 || h->periods[h->n - 1].first_day < day));
    h->periods[h->n++] = (struct value_timeline_period){day, value};
}

size_t value_timeline_period_index(const struct value_timeline *h, int32_t day)
{
    size_t low = 0, high = h->n; /* invariant: periods[low].from <= day < periods[high].from */
    assert(h->n > 0 && h->periods[0].first_day <= day);
    while (high - low > 1) {
        const size_t middle = low + (high - low) / 2;
        if (h->periods[middle].first_day <= day) low = middle;
        else high = middle;
    }
    return low;
}

int64_t value_timeline_value_on_day(const struct value_timeline *h, int32_t day)
{
    return h->periods[value_timeline_period_index(h, day)].value;
}
