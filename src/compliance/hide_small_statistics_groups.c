#include "compliance/hide_small_statistics_groups.h"

static bool is_group_too_small_to_show(int64_t persons)
{
    return persons > 0 && persons < GROUP_PERSONS_MIN;
}

bool statistics_hide_small_groups(const int64_t *group_sizes, size_t n, bool *is_hidden)
{
    int64_t hidden = 0;
    size_t  smallest_shown = n;
    for (size_t i = 0; i < n; i++) {
        is_hidden[i] = is_group_too_small_to_show(group_sizes[i]);
        if (is_hidden[i]) hidden += group_sizes[i];
        else if (group_sizes[i] > 0 &&
                 (smallest_shown == n || group_sizes[i] < group_sizes[smallest_shown]))
            smallest_shown = i;
    }
    if (!is_group_too_small_to_show(hidden)) return true;
    if (smallest_shown == n) return false;
    is_hidden[smallest_shown] = true;
    return true;
}
