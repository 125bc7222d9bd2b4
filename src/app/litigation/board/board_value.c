#include "app/litigation/board/board_value.h"

#include "base/beijing.h"
#include "base/time.h"
#include "host/json_member.h"

struct date board_day(int64_t s)
{
    return s <= 0 ? (struct date){0} : date_in_beijing((struct time){s, 0});
}

struct date board_date(const json_t *object, const char *member)
{
    const struct bytes text = json_member_bytes(object, member);
    struct date        day = {0};
    struct time        moment;
    if (date_decode(text, &day) == GZ_OK) return day;
    if (time_decode(text, &moment) == GZ_OK) day = date_in_beijing(moment);
    return date_is_real(day) ? day : (struct date){0};
}
