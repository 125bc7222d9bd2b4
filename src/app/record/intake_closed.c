#include "app/record/intake_closed.h"

static _Atomic int64_t closed_day; /* in days since 1970; 0 while the service runs */

void intake_close(struct date on)
{
    closed_day = date_to_days(on);
}

bool intake_is_closed(void)
{
    return closed_day != 0;
}

struct date intake_closed_on(void)
{
    return intake_is_closed() ? date_of_days(closed_day) : (struct date){0};
}
