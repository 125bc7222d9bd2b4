/* The days that lists show for stored moments. */
#pragma once
#include "base/date.h"
#include "base/money.h"

/* The moment's day in Beijing; year 0 for 0 and before. */
struct date board_day(int64_t s);
