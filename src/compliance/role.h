/* What somebody is at a door: one person has one account, with one role. Pure. */
#pragma once
#include <stdbool.h>

#include "base/err.h"

/* Those of accounts are stored by number: only add. */
enum role {
    ROLE_NOBODY = 0,   /* who has not said who he is */
    ROLE_OFFICER = 1,  /* 经办: drafts suits */
    ROLE_REVIEWER = 2, /* 复核: approves what somebody else has drafted */
    ROLE_CLERK = 3,    /* 立案人员 of a court */
    ROLE_JUDGE = 4,    /* 法官, who alone rules */
    ROLE_BORROWER = 5, /* 借款人 or 保证人, in the phone app; his account's name is a keyed hash of
                          his identity number, and who he is stands nowhere */
    ROLE_CALLER = 6, /* a system that pushes evidence, or a court that calls back */
    ROLE_FILER = 7,  /* a system that files at the courts' platform */
    ROLE_ROBOT = 8,
    ROLE_OPERATOR = 9, /* 运维岗: runs the machines, and sees customers masked at most */
    ROLE_CHIEF = 10, /* 负责人: reads all suits and drafts none; hears what nobody else has noted */
    ROLE_PARTY = 11, /* 当事人: a defendant or his agent at the court; he has no account */
    ROLE_TIMER = 12, /* the program itself, for which no route speaks */
    ROLES
};

const char *role_name(enum role r);  /* "officer" */
const char *role_label(enum role r); /* 经办 */
/* Programs have no accounts, and reach only what is their own. */
bool        role_is_program(enum role r);
/* Could an account have it when commands asked for a name alone, whatever its role? */
bool        role_is_released(enum role r);
/* GZ_MALFORMED: no account can have a role of this name. */
enum gz_err role_of_account(const char *name, enum role *out);
