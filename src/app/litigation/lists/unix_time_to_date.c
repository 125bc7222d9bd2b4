#include "app/litigation/lists/unix_time_to_date.h"

#include "base/beijing.h"
#include "base/time.h"

struct date beijing_date_or_none(int64_t unix_seconds)
{
    return unix_seconds <= 0 ? (struct date){0} : date_in_beijing((struct time){unix_seconds, 0});
}
