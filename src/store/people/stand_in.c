#include "store/people/stand_in.h"

#include <stdio.h>

static const struct {
    enum role own;
    enum act  act;
    enum role assumed;
} duties[] = {
    {ROLE_OFFICER, ACT_ACCOUNT_READ, ROLE_SECURITY},
    {ROLE_OFFICER, ACT_ACCOUNT_ASK, ROLE_SECURITY},
    {ROLE_OFFICER, ACT_BACKUP, ROLE_OPERATOR},
    {ROLE_REVIEWER, ACT_ACCOUNT_READ, ROLE_OPERATOR},
    {ROLE_REVIEWER, ACT_ACCOUNT_ALLOW, ROLE_OPERATOR},
    {ROLE_REVIEWER, ACT_BACKUP, ROLE_OPERATOR},
};

static char           logins[STAND_INS_MAX][ACCOUNT_NAME_MAX + 1];
static _Atomic size_t logins_n;

void stand_in_appoint(const char *login)
{
    assert(logins_n < STAND_INS_MAX);
    (void)snprintf(logins[logins_n], sizeof logins[0], "%s", login);
    logins_n++;
}

void stand_in_end_all(void)
{
    logins_n = 0;
}

static bool is_appointed(const struct account *a)
{
    for (size_t i = 0; i < logins_n; i++)
        if (strcmp(logins[i], a->name) == 0) return true;
    return false;
}

enum role stand_in_role(const struct account *a, enum act act)
{
    if (!is_appointed(a)) return a->role;
    for (size_t i = 0; i < COUNT_OF(duties); i++)
        if (duties[i].own == a->role && duties[i].act == act) return duties[i].assumed;
    return a->role;
}
