/* An amount in fen on a day, which is counted since 1970. Pure. */
#pragma once
#include <stddef.h>
#include <stdint.h>

struct dated_sum {
    int32_t day;
    int64_t amount;
};
struct dated_sums {
    struct dated_sum *all;
    size_t            n;
};
