#include "app/robot/robot_accounts_and_permissions.h"

#include <stdlib.h>
#include <string.h>

#include "app/error_advice_texts.h"
#include "base/beijing.h"
#include "base/heap_cleanup.h"
#include "base/refusal.h"
#include "base/text.h"
#include "base/wiped_buf.h"
#include "host/json_type_conversions.h"
#include "litigation/working_day_calendar.h"
#include "log/comeback.h"
#include "store/evidence/audit.h"

enum {
    HOUR_MS = 3600 * 1000,
    DAY_MINUTES = 24 * 60,
    RUN_MINUTES = 20 /* A robot's longest run: a filing may wait 15 minutes for its captcha. */
};
static const struct bytes key_about = {(const uint8_t *)ROBOT_KEY_ABOUT,
                                       sizeof ROBOT_KEY_ABOUT - 1};

/* --- encrypting the robots' sign-in values ---------------------------------------------------- */

static enum gz_err open_credentials_key(const struct robot_task_context *o, struct vault_key *key)
{
    uint8_t wrapped[ROBOT_WRAPPED_MAX];
    size_t  n = 0;
    TRY(robot_key_get(o->db, wrapped, &n));
    return vault_key_unwrap(o->bank->identity, key_about, (struct bytes){wrapped, n}, key);
}

/* Opens the key that encrypts the robots' sign-in data, and creates it if there is none. Call it in
 * a transaction. */
static enum gz_err open_or_create_credentials_key(const struct robot_task_context *o,
                                                  struct vault_key                *key)
{
    uint8_t           wrapped[VAULT_WRAPPED_SIZE];
    const enum gz_err e = open_credentials_key(o, key);
    if (e != GZ_MISSING) return e;
    TRY(vault_key_make(o->bank->identity, key_about, key, wrapped));
    return robot_key_put(o->db, BYTES_OF(wrapped));
}

static enum gz_err audit_robot_account_change(const struct robot_task_context *o,
                                              const char *action, struct bytes system,
                                              struct bytes by, struct time now)
{
    const struct audit a = {
        .at_ms = time_to_ms(now), .action = bytes_str(action), .who = by, .detail = system};
    return audit_add(o->db, &a);
}

static enum gz_err encrypt_sign_in_values(const struct robot_task_context *o, const json_t *values,
                                          struct robot_account *a)
{
    DEFER(vault_key_fini) struct vault_key key = {0};
    DEFER(wiped_buf_fini) struct buf       text = {0};
    DEFER(free_secret_text) char          *whole = json_dumps(values, JSON_COMPACT);
    if (whole == NULL) return GZ_MEMORY;
    TRY(buf_add_str(&text, whole));
    TRY(open_or_create_credentials_key(o, &key));
    return vault_seal(&key, bytes_str(a->system), buf_bytes(&text), &a->encrypted_credentials);
}

enum gz_err robot_account_store(const struct robot_task_context *o, struct bytes system,
                                struct bytes name, const json_t *sign_in_values, struct bytes by,
                                struct time now)
{
    DEFER(robot_account_fini) struct robot_account a = {0};
    if (system.n == 0 || system.n > ROBOT_SYSTEM_MAX || name.n == 0 || name.n > ROBOT_NAME_MAX ||
        !json_is_object(sign_in_values))
        return GZ_MALFORMED;
    memcpy(a.system, system.p, system.n);
    memcpy(a.name, name.p, name.n);
    DB_BEGIN(o->db);
    TRY(encrypt_sign_in_values(o, sign_in_values, &a));
    TRY(robot_account_put(o->db, &a));
    TRY(audit_robot_account_change(o, "robot_account_set", system, by, now));
    return db_commit(o->db);
}

enum gz_err robot_account_delete(const struct robot_task_context *o, struct bytes system,
                                 struct bytes name, struct bytes by, struct time now)
{
    DB_BEGIN(o->db);
    TRY(robot_account_remove(o->db, system, name));
    TRY(audit_robot_account_change(o, "robot_account_removed", system, by, now));
    return db_commit(o->db);
}

enum gz_err robot_account_reserve(const struct robot_task_context *o, struct bytes system,
                                  struct bytes browser, struct time now,
                                  char login[ROBOT_NAME_MAX + 1], json_t **sign_in_values)
{
    DEFER(robot_account_fini) struct robot_account a = {0};
    DEFER(vault_key_fini) struct vault_key         key = {0};
    DEFER(wiped_buf_fini) struct buf               text = {0};
    const int64_t                                  now_ms = time_to_ms(now);
    const struct robot_account_reservation_request wish = {system, bytes_str(login), browser,
                                                           now_ms + ROBOT_LEASE_MS};
    TRY(robot_account_reserve_available(o->db, &wish, now_ms, &a));
    memcpy(login, a.name, sizeof a.name);
    TRY(robot_account_release_reservations(o->db, browser, system));
    TRY(open_credentials_key(o, &key));
    const enum gz_err e = vault_unseal(&key, system, buf_bytes(&a.encrypted_credentials), &text);
    if (e != GZ_OK) return e == GZ_MISMATCH ? GZ_CORRUPT : e;
    *sign_in_values = json_parse(buf_bytes(&text));
    return *sign_in_values == NULL ? GZ_CORRUPT : GZ_OK;
}

/* --- the courts' permissions to use robots on their sites ------------------------------------- */

static enum gz_err append_run_refusal_reason(struct buf *why, const char *reason)
{
    return buf_add_str(why, reason);
}

enum gz_err robot_check_permit_for_court_website(const struct robot_task_context *o,
                                                 struct bytes system, struct buf *why)
{
    struct robot_website_permission p;
    const enum gz_err               e = robot_website_permission_get(o->db, system, &p);
    if (e != GZ_MISSING) return e;
    return refuse(why, GZ_DENIED, advice_text_for_web(ADVICE_NO_WEBSITE_PERMISSION));
}

/* A system is a court's site if any robot script (flow) files or tracks suits there. Even reading
 * that system then needs the court's permission. */
static bool is_court_website(const struct robot_task_context *o, struct bytes system_name)
{
    const char *id;
    for (size_t i = 0; i < flow_library_count(o->scripts); i++) {
        const struct flow *f = flow_library_at(o->scripts, i, &id);
        if (f->purpose != FLOW_COLLECT && bytes_eq(f->system, system_name)) return true;
    }
    return false;
}

/* Appends a reason to *why unless a run that starts now would also finish within the permitted
 * hours. */
static enum gz_err check_permitted_hours(const struct robot_website_permission *p, struct time now,
                                         struct buf *why)
{
    const int         minute = (int)((now.s / 60 + BEIJING_MINUTES) % DAY_MINUTES);
    const struct date today = date_in_beijing(now);
    if (!p->is_every_day &&
        date_to_days(first_working_day_on_or_after(today).date) != date_to_days(today))
        return append_run_refusal_reason(why, "许可仅在工作日有效");
    const int last = p->until_minute == DAY_MINUTES ? DAY_MINUTES : p->until_minute - RUN_MINUTES;
    if (minute >= p->from_minute && minute < last) return GZ_OK;
    TRY(buf_addf(why, "许可时段为 %02d:%02d 至 %02d:%02d", p->from_minute / 60, p->from_minute % 60,
                 p->until_minute / 60, p->until_minute % 60));
    return minute >= p->from_minute && minute < p->until_minute
               ? buf_addf(why, "，最后 %d 分钟不再开始新任务", RUN_MINUTES)
               : GZ_OK;
}

/* Keeps robots from starting while another copy of the bank's process may be running, because a
 * court's site would accept the same suit from both copies. */
static enum gz_err check_no_other_bank_instance(const struct bank *bank, struct buf *why)
{
    struct comeback c;
    if (bank->folder == NULL) return GZ_OK;
    TRY(comeback_read(bank->folder, &c));
    if (!comeback_waits(&c)) return GZ_OK;
    return append_run_refusal_reason(
        why, "银行进程由旧副本恢复，原实例可能仍在提交：请运维人员确认旧机器已关停");
}

enum gz_err robot_may_start_script(const struct robot_task_context *o, const struct flow *f,
                                   struct time now, bool *is_allowed, struct buf *why)
{
    struct robot_website_permission p;
    uint64_t                        begun = 0;
    const size_t                    before = why->n;
    *is_allowed = !is_court_website(o, f->system);
    if (*is_allowed) return GZ_OK;
    TRY(check_no_other_bank_instance(o->bank, why));
    if (why->n > before) return GZ_OK;
    const enum gz_err e = robot_website_permission_get(o->db, f->system, &p);
    if (e == GZ_MISSING)
        return append_run_refusal_reason(why, advice_text_for_web(ADVICE_NO_WEBSITE_PERMISSION));
    TRY(e);
    const size_t length_before = why->n;
    TRY(check_permitted_hours(&p, now, why));
    if (why->n > length_before) return GZ_OK;
    TRY(count_robot_visits_to_website(o->db, f->system, time_to_ms(now) - HOUR_MS, &begun));
    if (begun >= p.visits_per_hour)
        return buf_addf(why, "许可每小时 %llu 次，本小时额度已用完",
                        (unsigned long long)p.visits_per_hour);
    *is_allowed = true;
    return GZ_OK;
}

enum gz_err robot_count_run_for_rate_limit(const struct robot_task_context *o, const struct flow *f,
                                           struct time now)
{
    return is_court_website(o, f->system)
               ? record_robot_visit_to_website(o->db, f->system, time_to_ms(now))
               : GZ_OK;
}

enum gz_err robot_explain_task_wait(const struct robot_task_context *o, const struct flow *f,
                                    struct bytes login, struct time now, struct buf *why)
{
    uint64_t all = 0, work = 0;
    bool     may = false;
    TRY(robot_may_start_script(o, f, now, &may, why));
    if (!may) return GZ_OK;
    TRY(robot_account_count(o->db, f->system, login, &all, &work));
    if (all == 0 && login.n > 0)
        return buf_addf(why, "本案通过账号 %.*s 提交，其他账号无法查看：请重新登记该账号",
                        (int)login.n, (const char *)login.p);
    if (all == 0) return append_run_refusal_reason(why, "尚未登记该系统的账号：请运维人员登记");
    if (work > 0) return GZ_OK;
    return append_run_refusal_reason(
        why, "账号登录失败，为避免被锁定已停用：请核对后重新登记账号，或重新开始已停止的任务");
}

enum gz_err robot_store_permit_for_court_website(const struct robot_task_context       *o,
                                                 const struct robot_website_permission *p)
{
    if (!text_says_something(bytes_str(p->permit_reference)) || p->visits_per_hour == 0 ||
        p->from_minute < 0 || p->until_minute > DAY_MINUTES || p->from_minute >= p->until_minute)
        return GZ_MALFORMED;
    DB_BEGIN(o->db);
    TRY(robot_website_permission_put(o->db, p));
    TRY(audit_robot_account_change(o, "robot_permitted", bytes_str(p->system),
                                   bytes_str(p->entered_by), (struct time){p->at_ms / 1000, 0}));
    return db_commit(o->db);
}

enum gz_err robot_revoke_permit_for_court_website(const struct robot_task_context       *o,
                                                  const struct robot_website_permission *p)
{
    DB_BEGIN(o->db);
    TRY(robot_website_permission_remove(o->db, bytes_str(p->system)));
    TRY(audit_robot_account_change(o, "robot_forbidden", bytes_str(p->system),
                                   bytes_str(p->entered_by), (struct time){p->at_ms / 1000, 0}));
    return db_commit(o->db);
}

enum gz_err robot_mark_online(const struct robot_task_context *o,
                              const struct robot_heartbeat    *last_contact)
{
    if (last_contact->name.n == 0 || last_contact->name.n > ROBOT_NAME_MAX) return GZ_MALFORMED;
    DB_BEGIN(o->db);
    TRY(robot_heartbeat_put(o->db, last_contact));
    return db_commit(o->db);
}
