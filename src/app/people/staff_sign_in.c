#include "app/people/staff_sign_in.h"

#include <unistd.h>

#include "app/audit_note.h"
#include "app/people/password_check.h"
#include "app/people/sign_in_lock_handling.h"
#include "app/people/staff_ldap.h"
#include "app/people/staff_account_changes.h"
#include "app/people/staff_password.h"
#include "base/refusal.h"
#include "host/host.h"

enum { GUESSED_CODES_MAX = 20, SECOND_CODE_STEPS = 4 };
enum { ACCOUNT_BUCKETS = 1024, TURN_TRIES = 100, TURN_PAUSE_US = 20 * 1000 };

#define SIGN_IN_REFUSED                                                                            \
    "登录名、密码或动态口令错误，或账号已锁定、停用。连续错误 5 次将锁定 30 分钟"
#define INVITATION_REFUSED    "登录名或激活码错误，或激活码已失效：请核对，或联系安全管理员重置"
#define PASSWORD_IS_ELSEWHERE "本账号使用统一身份密码：请在本单位的统一身份认证系统中修改"

struct sign_in_attempt {
    struct db                *db;
    const struct credentials *credentials;
    struct time               now;
    struct buf               *why;
    /* The account that is signing in. All zero for an unknown login name. */
    struct staff_member       staff;
};

static enum gz_err load_account_by_login_name(struct sign_in_attempt *t)
{
    const enum gz_err e = staff_account_get(t->db, t->credentials->user, &t->staff);
    if (e == GZ_MISSING) t->staff = (struct staff_member){0};
    return e == GZ_MISSING ? GZ_OK : e;
}

static enum gz_err begin_sign_in_attempt(struct sign_in_attempt *t)
{
    people_refresh();
    TRY(staff_mark_dormant_accounts(t->db, t->now));
    TRY(load_account_by_login_name(t));
    if (t->staff.account.id != 0) audit_note_set_account_before_sign_in(&t->staff.account);
    return GZ_OK;
}

/* Returns whether the LDAP directory keeps the user's password, so that the user chooses no local
 * one. */
static bool is_password_in_ldap(const struct sign_in_attempt *t)
{
    return staff_ldap_holds_passwords_for_role(&t->staff.account);
}

/* Completes an activation or a change of password, for a user whose other credentials are already
 * verified. */
static enum gz_err set_new_password(struct sign_in_attempt *t)
{
    DEFER(staff_change_context_fini) struct staff_change_context o = {
        .db = t->db, .now = t->now, .actor = &t->staff.account};
    const struct staff_member proved = t->staff;
    char                      hash[PASSWORD_HASH_SIZE];
    const bool                is_local = !is_password_in_ldap(t);
    if (is_local)
        TRY(staff_password_check_and_hash(t->db, &t->staff, t->credentials->new_password, hash,
                                          t->why));
    else if (t->credentials->new_password.n > 0)
        return refuse(t->why, GZ_MALFORMED, PASSWORD_IS_ELSEWHERE);
    DB_BEGIN(t->db);
    TRY(load_account_by_login_name(t));
    if (t->staff.lifecycle.state != proved.lifecycle.state ||
        !bytes_eq(BYTES_OF(t->staff.totp_seed.b), BYTES_OF(proved.totp_seed.b)) ||
        strcmp(t->staff.account.password, proved.account.password) != 0)
        return refuse(t->why, GZ_DENIED, "账号刚刚发生变更：请重试");
    if (proved.last_totp_step > t->staff.last_totp_step)
        t->staff.last_totp_step = proved.last_totp_step;
    if (t->staff.lifecycle.state == ACCOUNT_INVITED)
        TRY(staff_apply_account_event(&o, &t->staff, (struct account_event){.kind = ACCOUNT_ACCEPT},
                                      t->why));
    else TRY(staff_record_sign_in_attempt(t->db, &t->staff, true, t->now));
    TRY(is_local ? staff_password_store(t->db, &t->staff, hash, t->now)
                 : staff_switch_from_local_password_to_ldap(t->db, &t->staff));
    return db_commit(t->db);
}

static enum gz_err replace_local_password_by_ldap(struct sign_in_attempt *t)
{
    if (strcmp(t->staff.account.password, DIRECTORY_PASSWORD_MARK) == 0) return GZ_OK;
    DB_BEGIN(t->db);
    TRY(load_account_by_login_name(t));
    if (is_password_in_ldap(t)) TRY(staff_switch_from_local_password_to_ldap(t->db, &t->staff));
    return db_commit(t->db);
}

/* Checks the password in the LDAP directory, unless wrong passwords demand a wait. */
static enum gz_err ask_directory_if_safe(struct sign_in_attempt *t, unsigned running,
                                         int64_t *wait_s)
{
    const struct account *a = &t->staff.account;
    *wait_s = 0;
    TRY(load_account_by_login_name(t));
    if (a->is_disabled || !staff_has_password(&t->staff)) return GZ_DENIED;
    *wait_s = staff_ldap_guess_wait_s(a, running);
    if (*wait_s == 0) *wait_s = password_retry_delay_s(a, t->now);
    if (*wait_s > 0) return GZ_BUSY;
    const enum gz_err e = staff_ldap_verify_password(a, t->credentials->password, t->why);
    if (e != GZ_DENIED) TRY(e);
    TRY(password_update_failure_count(t->db, a, e == GZ_OK, clock_now()));
    return e;
}

/* A check counts as a wrong password until its result is stored, so that parallel guesses cannot
 * pass the limit. An attempt that only such checks hold up waits for them. */
static enum gz_err log_in_via_ldap(struct sign_in_attempt *t, int64_t *wait_s)
{
    static _Atomic unsigned running[ACCOUNT_BUCKETS];
    _Atomic unsigned       *own = &running[t->staff.account.id % ACCOUNT_BUCKETS];
    for (int i = 0; i < TURN_TRIES; i++) {
        const unsigned    others = (*own)++;
        const enum gz_err e = ask_directory_if_safe(t, others, wait_s);
        (*own)--;
        if (*wait_s == 0 || others == 0) return e;
        release_lock_held_for_sign_in();
        (void)usleep(TURN_PAUSE_US);
        retake_lock_held_for_sign_in();
    }
    *wait_s = 0;
    return refuse(t->why, GZ_BUSY, "本账号另有登录正在核对，本次不计为输错。请过几秒再试");
}

static enum gz_err authenticate_by_password(struct sign_in_attempt *t)
{
    int64_t     wait_s = 0;
    const bool  asks_directory = staff_ldap_checks_password_of(&t->staff.account) &&
                                 staff_has_password(&t->staff) && !t->staff.account.is_disabled;
    enum gz_err e = asks_directory ? log_in_via_ldap(t, &wait_s)
                                   : verify_login_and_password(t->db, t->credentials->user,
                                                               t->credentials->password, t->now,
                                                               &t->staff.account, &wait_s);
    /* Customers cannot use the sign-in for staff. */
    if (e == GZ_OK && account_role_allows(&t->staff.account, ACT_PHONE_READ)) e = GZ_DENIED;
    if (e != GZ_DENIED && wait_s == 0) return e;
    if (people_are_named()) {
        if (wait_s > 0 && password_verify(t->credentials->password, NULL) == GZ_MEMORY)
            return GZ_MEMORY;
        return refuse(t->why, GZ_DENIED, SIGN_IN_REFUSED);
    }
    if (wait_s == 0) return refuse(t->why, e, "登录名或密码错误，或账号已停用");
    TRY(buf_addf(t->why, "密码连续输入错误，请 %lld 秒后重试", (long long)wait_s));
    return e;
}

/* Checks the one-time code without using it up. */
static bool has_valid_one_time_code(const struct sign_in_attempt *t)
{
    struct staff_member unchanged = t->staff;
    return staff_verify_totp_code(&unchanged, t->credentials->code, t->now) == TOTP_GOOD;
}

static bool may_account_sign_in(const struct sign_in_attempt *t)
{
    return !t->staff.account.is_disabled && account_is_active_or_locked(&t->staff.lifecycle) &&
           !staff_is_locked(&t->staff, t->now);
}

/* The LDAP directory is not asked without a valid one-time code, nor about an account that cannot
 * sign in, so that a stranger's guesses do not lock the person's directory account. */
static enum gz_err verify_password(const struct sign_in_attempt *t)
{
    const struct account *a = &t->staff.account;
    if (!staff_ldap_checks_password_of(a))
        return password_verify(t->credentials->password, a->is_disabled ? NULL : a->password);
    if (may_account_sign_in(t) && has_valid_one_time_code(t))
        return staff_ldap_verify_password(a, t->credentials->password, t->why);
    if (t->credentials->code.n > 0 && a->failures < GUESSED_CODES_MAX)
        TRY(password_update_failure_count(t->db, a, false, t->now));
    return password_verify(t->credentials->password, NULL);
}

/* Wrong codes cannot lock an account whose password the directory keeps, so a thief of that
 * password could guess on. After many wrong codes, a sign-in therefore takes two valid codes within
 * two minutes, and the first counts as a failure. A refusal commits the caller's transaction. */
static enum gz_err check_code_was_not_guessed(struct sign_in_attempt *t, int64_t previous_step)
{
    struct account *a = &t->staff.account;
    if (!staff_ldap_checks_password_of(a) || a->failures == 0) return GZ_OK;
    if (a->failures < GUESSED_CODES_MAX ||
        t->staff.last_totp_step - previous_step <= SECOND_CODE_STEPS) {
        a->failures = 0;
        return account_update(t->db, a);
    }
    TRY(staff_record_sign_in_attempt(t->db, &t->staff, false, t->now));
    TRY(db_commit(t->db));
    return refuse(t->why, GZ_DENIED, "本账号的动态口令曾被多次输错：请用下一个动态口令再登录一次");
}

/* Checks the password's age. GZ_CONFLICT: the user must choose a new password first. */
static enum gz_err check_password_not_expired(const struct sign_in_attempt *t)
{
    if (t->credentials->may_be_expired || is_password_in_ldap(t)) return GZ_OK;
    if (staff_lacks_local_password(&t->staff.account))
        return refuse(t->why, GZ_CONFLICT, "管理员须使用本系统的密码：请在登录页面设置新密码");
    if (people_are_named() &&
        date_to_days(date_in_beijing(t->now)) >= t->staff.password_changed_day + PASSWORD_DAYS)
        return refuse(t->why, GZ_CONFLICT, "密码已使用满 90 天：请在登录页面设置新密码");
    return GZ_OK;
}

/* GZ_CONFLICT: the user must choose a password of his own first. */
static enum gz_err check_password_is_not_one_time(const struct sign_in_attempt *t)
{
    bool is_one_time = false;
    if (t->credentials->new_password.n > 0 || is_password_in_ldap(t)) return GZ_OK;
    TRY(staff_password_is_one_time(t->db, &t->staff.account, &is_one_time));
    return is_one_time ? refuse(t->why, GZ_CONFLICT, "这是一次性密码：请在登录页面设置新密码")
                       : GZ_OK;
}

/* Signs in with a password and a one-time code. A failure counts towards locking the account only
 * if the password or the code was right, so a stranger cannot lock anyone out.
 * The account is read again inside the transaction, so that parallel guesses are all counted. If
 * the user must choose a new password, the code stays valid until that password is accepted. */
static enum gz_err authenticate_by_password_and_totp(struct sign_in_attempt *t)
{
    const struct account tried = t->staff.account;
    const enum gz_err    e = verify_password(t);
    if (e != GZ_DENIED) TRY(e);
    if (!may_account_sign_in(t) || (e != GZ_OK && !has_valid_one_time_code(t)))
        return refuse(t->why, GZ_DENIED, SIGN_IN_REFUSED);
    DB_BEGIN(t->db);
    TRY(load_account_by_login_name(t));
    if (!may_account_sign_in(t)) return refuse(t->why, GZ_DENIED, SIGN_IN_REFUSED);
    const int64_t previous_step = t->staff.last_totp_step;
    if (e != GZ_OK || strcmp(tried.password, t->staff.account.password) != 0 ||
        staff_verify_totp_code(&t->staff, t->credentials->code, t->now) != TOTP_GOOD) {
        TRY(staff_record_sign_in_attempt(t->db, &t->staff, false, t->now));
        TRY(db_commit(t->db));
        return refuse(t->why, GZ_DENIED, SIGN_IN_REFUSED);
    }
    TRY(check_code_was_not_guessed(t, previous_step));
    if (t->credentials->new_password.n > 0) return GZ_OK;
    TRY(check_password_not_expired(t));
    TRY(staff_record_sign_in_attempt(t->db, &t->staff, true, t->now));
    return db_commit(t->db);
}

static enum gz_err verify_activation_code(const struct sign_in_attempt *t)
{
    const struct hash given = activation_code_hash(t->credentials->invitation);
    const bool        is_held =
        t->staff.lifecycle.state == ACCOUNT_INVITED &&
        date_to_days(date_in_beijing(t->now)) <= t->staff.lifecycle.invited_until &&
        bytes_eq(BYTES_OF(given.b), BYTES_OF(t->staff.activation_code_hash.b));
    return is_held ? GZ_OK : refuse(t->why, GZ_DENIED, INVITATION_REFUSED);
}

/* Signs in with an activation code. A user whose password is kept in LDAP must also give that
 * password, to prove that he owns the LDAP account. */
static enum gz_err authenticate_by_invitation(struct sign_in_attempt *t)
{
    TRY(verify_activation_code(t));
    if (staff_verify_totp_code(&t->staff, t->credentials->code, t->now) != TOTP_GOOD)
        return refuse(t->why, GZ_MALFORMED, "动态口令不符：请扫描本页的二维码，并核对手机的时间");
    if (!is_password_in_ldap(t)) return GZ_OK;
    if (t->credentials->password.n == 0) return refuse(t->why, GZ_DENIED, "请填写统一身份密码");
    const enum gz_err e =
        staff_ldap_verify_password(&t->staff.account, t->credentials->password, t->why);
    if (e != GZ_DENIED) return e;
    return refuse(t->why, e, "统一身份密码错误，或统一身份认证中没有该登录名：请核对后重试");
}

/* Refuses an invalid login name or an empty password, which must never be sent to the LDAP
 * directory. The result does not depend on whether the account exists. */
static enum gz_err check_credentials_valid_for_ldap(const struct credentials *c, struct buf *why)
{
    if (!account_is_valid_login_name(c->user))
        return refuse(why, GZ_DENIED, "登录名只含小写字母、数字、点和连字符，不带域名：请重新填写");
    if (c->password.n == 0 && c->invitation.n == 0)
        return refuse(why, GZ_DENIED, "密码不能为空：请填写密码");
    return GZ_OK;
}

enum gz_err staff_sign_in(struct db *db, const struct credentials *c, struct time now,
                          struct account *who, struct buf *why)
{
    struct sign_in_attempt t = {.db = db, .credentials = c, .now = now, .why = why};
    TRY(begin_sign_in_attempt(&t));
    if (staff_ldap_is_used()) TRY(check_credentials_valid_for_ldap(c, why));
    if (c->invitation.n > 0) TRY(authenticate_by_invitation(&t));
    else if (staff_has_second_factor(&t.staff)) TRY(authenticate_by_password_and_totp(&t));
    else TRY(authenticate_by_password(&t));
    TRY(check_password_is_not_one_time(&t));
    if (c->invitation.n > 0 || c->new_password.n > 0) TRY(set_new_password(&t));
    else if (is_password_in_ldap(&t)) TRY(replace_local_password_by_ldap(&t));
    *who = t.staff.account;
    return GZ_OK;
}

enum gz_err staff_start_totp_enrolment(struct db *db, const struct credentials *c, struct time now,
                                       struct totp_enrolment *out, struct buf *why)
{
    struct sign_in_attempt t = {.db = db, .credentials = c, .now = now, .why = why};
    TRY(begin_sign_in_attempt(&t));
    /* Check the activation code before the transaction, so that a wrong code does not take the
     * database's write lock. */
    TRY(verify_activation_code(&t));
    DB_BEGIN(db);
    TRY(load_account_by_login_name(&t));
    TRY(verify_activation_code(&t));
    TRY(staff_enrol_totp_secret(&t.staff, out));
    out->uses_directory = is_password_in_ldap(&t);
    TRY(staff_account_put_lifecycle(db, &t.staff));
    return db_commit(db);
}
