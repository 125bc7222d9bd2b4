/* Days and money between what courts send and what lists show. */
#pragma once
#include <jansson.h>

#include "base/date.h"
#include "base/money.h"

/* The moment's day in Beijing; year 0 for 0 and before. */
struct date board_day(int64_t s);
/* A member that says a day, or a moment, of what a court has sent; year 0 where it does not. */
struct date board_date(const json_t *object, const char *member);
