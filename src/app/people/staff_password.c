#include "app/people/staff_password.h"

#include <ctype.h>

#include "app/people/staff_ldap.h"
#include "app/people/staff_account_changes.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"

enum { PASSWORD_PIECES_MIN = 6, KNOWN_PIECE_MIN = 3 };

/* Sequences, keyboard patterns and words from which common twelve-character passwords are made. */
static const char common_pieces[] =
    "01234567890 09876543210 abcdefghijklmnopqrstuvwxyz zyxwvutsrqponmlkjihgfedcba "
    "qwertyuiop[] asdfghjkl;' zxcvbnm,./ poiuytrewq lkjhgfdsa mnbvcxz ~!@#$%^&*()_+ "
    "1qaz2wsx3edc4rfv5tgb !qaz@wsx#edc$rfv qazwsxedcrfvtgb zaq1xsw2cde3vfr4 1q2w3e4r5t6y7u8i9o0p "
    "1a2b3c4d5e6f7g 11223344556677889900 111222333444555666777888999000 aabbccddeeff 147258369 "
    "159357 741852963 5201314520 password passw0rd p@ssword p@ssw0rd passwd administrator root "
    "welcome letmein changeme iloveyou woaini nihao mima test user login china zhongguo shandong "
    "yinhang bank fayuan guzheng sunshine princess football dragon monkey superman "
    "2020 2021 2022 2023 2024 2025 2026 2027 2028 2029 2030 ";

/* Estimates a password's complexity as the number of pieces in `text`, from start_offset on. A
 * repetition of an earlier substring counts as one piece, and so does every other single
 * character. */
static size_t estimate_password_complexity(struct bytes text, size_t start_offset)
{
    size_t pieces = 0;
    for (size_t at = start_offset; at < text.n; pieces++) {
        size_t longest = 0;
        for (size_t from = 0; from < at; from++) {
            size_t n = 0;
            while (at + n < text.n && text.p[from + n] == text.p[at + n]) n++;
            if (n > longest) longest = n;
        }
        const size_t end = at + (longest >= KNOWN_PIECE_MIN ? longest : 1);
        while (at < end) (void)text_next_rune(text, &at);
    }
    return pieces;
}

static enum gz_err refuse_password(struct buf *why, const char *message)
{
    return refuse_all(why, GZ_MALFORMED, "“新密码”", message);
}

static enum gz_err check_not_common_password(const struct staff_member *s, struct bytes password,
                                             struct buf *why)
{
    DEFER(wiped_buf_fini) struct buf text = {0};
    TRY(buf_add_all(&text, common_pieces, s->account.name, " ", s->lifecycle.number, " "));
    const size_t known_n = text.n;
    TRY(buf_add(&text, password));
    for (size_t i = 0; i < text.n; i++) text.p[i] = (uint8_t)tolower(text.p[i]);
    if (estimate_password_complexity(buf_bytes(&text), known_n) >= PASSWORD_PIECES_MIN)
        return GZ_OK;
    return refuse_password(why, "容易被猜到：请避免常见词、登录名、连续或重复的字符，可使用一句话");
}

static enum gz_err check_password_not_reused(struct bytes password, const char *hash,
                                             struct buf *why)
{
    const enum gz_err e = password_verify(password, hash);
    if (e == GZ_OK) return refuse_password(why, "不能与最近 5 次使用的密码相同");
    return e == GZ_DENIED ? GZ_OK : e;
}

enum gz_err staff_password_check_and_hash(struct db *db, const struct staff_member *s,
                                          struct bytes password, char hash[PASSWORD_HASH_SIZE],
                                          struct buf *why)
{
    struct former_passwords former;
    if (password_check_policy(password) != GZ_OK)
        return refuse_password(why, "须有 12 至 128 个可以输入的字符");
    TRY(check_not_common_password(s, password, why));
    TRY(check_password_not_reused(password, s->account.password, why));
    TRY(former_passwords_get(db, s->account.id, &former));
    for (size_t i = 0; i < former.n; i++)
        TRY(check_password_not_reused(password, former.hash[i], why));
    return password_hash(password, hash);
}

static bool has_ldap_password_placeholder(const struct account *a)
{
    return strcmp(a->password, DIRECTORY_PASSWORD_MARK) == 0;
}

static enum gz_err add_to_password_history(struct db *db, const struct staff_member *s)
{
    if (!staff_has_password(s) || has_ldap_password_placeholder(&s->account)) return GZ_OK;
    return former_password_add(db, &s->account);
}

enum gz_err staff_switch_from_local_password_to_ldap(struct db *db, struct staff_member *s)
{
    if (has_ldap_password_placeholder(&s->account)) return GZ_OK;
    TRY(add_to_password_history(db, s));
    memcpy(s->account.password, DIRECTORY_PASSWORD_MARK, sizeof DIRECTORY_PASSWORD_MARK);
    return account_update(db, &s->account);
}

enum gz_err staff_password_store(struct db *db, struct staff_member *s,
                                 const char hash[PASSWORD_HASH_SIZE], struct time now)
{
    TRY(add_to_password_history(db, s));
    memcpy(s->account.password, hash, PASSWORD_HASH_SIZE);
    s->account.failures = 0;
    s->password_changed_day = date_to_days(date_in_beijing(now));
    TRY(account_update(db, &s->account));
    return staff_account_put_lifecycle(db, s);
}

enum gz_err staff_password_set_one_time(struct db *db, struct account *a, struct bytes password)
{
    TRY(password_hash(password, a->password));
    a->failures = 0;
    TRY(account_update(db, a));
    return former_password_add(db, a);
}

enum gz_err staff_password_is_one_time(struct db *db, const struct account *a, bool *out)
{
    struct former_passwords former;
    TRY(former_passwords_get(db, a->id, &former));
    *out = false;
    for (size_t i = 0; i < former.n; i++) *out = *out || strcmp(former.hash[i], a->password) == 0;
    return GZ_OK;
}
