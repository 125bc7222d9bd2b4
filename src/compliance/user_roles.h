/* The roles of users and programs. Each person has one account with one role. */
#pragma once
#include "base/err.h"

/* The user roles. Accounts store their role by number, so add new roles only at the end. */
enum role {
    ROLE_NOBODY = 0,   /* not signed in */
    ROLE_OFFICER = 1,  /* 经办 (bank officer): drafts lawsuits */
    ROLE_REVIEWER = 2, /* 复核: approves what somebody else has drafted */
    ROLE_CLERK = 3,    /* 立案人员: a court's filing clerk */
    ROLE_JUDGE = 4,    /* 法官: the only role that issues rulings */
    /* A borrower or guarantor who uses the phone app. The account's name is a keyed hash of the
     * identity number, and the account stores no identity. */
    ROLE_BORROWER = 5,
    /* An external system that calls the API to submit evidence or to deliver a court's callbacks */
    ROLE_CALLER = 6,
    ROLE_FILER = 7, /* an external system that files suits at the courts' platform */
    ROLE_ROBOT = 8,
    ROLE_OPERATOR = 9, /* 运维岗: runs the servers, and sees customer data only masked */
    /* 负责人 (manager in charge): reads all suits, drafts none, and gets escalated alarms */
    ROLE_CHIEF = 10,
    ROLE_PARTY = 11, /* 当事人: a defendant or agent at the court, without an account */
    ROLE_TIMER = 12, /* the server's own timed actions; no request can have this role */
    /* 消保岗 (consumer protection): handles complaints and customers' requests */
    ROLE_PROTECTION = 13,
    ROLE_TREASURER = 14, /* 财务岗: pays fees and compensation */
    /* 安全管理员 (security administrator): manages accounts and API clients; sees no loan */
    ROLE_SECURITY = 15,
    ROLE_AUDITOR = 16, /* 审计管理员: reads the audit log and changes nothing */
    /* 审判管理 (trial management): monitors the courts' deadlines; cannot view a case */
    ROLE_SUPERVISOR = 17,
    ROLES
};
/* The bank's staff, with one bit for each role. */
enum {
    ROLES_OF_STAFF = 1 << ROLE_OFFICER | 1 << ROLE_REVIEWER | 1 << ROLE_PROTECTION |
                     1 << ROLE_OPERATOR | 1 << ROLE_TREASURER | 1 << ROLE_CHIEF
};

const char *role_name(enum role r); /* Returns the role's English name, such as "officer". */
/* Returns the role's Chinese display name, such as 经办 (officer). */
const char *role_label(enum role r);
/* True for the role of an automated client rather than a person. Such clients have no accounts, and
 * can access only their own objects. */
bool        role_is_automated_client(enum role r);
bool        role_is_bank_staff(enum role r);
/* True for a customer of the bank and for a party at court. */
bool        role_is_customer_or_party(enum role r);
/* True for the roles that belong to a whole bank branch or court platform, never to one sub-branch
 * or court. */
bool        role_is_branch_wide(enum role r);
/* Parses the name of an account's role. Returns GZ_MALFORMED if no account can have such a role. */
enum gz_err role_parse_account_role(const char *name, enum role *out);
