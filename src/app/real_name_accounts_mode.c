#include "app/real_name_accounts_mode.h"

static _Atomic bool are_people_named;

bool people_are_named(void)
{
    return are_people_named;
}

void real_name_accounts_mode_set(bool is_on)
{
    are_people_named = is_on;
}
