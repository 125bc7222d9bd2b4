#include "compliance/user_roles.h"

#include <string.h>

static const struct {
    const char *name, *label;
    bool        is_program;
} roles[ROLES] = {
    [ROLE_NOBODY] = {"nobody", "未登录", false},
    [ROLE_OFFICER] = {"officer", "经办", false},
    [ROLE_REVIEWER] = {"reviewer", "复核", false},
    [ROLE_CLERK] = {"clerk", "立案人员", false},
    [ROLE_JUDGE] = {"judge", "法官", false},
    [ROLE_BORROWER] = {"borrower", "借款人", false},
    [ROLE_CALLER] = {"caller", "接入系统", true},
    [ROLE_FILER] = {"filer", "申请人", true},
    [ROLE_ROBOT] = {"robot", "机器人", true},
    [ROLE_OPERATOR] = {"operator", "运维岗", false},
    [ROLE_CHIEF] = {"chief", "负责人", false},
    [ROLE_PARTY] = {"party", "当事人", false},
    [ROLE_TIMER] = {"timer", "系统", true},
    [ROLE_PROTECTION] = {"protection", "消保岗", false},
    [ROLE_TREASURER] = {"treasurer", "财务岗", false},
    [ROLE_SECURITY] = {"security", "安全管理员", false},
    [ROLE_AUDITOR] = {"auditor", "审计管理员", false},
    [ROLE_SUPERVISOR] = {"supervisor", "审判管理", false},
};

/* Returns "" for an unknown role, which an account created by a later version may have. */
const char *role_name(enum role r)
{
    return r < ROLES ? roles[r].name : "";
}

const char *role_label(enum role r)
{
    return r < ROLES ? roles[r].label : "";
}

bool role_is_automated_client(enum role r)
{
    return r < ROLES && roles[r].is_program;
}

bool role_is_bank_staff(enum role r)
{
    return r < ROLES && ((unsigned)ROLES_OF_STAFF >> r & 1U) != 0;
}

bool role_is_customer_or_party(enum role r)
{
    return r == ROLE_BORROWER || r == ROLE_PARTY;
}

bool role_is_branch_wide(enum role r)
{
    return r == ROLE_PROTECTION || r == ROLE_TREASURER || r == ROLE_CHIEF || r == ROLE_OPERATOR ||
           r == ROLE_SECURITY || r == ROLE_AUDITOR;
}

enum gz_err role_parse_account_role(const char *name, enum role *out)
{
    for (enum role r = ROLE_OFFICER; r < ROLES; r++) {
        if (roles[r].is_program || r == ROLE_PARTY || strcmp(roles[r].name, name) != 0) continue;
        *out = r;
        return GZ_OK;
    }
    return GZ_MALFORMED;
}
