#include "app/individual_staff_login_setting.h"

#include "store/people/stand_in.h"

static _Atomic bool are_people_named;

bool people_are_named(void)
{
    return are_people_named;
}

void individual_staff_logins_set_required(bool is_on)
{
    are_people_named = is_on;
    if (is_on) stand_in_end_all();
}
