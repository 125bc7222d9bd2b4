#include "app/people/second_factor.h"

#include <ctype.h>
#include <stdio.h>

#include "app/outage.h"
#include "app/people/staff_account_changes.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/host.h"
#include "store/people/sign_in_session.h"

enum { ISSUER_SIZE = 192 };

static _Atomic bool        has_second_factors;
static struct db_pool     *people_pool;
static const struct vault *vault_of_secrets;
static char                issuer[ISSUER_SIZE];

void real_name_login_configure(bool requires_real_names, const struct vault *totp_vault)
{
    individual_staff_logins_set_required(requires_real_names);
    vault_of_secrets = totp_vault;
}

void real_name_login_set_database_pool(struct db_pool *pool)
{
    people_pool = pool;
}

void people_refresh(void)
{
    DEFER(db_close) struct db *db = NULL;
    enum staff_sign_in_mode    stored;
    if (people_are_named() || people_pool == NULL || outage_stops_reading()) return;
    if (db_session_open(people_pool, &db) != GZ_OK || staff_sign_in_mode_get(db, &stored) != GZ_OK)
        return;
    if (stored == SIGN_IN_OPEN_WITH_TOTP) has_second_factors = true;
    if (stored == SIGN_IN_NAMED_ACCOUNTS) individual_staff_logins_set_required(true);
}

bool some_users_sign_in_with_totp(void)
{
    return people_are_named() || has_second_factors;
}

enum gz_err store_that_real_names_are_required(struct db *db, struct time now)
{
    struct dormant_account_check_dates sweep;
    TRY(dormant_account_check_get_dates(db, &sweep));
    if (sweep.checks_start_day != 0) return GZ_OK;
    DB_BEGIN(db);
    TRY(dormant_account_check_set_start_day(db, date_to_days(date_in_beijing(now))));
    return db_commit(db);
}

/* Builds the issuer name that authenticator apps show. They truncate long names, so the word 测试
 * ("test"), which marks a test system, comes near the start. */
void totp_set_issuer_name(const struct totp_issuer *issuer_parts)
{
    (void)snprintf(issuer, sizeof issuer, "固证%s %s %s", issuer_parts->is_for_tests ? "测试" : "",
                   issuer_parts->organisation, issuer_parts->is_court ? "法院" : "银行");
}

static enum gz_err append_url_escaped_totp_issuer(struct buf *uri)
{
    for (const uint8_t *c = (const uint8_t *)issuer; *c != 0; c++)
        TRY(buf_addf(uri, isalnum(*c) || *c == '.' || *c == '-' ? "%c" : "%%%02X", *c));
    return GZ_OK;
}

static struct totp_secret totp_secret_of_staff(const struct staff_member *s)
{
    struct totp_secret secret;
    uint8_t            hash[HASH_SIZE];
    vault_keyed_hash(vault_of_secrets, "totp", BYTES_OF(s->totp_seed.b), hash);
    memcpy(secret.b, hash, sizeof secret.b);
    return secret;
}

enum gz_err staff_enrol_totp_secret(struct staff_member *s, struct totp_enrolment *out)
{
    DEFER(wiped_buf_fini) struct buf address = {0};
    random_bytes(s->totp_seed.b, sizeof s->totp_seed.b);
    s->last_totp_step = 0;
    const struct totp_secret secret = totp_secret_of_staff(s);
    totp_secret_encode(&secret, out->secret);
    TRY(buf_add_str(&address, "otpauth://totp/"));
    TRY(append_url_escaped_totp_issuer(&address));
    TRY(buf_add_all(&address, ":", s->account.name, "?secret=", out->secret, "&issuer="));
    TRY(append_url_escaped_totp_issuer(&address));
    return qr_encode(buf_bytes(&address), &out->qr);
}

/* Checks a typed one-time code. It accepts spaces, because authenticator apps show "123 456", and
 * full-width digits, which Chinese input methods may produce. */
enum totp_verdict staff_verify_totp_code(struct staff_member *s, struct bytes typed_code,
                                         struct time now)
{
    const struct totp_secret secret = totp_secret_of_staff(s);
    uint8_t                  digits[8];
    size_t                   n = 0;
    if (!text_is_utf8(typed_code)) return TOTP_MALFORMED;
    for (size_t at = 0; at < typed_code.n && n < sizeof digits;) {
        uint32_t rune = text_next_rune(typed_code, &at);
        if (rune >= U'０' && rune <= U'９') rune = rune - U'０' + '0';
        if (rune != ' ') digits[n++] = rune <= '9' ? (uint8_t)rune : '?';
    }
    return totp_check(&secret, (struct bytes){digits, n}, now, &s->last_totp_step);
}

bool staff_is_locked(const struct staff_member *s, struct time now)
{
    return s->lifecycle.state == ACCOUNT_LOCKED && now.s < s->lifecycle.locked_until_s;
}

bool staff_has_second_factor(const struct staff_member *s)
{
    return s->lifecycle.state > ACCOUNT_REQUESTED;
}

bool staff_has_real_name_account(const struct staff_member *s)
{
    return people_are_named() && staff_has_second_factor(s);
}

enum gz_err staff_record_sign_in_attempt(struct db *db, struct staff_member *s, bool is_successful,
                                         struct time now)
{
    DEFER(staff_change_context_fini) struct staff_change_context o = {.db = db, .now = now};
    DEFER(buf_fini) struct buf                                   why = {0};
    const struct account_event event = {.kind = is_successful ? ACCOUNT_SIGNED_IN
                                                              : ACCOUNT_SIGN_IN_FAILED};
    const enum gz_err          e = staff_apply_account_event(&o, s, event, &why);
    return e == GZ_CONFLICT ? GZ_OK : e;
}

enum gz_err user_security_state_read(struct db *db, const struct account *who,
                                     struct user_security_state *out)
{
    struct staff_member s = {.account = *who};
    *out = (struct user_security_state){.account = who->id};
    people_refresh();
    if (!people_are_named()) return GZ_OK;
    TRY(staff_read_lifecycle(db, &s));
    out->has_real_name_account = staff_has_real_name_account(&s);
    if (s.lifecycle.trained_until != 0)
        out->trained_until = date_of_days(s.lifecycle.trained_until);
    return GZ_OK;
}

enum gz_err user_security_use_totp_code(struct db *db, struct user_security_state *a,
                                        struct bytes code, struct time now, struct buf *why)
{
    struct staff_member s;
    DB_BEGIN(db);
    TRY(account_get_by_id(db, a->account, &s.account));
    TRY(staff_read_lifecycle(db, &s));
    if (!account_is_active_or_locked(&s.lifecycle) || staff_is_locked(&s, now))
        return refuse(why, GZ_DENIED, "账号已锁定：请 30 分钟后重试，或联系安全管理员解锁");
    const enum totp_verdict verdict = staff_verify_totp_code(&s, code, now);
    if (verdict == TOTP_MALFORMED) return refuse(why, GZ_DENIED, "动态口令为 6 位数字");
    if (verdict == TOTP_ALREADY_USED)
        return refuse(why, GZ_DENIED, "该动态口令已使用：请等待手机显示下一个");
    TRY(staff_record_sign_in_attempt(db, &s, verdict == TOTP_GOOD, now));
    if (verdict == TOTP_GOOD) TRY(session_set_last_valid_totp_time(db, a->session, now.s));
    TRY(db_commit(db));
    if (verdict != TOTP_GOOD)
        return refuse(why, GZ_DENIED, "动态口令错误：连续错误 5 次将锁定账号");
    a->has_valid_totp = true;
    a->last_totp_at = now;
    return GZ_OK;
}
