#include "app/litigation/board/board_value.h"

#include "base/beijing.h"
#include "base/time.h"

struct date board_day(int64_t s)
{
    return s <= 0 ? (struct date){0} : date_in_beijing((struct time){s, 0});
}
