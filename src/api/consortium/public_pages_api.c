#include "api/consortium/public_pages_api.h"

#include <jansson.h>
#include <string.h>

#include "api/consortium/fingerprint_route.h"
#include "api/request_limits.h"
#include "api/embedded_web_files.h"
#include "api/route.h"
#include "app/verify/bank_directory.h"
#include "app/verify/policy_history.h"
#include "base/base32.h"
#include "base/text.h"
#include "document/paper_head.h"
#include "host/host.h"
#include "host/json_object_builder.h"
#include "host/json_ref.h"
#include "log/comeback.h"
#include "store/evidence/record.h"
#include "witness/log_cosigning_time.h"

enum { EXTEND_EVERY_MS = 5000, LATEST = 8, HOUR_S = 3600 };

/* --- the thread that indexes new evidence log entries by their hash --------------------------- */

static int64_t index_new_log_entries_by_fingerprint(void *ctx)
{
    struct public_pages_api *p = ctx;
    if (fingerprint_index_extend(p->fingerprints) != GZ_OK)
        log_line(LOG_WARNING, "pages", "the index of fingerprints is not extended: search is slow");
    return EXTEND_EVERY_MS;
}

enum gz_err public_pages_api_init(struct public_pages_api *p, const struct bank *bank,
                                  struct bytes organisation_name, const char *folder)
{
    p->bank = bank;
    p->organisation_name = organisation_name;
    TRY(fingerprint_index_open(folder, log_service_chain(bank->log), &p->fingerprints));
    return worker_start(index_new_log_entries_by_fingerprint, p, &p->worker);
}

void public_pages_api_fini(struct public_pages_api *p)
{
    worker_stop(&p->worker);
    fingerprint_index_close(&p->fingerprints);
}

/* --- the state of the chain's member organisations -------------------------------------------- */

static const char *sync_state_name_of_chain_member(const struct polled_witness_status *m)
{
    if (!m->is_reachable) return "silent";
    return m->is_behind ? "behind" : "level";
}

static json_t *chain_members_json(const struct members_seen *seen)
{
    json_t *list = json_array();
    for (size_t i = 0; i < seen->n; i++) {
        const struct polled_witness_status *m = &seen->members[i];
        (void)json_array_append_new(
            list, json_pack("{s:s, s:s, s:s, s:I, s:I, s:I}", "name", m->name, "state",
                            sync_state_name_of_chain_member(m), "standing",
                            log_standing_word(m->membership_state), "size", (json_int_t)m->size,
                            "time", (json_int_t)m->cosigned_s, "silent_since",
                            (json_int_t)m->unreachable_since_s));
    }
    return list;
}

static json_t *witnesses_needed_for_quorum_json(const struct policy *policy)
{
    const unsigned needed = policy_witness_quorum_size(policy);
    return needed == 0 ? json_null() : json_integer((json_int_t)needed);
}

/* --- the log's latest checkpoints as JSON ----------------------------------------------------- */

/* Returns a new array with the names of the witnesses that signed a checkpoint. The signatures were
 * verified when the checkpoint was stored. */
static json_t *checkpoint_signer_names_json(const struct policy *policy,
                                            struct bytes         signed_checkpoint)
{
    json_t          *names = json_array();
    struct note      note;
    struct note_line line;
    if (note_decode(signed_checkpoint, &note) != GZ_OK) return names;
    for (size_t i = 0; i < policy_count_witnesses(policy); i++) {
        const struct key *k = policy_witness(policy, i, NULL);
        struct bytes      lines = note.lines;
        bool              has_signed = false;
        while (!has_signed && note_next_line(&lines, &line))
            has_signed =
                bytes_eq(line.name, bytes_str(k->name)) && memcmp(line.id, k->id, KEY_ID_SIZE) == 0;
        if (has_signed) (void)json_array_append_new(names, json_string(k->name));
    }
    return names;
}

static int count_checkpoint_signers(const struct policy *policy, struct bytes signed_checkpoint)
{
    DEFER(json_unref) json_t *names = checkpoint_signer_names_json(policy, signed_checkpoint);
    return (int)json_array_size(names);
}

static json_t *checkpoint_summary_json(const struct kept_checkpoint *c, uint64_t previous_size,
                                       int signers_n)
{
    char root[2 * HASH_SIZE + 1];
    text_to_hex(BYTES_OF(c->root.b), root);
    return json_pack("{s:I, s:I, s:I, s:s, s:i}", "size", (json_int_t)c->size, "added",
                     (json_int_t)(c->size - previous_size), "time", (json_int_t)c->quorum_time,
                     "root", root, "signers", signers_n);
}

static json_t *latest_checkpoints_json(struct checkpoint_store *store, const struct policy *policy)
{
    json_t                    *list = json_array();
    struct kept_checkpoint     c, before;
    DEFER(buf_fini) struct buf note = {0};
    enum gz_err                e = checkpoint_store_newest(store, &note, &c);
    for (size_t i = 0; i < LATEST && e == GZ_OK; i++) {
        const int signers = count_checkpoint_signers(policy, buf_bytes(&note));
        note.n = 0;
        e = checkpoint_store_before(store, c.size, &note, &before);
        (void)json_array_append_new(
            list, checkpoint_summary_json(&c, e == GZ_OK ? before.size : 0, signers));
        c = before;
    }
    return list;
}

/* --- hourly statistics on new log entries and their cosigning delay --------------------------- */

static json_t *hourly_publishing_stats_json(struct checkpoint_store    *store,
                                            const struct publish_times *times, int64_t now_s)
{
    json_t *list = json_array();
    for (int64_t hour = now_s / HOUR_S - PUBLISH_HOURS + 1; hour <= now_s / HOUR_S; hour++) {
        const struct hourly_cosigning_delay_stats h =
            get_cosigning_delay_stats_of_hour(times, hour);
        const uint64_t from = (uint64_t)hour * HOUR_S, before = from - 1, end = from + HOUR_S - 1;
        const uint64_t added =
            checkpoint_store_size_by(store, end) - checkpoint_store_size_by(store, before);
        (void)json_array_append_new(
            list, json_pack("{s:I, s:I, s:o}", "from", (json_int_t)from, "added", (json_int_t)added,
                            "slowest_ms",
                            h.entries == 0 ? json_null() : json_integer((json_int_t)h.worst_ms)));
    }
    return list;
}

static json_t *average_delay_until_on_chain_json(const struct publish_times *times, int64_t now_s)
{
    uint64_t entries = 0, total_ms = 0;
    for (int64_t i = 0; i < PUBLISH_HOURS; i++) {
        const struct hourly_cosigning_delay_stats h =
            get_cosigning_delay_stats_of_hour(times, now_s / HOUR_S - i);
        entries += h.entries;
        total_ms += h.total_ms;
    }
    return entries == 0 ? json_null() : json_integer((json_int_t)(total_ms / entries));
}

/* --- HTTP handlers of the public pages -------------------------------------------------------- */

static enum gz_err reply_with_json(struct http_reply *reply, const json_t *j)
{
    const size_t n = j == NULL ? 0 : json_dumpb(j, NULL, 0, JSON_COMPACT);
    if (n == 0) return GZ_MEMORY;
    TRY(buf_reserve(&reply->body, n));
    reply->body.n = json_dumpb(j, (char *)reply->body.p, n, JSON_COMPACT);
    reply->status = 200;
    reply->content_type = "application/json";
    return GZ_OK;
}

static enum gz_err read_stored_member_directory(const struct bank *bank, json_t **out)
{
    DB_SESSION(db, bank->pool);
    return bank_directory_read(db, out);
}

static enum gz_err get_organisation_names(struct public_pages_api *p, const struct http_request *,
                                          struct http_reply       *reply)
{
    DEFER(json_unref) json_t *stored = NULL;
    /* Reads the organisations' names from the database. If that fails, the pages show identifiers
     * in place of names. */
    if (p->directory == NULL) (void)!read_stored_member_directory(p->bank, &stored);
    const json_t *names = json_object_get(stored != NULL ? stored : p->directory, "member_names");
    DEFER(json_unref) json_t *j = json_pack("{s:s%, s:O*}", "name", p->organisation_name.p,
                                            p->organisation_name.n, "member_names", names);
    const bool                is_bank = p->directory == NULL;
    const struct bytes        self_signer = log_self_signer(p->bank->log);
    if (is_bank && self_signer.n > 0) json_member_set(j, "self_signer", self_signer);
    return reply_with_json(reply, j);
}

static enum gz_err get_log_verification_policy(struct public_pages_api *p,
                                               const struct http_request *,
                                               struct http_reply *reply)
{
    TRY(policy_of_log_write(p->bank->log, p->bank->origin, p->bank->policy_text, &reply->body));
    reply->status = 200;
    reply->content_type = "text/plain; charset=utf-8";
    return GZ_OK;
}

/* Returns whether the bank's server was restored from a backup and waits for an operator to confirm
 * that the original server is not still running. Two servers would fork the evidence log. */
static bool is_paused_after_backup_restore(const struct bank *bank)
{
    struct comeback c = {0};
    return bank->folder != NULL && comeback_read(bank->folder, &c) == GZ_OK && comeback_waits(&c);
}

static const char *chain_state_name(enum log_state state, bool is_paused)
{
    if (is_paused) return "stopped";
    if (state == LOG_RUNNING) return "running";
    return state == LOG_ASKING || state == LOG_HELD ? "starting" : "stopped";
}

static enum gz_err get_public_chain_state(struct public_pages_api *p, const struct http_request *,
                                          struct http_reply       *reply)
{
    struct log_service      *log = p->bank->log;
    struct checkpoint_store *store = log_service_checkpoints(log);
    const struct policy     *policy = log_service_policy(log);
    const int64_t            now_s = clock_now().s;
    struct members_seen      members = {0};
    struct publish_times     times;
    struct log_status        status;
    const bool               held = is_paused_after_backup_restore(p->bank);
    log_service_status(log, &status);
    log_service_publish_times(log, &times);
    if (p->bank->members != NULL) member_watch_get(p->bank->members, &members);
    const uint64_t            size = status.published_size;
    DEFER(json_unref) json_t *j = JSON_OBJECT_OF(
        PUT("origin", p->bank->origin), PUT("state", chain_state_name(status.state, held)),
        PUT("is_held", (bool)((int)held)), PUT("size", size),
        PUT("waiting", (json_int_t)(status.size > size ? status.size - size : 0)),
        PUT("time", status.quorum_time), PUT("needed", witnesses_needed_for_quorum_json(policy)),
        PUT("has_quorum", (bool)((int)members.has_quorum)),
        PUT("waiting_since", members.waits_since),
        PUT("average_ms", average_delay_until_on_chain_json(&times, now_s)),
        PUT("members", chain_members_json(&members)),
        PUT("latest", latest_checkpoints_json(store, policy)),
        PUT("hours", hourly_publishing_stats_json(store, &times, now_s)));
    return reply_with_json(reply, j);
}

/* Returns the names of the witnesses that cosigned the entry. The list is empty while no checkpoint
 * covers the entry. */
static json_t *entry_witness_names_json(struct log_service *log, uint64_t entry_index)
{
    DEFER(buf_fini) struct buf note = {0};
    struct kept_checkpoint     kept;
    if (checkpoint_store_covering(log_service_checkpoints(log), entry_index, &note, &kept) != GZ_OK)
        return json_array();
    return checkpoint_signer_names_json(log_service_policy(log), buf_bytes(&note));
}

/* Adds the record's kind to a public search result, but only for verification reports and court
 * receipts, on which a court prints a QR code. Other kinds stay secret, because anybody can take
 * hashes from the blockchain and search for them. A bank never reveals a kind. */
static enum gz_err add_record_kind_if_public(void *entry_json, const struct record *r)
{
    if (strcmp(r->kind, "verification.report") != 0 && strcmp(r->kind, "court.receipt") != 0)
        return GZ_OK;
    return json_put(entry_json, "kind", json_string(r->kind));
}

static enum gz_err add_log_entry_record_kind(const struct public_pages_api *p, uint64_t entry_index,
                                             json_t *entry_json)
{
    if (p->directory == NULL) return GZ_OK;
    DB_SESSION(db, p->bank->pool);
    return record_list_published(db, entry_index + 1, entry_index, add_record_kind_if_public,
                                 entry_json);
}

static enum gz_err add_log_entry_to_list(struct public_pages_api *p, uint64_t entry_index,
                                         json_t *list)
{
    struct log_service *log = p->bank->log;
    struct chain_entry  entry;
    uint64_t            by = 0;
    bool                is_corrected = false;
    TRY(chain_entry(log_service_chain(log), entry_index, &entry));
    TRY(log_service_superseded(log, entry_index, &is_corrected, &by));
    const struct first_cosigning_time_of_log_entry cosigned =
        log_find_cosigning_time(log, entry_index);
    /* A cosignature's timestamp is rounded down to whole seconds. One second is added to get a time
     * by which the log entry certainly existed. */
    const uint64_t by_time = cosigned.time == 0 ? 0 : cosigned.time + 1;
    json_t *j = json_pack("{s:I, s:s%, s:I, s:b, s:o, s:o}", "index", (json_int_t)entry_index,
                          "org", entry.org.p, entry.org.n, "time", (json_int_t)by_time, "is_first",
                          cosigned.is_known_earliest, "corrected_by",
                          is_corrected ? json_integer((json_int_t)by) : json_null(), "witnesses",
                          entry_witness_names_json(log, entry_index));
    if (log_entry_is_self_signed(log, entry_index))
        (void)json_object_set_new(j, "is_self_signed", json_true());
    return json_array_append_new(list, j) == 0 ? add_log_entry_record_kind(p, entry_index, j)
                                               : GZ_MEMORY;
}

static enum gz_err get_log_entries_by_fingerprint(struct public_pages_api   *p,
                                                  const struct http_request *r,
                                                  struct http_reply         *reply)
{
    const char *text = http_query(r, "fingerprint");
    struct hash fingerprint;
    uint64_t    found[FINGERPRINTS_FOUND_MAX];
    size_t      n = 0;
    if (text == NULL) return GZ_MALFORMED;
    const size_t known =
        strlen(text) == BASE32_LENGTH(LOOKUP_CODE_BYTES) ? LOOKUP_CODE_BYTES : HASH_SIZE;
    if (base32_decode(bytes_str(text), fingerprint.b, known) != GZ_OK)
        TRY(fingerprint_read(bytes_str(text), &fingerprint));
    TRY(fingerprint_index_find_prefix(p->fingerprints, (struct bytes){fingerprint.b, known}, found,
                                      &n));
    DEFER(json_unref) json_t *j = json_pack("{s:[]}", "entries");
    for (size_t i = 0; i < n; i++)
        TRY(add_log_entry_to_list(p, found[i], json_object_get(j, "entries")));
    return reply_with_json(reply, j);
}

enum gz_err public_pages_api_handle_request(void *ctx, const struct http_request *r,
                                            struct http_reply *reply)
{
    static const struct {
        const char *route;
        enum gz_err (*get)(struct public_pages_api *, const struct http_request *,
                           struct http_reply *);
    } rows[] = {{"GET /open/api/house", get_organisation_names},
                {"GET /open/api/policy", get_log_verification_policy},
                {"GET /open/api/chain", get_public_chain_state},
                {"GET /open/api/entries", get_log_entries_by_fingerprint}};
    struct routed found;
    TRY(page_add_security_headers(reply, "no-cache"));
    TRY(route_enter(AT_PUBLIC_PAGES, r, ROLE_NOBODY, &found));
    struct page_call call = {.request = r, .now = clock_now(), .reply = reply};
    DEFER(request_limit_check_fini) struct request_limit_check budget = {
        AT_PUBLIC_PAGES, NULL, &call, .kind = found.route->budget};
    const enum gz_err e = request_limits_admit(&budget);
    if (e != GZ_OK) return e == GZ_DENIED ? GZ_OK : e;
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        if (route_is(found.route, rows[i].route)) return rows[i].get(ctx, r, reply);
    return GZ_MISSING;
}
