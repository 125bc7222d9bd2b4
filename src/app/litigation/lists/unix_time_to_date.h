/* Converts stored timestamps to the dates that lists show. */
#pragma once
#include "base/date.h"
#include "base/money.h"

/* Returns the date in Beijing of a Unix time. For a time <= 0 it returns no date (year 0). */
struct date beijing_date_or_none(int64_t unix_seconds);
