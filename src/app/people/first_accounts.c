#include "app/people/first_accounts.h"

#include <stdio.h>

#include "app/audit_entry.h"
#include "app/people/staff_account_changes.h"
#include "app/people/staff_password.h"
#include "base/wiped_buf.h"

static const struct {
    const char *login;
    enum role   role;
} founders[FIRST_ACCOUNTS] = {[FIRST_OFFICER] = {FIRST_OFFICER_LOGIN, ROLE_OFFICER},
                              [FIRST_REVIEWER] = {FIRST_REVIEWER_LOGIN, ROLE_REVIEWER}};

void first_accounts_fini(struct first_accounts *f)
{
    wiped_buf_fini(&f->passwords);
}

static enum gz_err issue_one_time_password(struct db *db, struct account *a, const char *change,
                                           struct buf *lines)
{
    char password[ACTIVATION_CODE_SIZE];
    activation_code_draw(password);
    TRY(staff_password_set_one_time(db, a, bytes_str(password)));
    TRY(audit_command(db, "guzheng start", "account.change", a->name, change));
    return buf_addf(lines, "    %s  登录名 %-8s 一次性密码 %s\n", role_label(a->role), a->name,
                    password);
}

static enum gz_err create_first_account(struct db *db, struct first_accounts *f, size_t i)
{
    struct account a = {.role = founders[i].role};
    (void)snprintf(a.name, sizeof a.name, "%s", founders[i].login);
    (void)snprintf(a.branch, sizeof a.branch, "%s", f->bank_name);
    if (f->persons[i] != NULL) (void)snprintf(a.person, sizeof a.person, "%s", f->persons[i]);
    else (void)snprintf(a.person, sizeof a.person, "%s人员", role_label(a.role));
    TRY(account_add(db, &a));
    return issue_one_time_password(db, &a, "add", &f->passwords);
}

static enum gz_err renew_unused_password(struct db *db, struct first_accounts *f, size_t i)
{
    struct account    a;
    bool              is_unused = false;
    const enum gz_err e = account_get(db, bytes_str(founders[i].login), &a);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    TRY(staff_password_is_one_time(db, &a, &is_unused));
    if (!is_unused || a.is_disabled) return GZ_OK;
    return issue_one_time_password(db, &a, "password", &f->passwords);
}

enum gz_err first_accounts_issue(struct db *db, struct first_accounts *f)
{
    DEFER(wiped_buf_fini) struct buf staff = {0};
    DB_BEGIN(db);
    TRY(staff_account_list(db, &staff));
    for (size_t i = 0; i < FIRST_ACCOUNTS; i++)
        TRY(staff.n == 0 ? create_first_account(db, f, i) : renew_unused_password(db, f, i));
    return db_commit(db);
}
