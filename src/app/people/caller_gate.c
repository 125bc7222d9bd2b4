#include "app/people/caller_gate.h"

#include <limits.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "app/outage.h"
#include "base/beijing.h"
#include "base/chinese_date.h"
#include "core/crypto/ed25519_table.h"
#include "core/crypto/sm2_table.h"
#include "host/file.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_text.h"
#include "host/metric_registry.h"
#include "host/nonce_store.h"
#include "host/turn.h"
#include "host/worker.h"

enum { CALLERS_RELOAD_MS = 60 * 1000, SECONDS_A_DAY = 24 * 3600, MIB_SHIFT = 20 };
enum { REFUSAL_REASON_SIZE = 128, REFUSALS_FILE_MODE = 0600 };

union precomputed_key_table {
    struct sm2_table     sm2;
    struct ed25519_table ed25519;
};

struct cached_caller {
    struct cached_caller       *next;
    /* The API caller's registration and keys, protected by `callers_lock` of struct
     * api_admission_control. */
    struct caller               row;
    char                        keyids[CALLER_KEYS_MAX][HTTP_KEYID_MAX + 1];
    /* Precomputed tables make signature verification three times as fast. */
    union precomputed_key_table tables[CALLER_KEYS_MAX];
    /* The following usage counters are protected by `usage_lock` of struct
     * api_admission_control. */
    int64_t                     day, second;
    struct api_caller_usage     usage;
    uint64_t                    calls_this_second, running_calls, bytes_in_memory;
    /* When the first push since the last accepted one was refused (0: none), and why the last. */
    _Atomic int64_t             refused_since_s;
    char                        refusal[REFUSAL_REASON_SIZE];
};

struct api_admission_control {
    struct api_admission_options options;
    struct sm2_table             sm2_base;
    struct ed25519_table         ed25519_base;
    struct worker               *worker;
    /* Serialises reloads of the API callers, so that older data cannot overwrite newer data. */
    pthread_mutex_t              reload_lock;
    pthread_rwlock_t             callers_lock;
    /* The linked list of registered API callers. Its entries are freed only at shutdown, by
     * api_admission_close. */
    struct cached_caller        *callers;
    /* Protects the stored nonces and the API callers' usage counters. Take it after reload_lock and
     * callers_lock. */
    pthread_mutex_t              usage_lock;
    struct nonce_store          *nonces;
    bool                         has_unsaved_refusals;
};

/* --- the in-memory list of registered API callers --------------------------------------------- */

static struct cached_caller *find_cached_caller(const struct api_admission_control *g,
                                                struct bytes                        name)
{
    struct cached_caller *k = g->callers;
    while (k != NULL && !bytes_eq(name, bytes_str(k->row.name))) k = k->next;
    return k;
}

static enum gz_err cache_caller_and_keys(struct api_admission_control *g, const struct caller *c)
{
    struct cached_caller *k = find_cached_caller(g, bytes_str(c->name));
    if (k == NULL) {
        k = calloc(1, sizeof *k);
        if (k == NULL) return GZ_MEMORY;
        k->next = g->callers;
        g->callers = k;
    }
    for (size_t i = 0; i < c->terms.keys_n; i++) {
        const struct key *key = &c->terms.keys[i].key, *old = &k->row.terms.keys[i].key;
        http_signature_format_keyid(key, k->keyids[i]);
        if (bytes_eq((struct bytes){key->public_key, key->public_n},
                     (struct bytes){old->public_key, old->public_n}))
            continue;
        TRY(key->suite == SUITE_GM ? sm2_table_init(&k->tables[i].sm2, key->public_key)
                                   : ed25519_table_init(&k->tables[i].ed25519, key->public_key));
    }
    k->row = *c;
    return GZ_OK;
}

int64_t api_caller_last_key_expiry_day(const struct api_caller_settings *t)
{
    int64_t last = 0;
    for (size_t i = 0; i < t->keys_n; i++)
        if (date_to_days(t->keys[i].valid_until) > last)
            last = date_to_days(t->keys[i].valid_until);
    return last;
}

static int64_t seconds_until_end_of_day(int64_t day, int64_t now_s)
{
    return beijing_midnight(date_of_days(day)).s + SECONDS_A_DAY - now_s;
}

/* Reports, as a metric, the time left until an API caller's key or security assessment expires. The
 * metric is set only in the last CALLER_WARNING_DAYS days, so that its alarm is not raised too
 * early. What has expired gets another label, and thus a new alarm. */
static void update_expiry_metric(const struct caller *c, const char *expiring_item,
                                 int64_t last_day)
{
    char          label[2 * CALLER_NAME_MAX], expired[2 * CALLER_NAME_MAX];
    const int64_t left_s = seconds_until_end_of_day(last_day, clock_now().s);
    const bool    is_due = c->state == CALLER_LIVE && left_s / SECONDS_A_DAY <= CALLER_WARNING_DAYS;
    (void)snprintf(label, sizeof label, "%s %s", c->name, expiring_item);
    (void)snprintf(expired, sizeof expired, "%s %s已过期", c->name, expiring_item);
    if (is_due && left_s > 0) metric_set(METRIC_EXPIRES, label, left_s);
    else metric_unset(METRIC_EXPIRES, label);
    if (is_due && left_s <= 0) metric_set(METRIC_EXPIRES, expired, 0);
    else metric_unset(METRIC_EXPIRES, expired);
}

static enum gz_err refresh_cached_api_caller(void *ctx, const struct caller *c)
{
    struct api_admission_control *g = ctx;
    update_expiry_metric(c, "密钥", api_caller_last_key_expiry_day(&c->terms));
    update_expiry_metric(c, "安全评估", c->assessed_day + CALLER_ASSESSMENT_DAYS);
    pthread_rwlock_wrlock(&g->callers_lock);
    const enum gz_err e = cache_caller_and_keys(g, c);
    pthread_rwlock_unlock(&g->callers_lock);
    return e;
}

enum gz_err api_admission_reload_callers(struct api_admission_control *g)
{
    TURN_TAKE(g->reload_lock);
    DB_SESSION(db, g->options.pool);
    return api_caller_list(db, refresh_cached_api_caller, g);
}

/* --- callers whose pushes are refused --------------------------------------------------------- */

/* The bank's debts depend on such a caller. Requires `callers_lock`. */
static bool is_expected_to_push(const struct cached_caller *k)
{
    return (k->row.state == CALLER_LIVE || k->row.state == CALLER_SUSPENDED) &&
           (k->row.terms.access.rights & CALLER_MAY_PUSH) != 0;
}

static void set_refusal(struct api_admission_control *g, struct cached_caller *k, int64_t at_s,
                        const char *reason)
{
    TURN_TAKE(g->usage_lock);
    if (at_s == 0 || k->refused_since_s == 0) k->refused_since_s = at_s;
    (void)snprintf(k->refusal, sizeof k->refusal, "%s", reason);
    g->has_unsaved_refusals = true;
}

void caller_pass_note_refused_push(const struct caller_pass *p, const char *name,
                                   const char *reason)
{
    pthread_rwlock_rdlock(&p->gate->callers_lock);
    struct cached_caller *k =
        name == NULL ? p->caller : find_cached_caller(p->gate, bytes_str(name));
    if (k != NULL && is_expected_to_push(k)) set_refusal(p->gate, k, p->now_s, reason);
    pthread_rwlock_unlock(&p->gate->callers_lock);
}

void caller_pass_note_accepted_push(const struct caller_pass *p)
{
    if (p->caller->refused_since_s != 0) set_refusal(p->gate, p->caller, 0, "");
}

static enum gz_err list_refused_callers(struct api_admission_control *g, struct buf *out)
{
    TURN_TAKE(g->usage_lock);
    for (const struct cached_caller *k = g->callers; k != NULL; k = k->next) {
        if (k->refused_since_s == 0 || !is_expected_to_push(k)) continue;
        const struct date since = date_in_beijing((struct time){k->refused_since_s, 0});
        TRY(buf_addf(out, "%s“%s”的推送自%s起被拒绝（%s）", out->n > 0 ? "，" : "",
                     k->row.terms.purpose, date_in_chinese(since).text, k->refusal));
    }
    return GZ_OK;
}

enum gz_err api_admission_list_refused_callers(struct api_admission_control *g, struct buf *out)
{
    pthread_rwlock_rdlock(&g->callers_lock);
    const enum gz_err e = list_refused_callers(g, out);
    pthread_rwlock_unlock(&g->callers_lock);
    return e;
}

static enum gz_err find_refusals_file(const struct api_admission_control *g, char out[PATH_MAX])
{
    return path_join(g->options.nonce_folder, "refused-callers.json", out, PATH_MAX);
}

/* Returns {name: [since, reason]}, or NULL if the file has that already. */
static json_t *take_unsaved_refusals(struct api_admission_control *g)
{
    TURN_TAKE(g->reload_lock);
    pthread_mutex_lock(&g->usage_lock);
    json_t *all = g->has_unsaved_refusals ? json_object() : NULL;
    for (const struct cached_caller *k = g->callers; all != NULL && k != NULL; k = k->next)
        if (k->refused_since_s != 0)
            json_object_set_new(all, k->row.name,
                                json_pack("[I, s]", (json_int_t)k->refused_since_s, k->refusal));
    g->has_unsaved_refusals = false;
    pthread_mutex_unlock(&g->usage_lock);
    return all;
}

/* A source that is refused may stop trying, so a restart must not forget it. */
static void save_refusals(struct api_admission_control *g)
{
    DEFER(json_unref) json_t  *all = take_unsaved_refusals(g);
    DEFER(buf_fini) struct buf text = {0};
    char                       path[PATH_MAX];
    if (all == NULL) return;
    if (find_refusals_file(g, path) != GZ_OK || json_add_text(all, &text) != GZ_OK ||
        file_replace(path, buf_bytes(&text), REFUSALS_FILE_MODE) != GZ_OK)
        log_line(LOG_WARNING, "callers", "refusals not saved");
}

static void load_refusals(struct api_admission_control *g)
{
    char path[PATH_MAX];
    if (find_refusals_file(g, path) != GZ_OK) return;
    DEFER(json_unref) json_t *all = json_load_file(path, 0, NULL);
    for (struct cached_caller *k = g->callers; k != NULL; k = k->next) {
        json_int_t  since_s;
        const char *reason;
        if (json_unpack(json_object_get(all, k->row.name), "[I, s]", &since_s, &reason) == 0)
            set_refusal(g, k, since_s, reason);
    }
}

/* --- opening and closing ---------------------------------------------------------------------- */

static int64_t run_periodic_caller_reload(void *gate)
{
    save_refusals(gate);
    const enum gz_err e = api_admission_reload_callers(gate);
    if (e != GZ_OK) log_line(LOG_WARNING, "callers", "not reloaded code=%s", err_name(e));
    return CALLERS_RELOAD_MS;
}

enum gz_err api_admission_open(const struct api_admission_options *o,
                               struct api_admission_control      **out)
{
    DEFER(api_admission_close) struct api_admission_control *g = calloc(1, sizeof *g);
    if (g == NULL) return GZ_MEMORY;
    g->options = *o;
    pthread_mutex_init(&g->reload_lock, NULL);
    pthread_mutex_init(&g->usage_lock, NULL);
    /* Prefer writers, so that a flood of requests cannot delay the reload that blocks the flooding
     * caller. */
    g->callers_lock = (pthread_rwlock_t)PTHREAD_RWLOCK_WRITER_NONRECURSIVE_INITIALIZER_NP;
    if (o->url != NULL) {
        sm2_table_init_base(&g->sm2_base);
        ed25519_table_init_base(&g->ed25519_base);
        TRY(nonce_store_open(o->nonce_folder, &g->nonces));
        TRY(api_admission_reload_callers(g));
        load_refusals(g);
        TRY(worker_start_held(run_periodic_caller_reload, g, outage_is_on, &g->worker));
    }
    *out = g;
    g = NULL;
    return GZ_OK;
}

void api_admission_close(struct api_admission_control **gate)
{
    struct api_admission_control *g = *gate;
    if (g == NULL) return;
    worker_stop(&g->worker);
    save_refusals(g);
    nonce_store_close(&g->nonces);
    while (g->callers != NULL) {
        struct cached_caller *k = g->callers;
        g->callers = k->next;
        free(k);
    }
    pthread_rwlock_destroy(&g->callers_lock);
    pthread_mutex_destroy(&g->usage_lock);
    pthread_mutex_destroy(&g->reload_lock);
    free(g);
    *gate = NULL;
}

/* --- quotas (hold `usage_lock` while calling these functions) --------------------------------- */

static void reset_elapsed_quota_counters(struct cached_caller *k, int64_t now_s)
{
    /* This request arrived in the previous second, and a later request has already started the
     * counters of the current second. They must not be reset again. */
    if (now_s == k->second - 1) return;
    const int64_t day = date_to_days(date_in_beijing((struct time){now_s, 0}));
    if (k->day != day) k->usage = (struct api_caller_usage){0};
    if (k->second != now_s) k->calls_this_second = 0;
    k->day = day;
    k->second = now_s;
}

static uint64_t request_body_memory_size(const struct caller_pass *p)
{
    return p->body_size < CALLER_BODY_IN_MEMORY_MAX ? p->body_size : CALLER_BODY_IN_MEMORY_MAX;
}

static enum gz_err refuse_over_quota(struct caller_pass *p, const char *message, int64_t wait_s)
{
    p->over_quota = message;
    p->retry_after_s = (unsigned)wait_s;
    return GZ_LIMIT;
}

static enum gz_err check_api_caller_quota(struct caller_pass *p)
{
    const struct cached_caller    *k = p->caller;
    const struct api_caller_quota *q = &k->row.terms.quota;
    if (p->body_size > 0 && k->usage.bytes + p->body_size > q->mib_per_day << MIB_SHIFT)
        return refuse_over_quota(p, "超过每日数据量的配额",
                                 seconds_until_end_of_day(k->day, p->now_s));
    if (k->calls_this_second >= q->requests_per_second)
        return refuse_over_quota(p, "超过每秒请求数的配额", 1);
    if (k->running_calls >= q->concurrent) return refuse_over_quota(p, "超过并发请求数的配额", 1);
    /* One API caller may use at most half of the server's memory for request bodies. */
    if (k->bytes_in_memory + request_body_memory_size(p) > UINT64_C(2) * CALLER_BODY_IN_MEMORY_MAX)
        return refuse_over_quota(p, "同时上传的大请求过多", 1);
    return GZ_OK;
}

/* --- verifying and admitting a signed request ------------------------------------------------- */

static enum gz_err find_caller_key(void *ctx, struct bytes keyid, struct http_signing_key *out)
{
    struct caller_pass   *p = ctx;
    struct cached_caller *k =
        find_cached_caller(p->gate, bytes_slice(keyid, 0, bytes_find(keyid, '+')));
    p->caller = k;
    if (k == NULL) return GZ_MISSING;
    for (p->key_at = 0; p->key_at < k->row.terms.keys_n; p->key_at++) {
        if (!bytes_eq(keyid, bytes_str(k->keyids[p->key_at]))) continue;
        *out = k->row.terms.keys[p->key_at];
        return GZ_OK;
    }
    p->is_key_proposed = true;
    for (size_t i = 0; i < k->row.proposal.keys_n; i++) {
        char id[HTTP_KEYID_MAX + 1];
        *out = k->row.proposal.keys[i];
        if (bytes_eq(keyid, bytes_str(http_signature_format_keyid(&out->key, id)))) return GZ_OK;
    }
    return GZ_MISSING;
}

static enum signing_key_rejection_reason api_caller_block_reason(void *ctx)
{
    const struct caller_pass *p = ctx;
    const struct caller      *c = &p->caller->row;
    switch (c->state) {
    case CALLER_REQUESTED: return c->has_proposal ? HTTP_BLOCK_WAITING : HTTP_BLOCK_REJECTED;
    case CALLER_SUSPENDED: return HTTP_BLOCK_STOPPED;
    case CALLER_TESTING:
        if (!p->gate->options.is_sandbox) return HTTP_BLOCK_NOT_LIVE;
        [[fallthrough]];
    case CALLER_LIVE: return p->is_key_proposed ? HTTP_BLOCK_KEY_WAITING : HTTP_BLOCK_NONE;
    default: return HTTP_BLOCK_ENDED;
    }
}

static enum gz_err verify_signature_with_precomputed_table(
    void *ctx, const struct key *key, struct bytes message,
    const uint8_t signature[KEY_SIGNATURE_SIZE])
{
    const struct caller_pass *p = ctx;
    /* Verify in the ordinary, slower way, because speed-up tables are built only for approved
     * keys. */
    if (p->is_key_proposed) return key_verify(key, message, signature);
    const union precomputed_key_table *table = &p->caller->tables[p->key_at];
    if (key->suite == SUITE_GM)
        return sm2_table_verify(&p->gate->sm2_base, &table->sm2, message, signature);
    return ed25519_table_verify(&p->gate->ed25519_base, &table->ed25519, message, signature);
}

/* Stores a request's nonce and charges the API caller's quota. A replayed request uses no quota,
 * and the nonce of a request over the quota is not stored. */
static enum gz_err consume_nonce_and_quota(void *ctx, struct bytes keyid, struct bytes nonce,
                                           int64_t until_s)
{
    struct caller_pass   *p = ctx;
    struct cached_caller *k = p->caller;
    const uint64_t        digest = nonce_digest(keyid, nonce);
    assert(until_s <= p->now_s + NONCE_KEPT_S);
    TURN_TAKE(p->gate->usage_lock);
    if (nonce_store_has(p->gate->nonces, digest)) return GZ_CONFLICT;
    reset_elapsed_quota_counters(k, p->now_s);
    TRY(check_api_caller_quota(p));
    TRY(nonce_store_add(p->gate->nonces, digest, p->now_s));
    k->calls_this_second++;
    k->running_calls++;
    k->bytes_in_memory += request_body_memory_size(p);
    k->usage.calls++;
    k->usage.bytes += p->body_size;
    p->access = k->row.terms.access;
    p->is_running = true;
    return GZ_OK;
}

enum gz_err api_admission_check_request(struct api_admission_control *g,
                                        const struct http_head *head, int64_t now_s,
                                        struct caller_pass *p)
{
    const struct http_signature_verifier judge = {g->options.url,
                                                  now_s,
                                                  p,
                                                  find_caller_key,
                                                  consume_nonce_and_quota,
                                                  verify_signature_with_precomputed_table,
                                                  api_caller_block_reason};
    *p = (struct caller_pass){.gate = g, .body_size = head->length, .now_s = now_s};
    pthread_rwlock_rdlock(&g->callers_lock);
    const enum gz_err e = http_signature_check(head, &judge, &p->signature);
    pthread_rwlock_unlock(&g->callers_lock);
    return e;
}

void api_request_count_refusal(struct caller_pass *p)
{
    if (p->caller == NULL) return;
    TURN_TAKE(p->gate->usage_lock);
    if (!p->is_running) { /* An admitted request has already been counted in `calls`. */
        reset_elapsed_quota_counters(p->caller, p->now_s);
        p->caller->usage.calls++;
    }
    p->caller->usage.refusals++;
}

void caller_pass_release(struct caller_pass *p)
{
    if (!p->is_running) return;
    TURN_TAKE(p->gate->usage_lock);
    p->caller->running_calls--;
    p->caller->bytes_in_memory -= request_body_memory_size(p);
    p->is_running = false;
}

void api_request_admission_fini(struct caller_pass *p)
{
    caller_pass_release(p);
    http_signature_fini(&p->signature);
}

struct api_caller_usage api_admission_get_caller_usage(struct api_admission_control *g,
                                                       const char *name, int64_t now_s)
{
    pthread_rwlock_rdlock(&g->callers_lock);
    const struct cached_caller *k = find_cached_caller(g, bytes_str(name));
    pthread_rwlock_unlock(&g->callers_lock);
    TURN_TAKE(g->usage_lock);
    const int64_t today = date_to_days(date_in_beijing((struct time){now_s, 0}));
    return k != NULL && k->day == today ? k->usage : (struct api_caller_usage){0};
}
