#include "app/litigation/filing/poll_filing_statuses.h"

#include <stdio.h>
#include <stdlib.h>

#include "app/litigation/filing/detect_filing_lost_by_court.h"
#include "app/litigation/filing/update_filing_state.h"
#include "app/litigation/filing/filings_known_only_to_court.h"
#include "app/record/notice_lost_time.h"
#include "base/text.h"
#include "host/alarm.h"
#include "host/host.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/litigation/filing_todo.h"
#include "store/litigation/website_filing.h"

enum { DAY_MS = 24 * 3600 * 1000, PAGES_MAX = 100000, PAGE_STATUSES = 100 };
/* How long the court's filing rules are cached. The cache must expire, because an upgrade of the
 * court's server can change the rules without changing their version number. */
enum { RULES_MS = 60 * 1000, OUTDATED_RULES_MS = 2000 };

/* The state of one poll of the court's list of the bank's filings. */
struct filing_status_poll {
    struct filing_sender   *sender;
    struct court_sync_state sync_state;
    /* While the court's whole list is read: a JSON object whose keys are the references of the
     * filings seen so far. NULL if only the changes are read. */
    json_t                 *seen_references;
    int64_t                 begun_s;
};
static void filing_status_poll_fini(struct filing_status_poll *r)
{
    court_sync_state_fini(&r->sync_state);
    json_decref(r->seen_references);
}

static enum gz_err store_court_sync_state(struct db *db, const struct court_sync_state *feed)
{
    DB_BEGIN(db);
    TRY(court_sync_state_set(db, feed));
    return db_commit(db);
}

/* --- fetching the court's filing rules -------------------------------------------------------- */

static bool has_current_court_rules(const struct court_sync_state *f, json_int_t newest)
{
    DEFER(json_unref) json_t *rules = court_filing_rules_decode(f);
    return rules != NULL && json_member_int(rules, "version") >= newest;
}

enum gz_err court_rules_fetch_if_stale(struct filing_sender *s, json_int_t newest_version)
{
    DEFER(court_answer_fini) struct court_answer         a = {0};
    DEFER(court_sync_state_fini) struct court_sync_state feed = {0};
    TRY(court_sync_state_get(s->db, &feed));
    if (clock_monotonic_ms() >= s->next_rules_fetch_ms ||
        !has_current_court_rules(&feed, newest_version)) {
        TRY(court_api_send_request(&s->client, "/v1/policy", NULL, (struct bytes){0}, &a));
        filing_sender_update_backoff(s, &a);
        if (a.outcome != COURT_DONE) return GZ_BUSY;
        char *text = json_dumps(a.body, JSON_COMPACT);
        if (text == NULL) return GZ_MEMORY;
        feed.court_rules.n = 0;
        const enum gz_err e = buf_add_str(&feed.court_rules, text);
        free(text);
        TRY(e);
        TRY(store_court_sync_state(s->db, &feed));
        const struct lacking_capabilities lacking = court_lacking_capabilities(&feed);
        alarm_raise_only_for_subjects(ALARM_COURT_OUTDATED, lacking.names, lacking.n);
        s->is_court_outdated = lacking.n > 0;
        s->next_rules_fetch_ms =
            clock_monotonic_ms() + (s->is_court_outdated ? OUTDATED_RULES_MS : RULES_MS);
    }
    s->limits = court_get_request_limits(&feed);
    return GZ_OK;
}

/* --- reading the court's list of the bank's filings ------------------------------------------- */

/* Asks the court again about a filing whose status in the court's list is older than the stored
 * one. Either the list was outdated or the court was restored from a backup; a fresh response shows
 * which. */
static enum gz_err requery_filing(struct filing_status_poll *r, const struct filing *f)
{
    DEFER(court_answer_fini) struct court_answer a = {0};
    TRY(filing_ask_court_if_lost(&r->sender->client, r->sender->db, f, &a));
    filing_sender_update_backoff(r->sender, &a);
    return GZ_OK;
}

static bool court_copy_of_filing_differs(const struct filing *f, const json_t *status)
{
    const char *digest = json_string_value(json_object_get(status, "sm3"));
    struct hash line;
    return digest != NULL && text_from_hex(bytes_str(digest), line.b, HASH_SIZE) == GZ_OK &&
           !hash_eq(line, f->line);
}

/* Handles a filing whose content at the court differs from the bank's copy. If the bank's database
 * was restored from a backup made before the court received the filing, the court's copy is the
 * newer one and is queued for recovery. */
static enum gz_err queue_recovery_if_court_copy_is_newer(struct filing_status_poll *r,
                                                         const json_t              *status)
{
    const char *at = json_string_value(json_object_get(status, "received_at"));
    struct time received_at;
    bool        is_lost = false;
    if (at == NULL || time_decode(bytes_str(at), &received_at) != GZ_OK) return GZ_OK;
    TRY(is_time_in_period_lost_in_db_restore(r->sender->db, time_to_ms(received_at),
                                             FILING_FENCE_S * 1000, &is_lost));
    return is_lost ? store_filing_known_only_to_court(r->sender->db, status) : GZ_OK;
}

/* Handles the irregular cases of one status in the court's list of filings: the bank does not know
 * the filing, or the court has other content or an older version of it. `apply_result` is the
 * result of storing the status. */
static enum gz_err reconcile_filing_with_court_status(struct filing_status_poll *r,
                                                      const json_t              *status,
                                                      enum gz_err                apply_result)
{
    DEFER(filing_fini) struct filing f = {0};
    const char   *reference = json_string_value(json_object_get(status, "reference"));
    const json_t *version = json_object_get(status, "version");
    if (reference == NULL) return GZ_OK;
    if (r->seen_references != NULL) json_object_set_new(r->seen_references, reference, json_true());
    if (apply_result == GZ_MISSING) return store_filing_known_only_to_court(r->sender->db, status);
    if (apply_result == GZ_MISMATCH) return GZ_OK;
    TRY(apply_result);
    TRY(filing_get(r->sender->db, bytes_str(reference), &f));
    if (f.context.state != FILING_FILED && court_copy_of_filing_differs(&f, status))
        return queue_recovery_if_court_copy_is_newer(r, status);
    const bool is_behind = f.context.state == FILING_FILED && json_is_integer(version) &&
                           (uint64_t)json_integer_value(version) < f.context.version;
    return is_behind ? requery_filing(r, &f) : GZ_OK;
}

/* Applies up to PAGE_STATUSES statuses in one transaction, so that they share one disk sync. */
static enum gz_err apply_statuses_in_transaction(struct filing_status_poll *r,
                                                 const json_t              *filings,
                                                 enum gz_err                results[PAGE_STATUSES])
{
    DB_BEGIN(r->sender->db);
    for (size_t i = 0; i < json_array_size(filings) && i < PAGE_STATUSES; i++) {
        bool              is_wrong = false;
        const enum gz_err e = filing_apply_court_status(r->sender->client.court, r->sender->db,
                                                        json_array_get(filings, i), &is_wrong);
        if (e != GZ_MISSING) TRY(e);
        results[i] = is_wrong ? GZ_MISMATCH : e;
    }
    return db_commit(r->sender->db);
}

/* Applies one page of the court's list of filing statuses, in one transaction. If that fails, the
 * statuses are applied one by one, so that a damaged filing does not hold up those before it. */
static enum gz_err apply_status_page(struct filing_status_poll *r, const json_t *filings)
{
    enum gz_err results[PAGE_STATUSES] = {GZ_OK};
    const bool  is_taken =
        json_array_size(filings) > 0 && apply_statuses_in_transaction(r, filings, results) == GZ_OK;
    for (size_t i = 0; i < json_array_size(filings); i++) {
        const json_t     *status = json_array_get(filings, i);
        const enum gz_err e =
            is_taken && i < PAGE_STATUSES
                ? results[i]
                : filing_apply_status_and_commit(r->sender->client.court, r->sender->db, status);
        TRY(reconcile_filing_with_court_status(r, status, e));
    }
    return GZ_OK;
}

static enum gz_err fetch_and_apply_status_page(struct filing_status_poll *r, bool *has_more)
{
    DEFER(court_answer_fini) struct court_answer a = {0};
    char                                         target[128];
    (void)snprintf(target, sizeof target, "/v1/filings?limit=%d%s%s", PAGE_STATUSES,
                   r->sync_state.next_cursor[0] == 0 ? "" : "&after=", r->sync_state.next_cursor);
    TRY(court_api_send_request(&r->sender->client, target, NULL, (struct bytes){0}, &a));
    filing_sender_update_backoff(r->sender, &a);
    const json_t *filings = json_object_get(a.body, "filings");
    const char   *next = json_string_value(json_object_get(a.body, "next"));
    if (a.outcome != COURT_DONE || !json_is_array(filings) || next == NULL) return GZ_BUSY;
    TRY(apply_status_page(r, filings));
    if (snprintf(r->sync_state.next_cursor, sizeof r->sync_state.next_cursor, "%s", next) >=
        (int)sizeof r->sync_state.next_cursor)
        return GZ_BUSY;
    *has_more = json_array_size(filings) > 0;
    return court_rules_fetch_if_stale(r->sender, json_member_int(a.body, "policy_version"));
}

/* --- marking filings as lost if the court no longer lists them -------------------------------- */

static enum gz_err mark_filing_lost_if_unlisted(void *ctx, const struct filing *f)
{
    struct filing_status_poll *r = ctx;
    struct website_filing_row
        on_site; /* a filing made through a website is never in the API's list */
    if (f->context.sent_s >= r->begun_s ||
        json_object_get(r->seen_references, f->reference) != NULL)
        return GZ_OK;
    const enum gz_err e = website_filing_get(r->sender->db, f->id, &on_site);
    return e == GZ_MISSING ? filing_mark_lost_by_court(r->sender->db, f) : e;
}

static enum gz_err mark_unlisted_filings_as_lost(struct filing_status_poll *r)
{
    DB_BEGIN(r->sender->db);
    TRY(filing_list_in_state(r->sender->db, FILING_FILED, mark_filing_lost_if_unlisted, r));
    return db_commit(r->sender->db);
}

/* Decides whether to read the court's whole list of filings: after a restore of the bank's
 * database, to find the filings that the bank lacks, and otherwise once a day, to find filings that
 * the court has lost. */
static enum gz_err needs_full_status_poll(const struct filing_status_poll *r, bool *is_wanted)
{
    struct period_lost_in_db_restore lost = {0};
    const int64_t                    kept_ms = r->begun_s * 1000 - r->sync_state.full_read_ms;
    const enum gz_err                noticed = lost_time_notice(r->sender->bank, r->sender->db);
    if (noticed != GZ_BUSY) TRY(noticed);
    const enum gz_err e = period_lost_in_db_restore_get_newest(r->sender->db, &lost);
    if (e != GZ_MISSING) TRY(e);
    *is_wanted = kept_ms >= DAY_MS || kept_ms < 0 || (e == GZ_OK && lost.filings_reread_ms == 0);
    return GZ_OK;
}

static enum gz_err finish_full_status_poll(struct filing_status_poll *poll)
{
    TRY(mark_unlisted_filings_as_lost(poll));
    DB_BEGIN(poll->sender->db);
    TRY(mark_court_filings_reread_after_db_restore(poll->sender->db, poll->begun_s * 1000 + 999));
    return db_commit(poll->sender->db);
}

enum gz_err filings_poll_court_statuses(struct filing_sender *s, bool force_full_read)
{
    DEFER(filing_status_poll_fini) struct filing_status_poll r = {.sender = s};
    bool                                                     more = true, is_whole = false;
    TRY(court_sync_state_get(s->db, &r.sync_state));
    r.begun_s = clock_now().s;
    TRY(needs_full_status_poll(&r, &is_whole));
    is_whole |= force_full_read;
    if (is_whole) {
        r.seen_references = json_object();
        r.sync_state.next_cursor[0] = 0;
    }
    for (size_t i = 0; more && i < PAGES_MAX; i++) TRY(fetch_and_apply_status_page(&r, &more));
    DEFER(court_sync_state_fini) struct court_sync_state now = {0};
    /* reload, since the court's rules may have changed during the poll */
    TRY(court_sync_state_get(s->db, &now));
    (void)snprintf(now.next_cursor, sizeof now.next_cursor, "%s", r.sync_state.next_cursor);
    now.full_read_ms = r.seen_references != NULL ? r.begun_s * 1000 : r.sync_state.full_read_ms;
    now.synced_ms = r.begun_s * 1000;
    if (is_whole) TRY(finish_full_status_poll(&r));
    TRY(store_court_sync_state(s->db, &now));
    return restore_filings_known_only_to_court(s, is_whole);
}
