#include "app/audit/audit_integrity_monitor.h"

#include "app/individual_staff_login_setting.h"
#include "app/record/restored_backup.h"
#include "compliance/permission_table.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/json_member.h"
#include "host/turn.h"
#include "store/people/audit_line.h"

enum gz_err audit_log_integrity_describe(const struct audit_log_integrity *state, struct buf *out)
{
    const long long first = state->first_bad_line, last = state->last_bad_line;
    switch (state->verdict) {
    case AUDIT_WRONG: return buf_addf(out, "日志第 %lld 条被改动或删除", first);
    case AUDIT_TRUNCATED: return buf_addf(out, "日志末尾被删除：应至少有 %lld 条", last);
    case AUDIT_REWRITTEN: return buf_addf(out, "日志第 %lld 至 %lld 条之间被改写", first, last);
    default: return buf_add_str(out, state->compared_at.s == 0 ? "日志尚未完成比对" : "日志完整");
    }
}

void audit_monitor_init(struct audit_integrity_monitor *w)
{
    audit_action_cache_init(&w->action_cache);
    (void)pthread_mutex_init(&w->check_lock, NULL);
    (void)pthread_mutex_init(&w->lock, NULL);
}

void audit_monitor_fini(struct audit_integrity_monitor *w)
{
    audit_action_cache_fini(&w->action_cache);
}

struct audit_log_integrity audit_monitor_latest_integrity(struct audit_integrity_monitor *w)
{
    TURN_TAKE(w->lock);
    return w->latest_result;
}

static void copy_integrity_result_for_other_threads(struct audit_integrity_monitor *w)
{
    TURN_TAKE(w->lock);
    w->latest_result = w->working_state;
}

/* Stores the verdict that the audit log was altered, and raises the alarm. Only the first
 * alteration found is reported. */
static void report_log_alteration(struct audit_log_integrity *s, enum audit_chain_verdict verdict,
                                  int64_t first, int64_t last)
{
    if (verdict == AUDIT_INTACT || s->verdict != AUDIT_INTACT) return;
    s->verdict = verdict;
    s->first_bad_line = first;
    s->last_bad_line = last;
    alarm_pulse(ALARM_AUDIT_ALTERED, "", "audit", "the audit log is %s first=%lld last=%lld",
                audit_chain_verdict_name(verdict), (long long)first, (long long)last);
}

struct log_verification_progress {
    struct audit_log_integrity *state;
    struct audit_action_cache  *action_cache;
    /* The number of the newest audit log line about a sensitive action. After such an action, the
     * log's hash is put on the blockchain at once. */
    int64_t                     last_urgent_line;
};

static bool needs_log_hash_on_chain_at_once(const json_t *line)
{
    if (!json_member_is(line, "result", AUDIT_DONE)) return false;
    const enum act act = permission_find_action_by_name(json_member_bytes(line, "act"));
    return act == ACT_NONE ? json_member_is(line, "act", "account.rescue")
                           : permission_of(act)->code == CODE_FRESH;
}

static enum gz_err verify_next_line(void *ctx, const struct audit_line *line)
{
    struct log_verification_progress *walk = ctx;
    struct audit_log_integrity       *s = walk->state;
    const int64_t                     expected = s->last_verified.lines_n + 1;
    if (line->line_number != expected || !line->is_intact)
        report_log_alteration(s, AUDIT_WRONG, expected, expected);
    s->last_verified.lines_n = line->line_number;
    memcpy(s->last_verified.hash.b, line->hash.p, HASH_SIZE);
    if (needs_log_hash_on_chain_at_once(line->json)) walk->last_urgent_line = line->line_number;
    return audit_action_cache_put(walk->action_cache, line);
}

static enum gz_err verify_new_lines(struct audit_integrity_monitor *w, struct db *db,
                                    struct log_verification_progress *progress)
{
    int64_t after;
    progress->action_cache = &w->action_cache;
    do {
        if (w->is_stopping) return GZ_BUSY;
        after = progress->state->last_verified.lines_n;
        progress->state->verified_at = clock_now();
        TRY(audit_lines_visit_after(db, after, verify_next_line, progress));
    } while (progress->state->last_verified.lines_n - after >= AUDIT_LINES_PER_READ);
    return GZ_OK;
}

static void schedule_putting_log_hash_on_chain(struct audit_integrity_monitor         *w,
                                               const struct log_verification_progress *progress)
{
    if (w->working_state.last_verified.lines_n == 0 ||
        hash_eq(w->working_state.last_verified.hash, w->last_head.hash))
        return;
    if (w->anchor_due_ms == 0) w->anchor_due_ms = clock_monotonic_ms() + w->anchor_delay_ms;
    if (people_are_named() && progress->last_urgent_line > w->last_head.lines_n)
        w->anchor_due_ms = clock_monotonic_ms();
}

/* Checks that an audit log line still has the hash that was recorded for it earlier (`head`). Lines
 * up to `last_intact_line` are already known to be unchanged. */
static enum gz_err check_log_against_recorded_hash(struct db *db, struct audit_chain_head head,
                                                   int64_t                     last_intact_line,
                                                   struct audit_log_integrity *s)
{
    struct hash       found;
    const enum gz_err e = audit_line_get_hash(db, head.lines_n, &found);
    if (e != GZ_MISSING) TRY(e);
    report_log_alteration(s,
                          audit_chain_verify_against_saved_hash(&head, e == GZ_OK ? &found : NULL),
                          last_intact_line + 1, head.lines_n);
    return GZ_OK;
}

/* Checks the audit log against every head (line count and hash) recorded on the chain. Checking
 * only the newest is not enough, because it may have been computed from a log that was already
 * rewritten. */
static enum gz_err check_log_against_all_recorded_hashes(struct audit_integrity_monitor *w,
                                                         struct db                      *db,
                                                         struct audit_log_integrity     *s)
{
    DEFER(buf_fini) struct buf     list = {0};
    struct recorded_audit_log_hash r = {0};
    TRY(list_ids_of_records_anchoring_audit_log(db, &list));
    const int64_t *ids = (const void *)list.p;
    for (size_t i = 0; i < list.n / sizeof *ids; i++) {
        const int64_t good = r.head.lines_n;
        if (w->is_stopping) return GZ_BUSY;
        TRY(audit_log_read_recorded_hash(w->bank, db, ids[i], &r));
        TRY(check_log_against_recorded_hash(db, r.head, good, s));
        if (r.is_published) s->published_anchor = r;
        else w->unpublished_anchor_id = ids[i];
    }
    w->last_head = r.head;
    return GZ_OK;
}

enum gz_err audit_monitor_verify_whole_log(struct audit_integrity_monitor *w)
{
    TURN_TAKE(w->check_lock);
    struct audit_log_integrity       state = {0};
    struct log_verification_progress walk = {.state = &state};
    DB_SESSION(db, w->bank->pool);
    TRY(verify_new_lines(w, db, &walk));
    TRY(check_log_against_all_recorded_hashes(w, db, &state));
    if (w->working_state.verdict == AUDIT_INTACT)
        TRY(check_log_against_recorded_hash(db, w->working_state.last_verified,
                                            w->last_head.lines_n, &state));
    state.compared_at = clock_now();
    w->working_state = state;
    schedule_putting_log_hash_on_chain(w, &walk);
    copy_integrity_result_for_other_threads(w);
    return GZ_OK;
}

/* Records the audit log's line count and last hash on the chain, if that is due. This is postponed
 * while the database, after a restore from a backup, lacks entries that the chain has. */
static enum gz_err put_log_hash_on_chain_if_due(struct audit_integrity_monitor *w, struct db *db)
{
    bool is_behind = false;
    if (w->anchor_due_ms == 0 || clock_monotonic_ms() < w->anchor_due_ms) return GZ_OK;
    TRY(store_is_behind(log_service_chain(w->bank->log), w->bank->organisation, db, &is_behind));
    if (is_behind || !witness_clock_is_trusted(w->bank->clock)) return GZ_OK;
    TRY(audit_log_store_hash_for_chain(w->bank, db, &w->working_state.last_verified,
                                       &w->unpublished_anchor_id));
    w->last_head = w->working_state.last_verified;
    w->anchor_due_ms = 0;
    w->on_record_created(w->ctx);
    return GZ_OK;
}

static enum gz_err check_if_log_hash_reached_chain(struct audit_integrity_monitor *w, struct db *db)
{
    struct recorded_audit_log_hash r;
    if (w->unpublished_anchor_id == 0) return GZ_OK;
    TRY(audit_log_read_recorded_hash(w->bank, db, w->unpublished_anchor_id, &r));
    if (!r.is_published) return GZ_OK;
    w->working_state.published_anchor = r;
    w->unpublished_anchor_id = 0;
    return GZ_OK;
}

enum gz_err audit_monitor_verify_new_lines(struct audit_integrity_monitor *w)
{
    TURN_TAKE(w->check_lock);
    struct log_verification_progress walk = {.state = &w->working_state};
    DB_SESSION(db, w->bank->pool);
    TRY(check_log_against_recorded_hash(db, w->working_state.last_verified, 0, &w->working_state));
    TRY(verify_new_lines(w, db, &walk));
    schedule_putting_log_hash_on_chain(w, &walk);
    TRY(check_if_log_hash_reached_chain(w, db));
    copy_integrity_result_for_other_threads(w);
    return put_log_hash_on_chain_if_due(w, db);
}
