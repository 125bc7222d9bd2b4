#include "witness/log_remote.h"

#include <jansson.h>
#include <stdio.h>
#include <string.h>

#include "core/base64.h"
#include "core/self_signed.h"
#include "host/alarm.h"
#include "host/host.h"
#include "witness/governance_copy.h"
#include "witness/mirror.h"

enum {
    URL_SIZE = REMOTE_URL_MAX + 64,
    MISSED_PER_ROUND = 200, /* checkpoints; the mirror goes on between the rounds */
};

static void json_free(json_t **j)
{
    json_decref(*j);
}

static enum gz_err url_at(const char *base, const char *path, char out[URL_SIZE])
{
    const int n = snprintf(out, URL_SIZE, "%s%s", base, path);
    return n < 0 || n >= URL_SIZE ? GZ_LIMIT : GZ_OK;
}

static const char *current_url(const struct log_remote *r)
{
    return node_choice_url(r->nodes, node_choice_current(r->nodes));
}

static enum gz_err url_of(const struct log_remote *r, const char *path, char out[URL_SIZE])
{
    return url_at(current_url(r), path, out);
}

/* --- submitting ------------------------------------------------------------------------------- */

static enum gz_err result_of(int status, enum ledger_result *out)
{
    static const struct {
        int                status;
        enum ledger_result result;
    } rows[] = {{200, LEDGER_EXECUTED},      {202, LEDGER_WAITING},       {400, LEDGER_MALFORMED},
                {413, LEDGER_TOO_LARGE},     {403, LEDGER_DENIED},        {409, LEDGER_CONFLICT},
                {429, LEDGER_BEYOND_WINDOW}, {422, LEDGER_BAD_SUPERSEDES}};
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        if (rows[i].status == status) {
            *out = rows[i].result;
            return GZ_OK;
        }
    return GZ_BUSY; /* 503, or what no node answers */
}

static bool number_at(const json_t *j, const char *name, uint64_t max, uint64_t *out)
{
    const json_t *v = json_object_get(j, name);
    if (!json_is_integer(v) || json_integer_value(v) < 0) return false;
    *out = (uint64_t)json_integer_value(v);
    return *out <= max;
}

/* H(stored body), where the node knows one. */
static void take_stored(const json_t *j, struct log_answer *out)
{
    const char *text = json_string_value(json_object_get(j, "stored"));
    out->has_stored = text != NULL && base64_decode_exact(BASE64_URL_BARE, bytes_str(text),
                                                          out->stored.b, HASH_SIZE) == GZ_OK;
}

static enum gz_err take_answer(const struct http_answer *a, struct log_answer *out)
{
    DEFER(json_free) json_t *j = json_loadb((const char *)a->body.p, a->body.n, 0, NULL);
    struct log_answer        made = {0};
    uint64_t                 count = 0;
    TRY(result_of(a->status, &made.result));
    (void)number_at(j, "expected", INT64_MAX, &made.expected);
    take_stored(j, &made);
    if (made.result == LEDGER_EXECUTED && !(number_at(j, "index", INT64_MAX, &made.index) &&
                                            number_at(j, "count", SUBMISSION_ITEMS_MAX, &count)))
        return GZ_BUSY;
    made.count = (uint32_t)count;
    *out = made;
    return GZ_OK;
}

static enum gz_err submit_at(const char *base, struct http_client *http, struct bytes wire,
                             struct log_answer *out)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       url[URL_SIZE];
    TRY(url_at(base, "/submission", url));
    if (http_post(http, url, "application/vnd.guzheng.submission", wire, REMOTE_SUBMIT_MS,
                  REMOTE_ANSWER_MAX, &a) != GZ_OK)
        return GZ_BUSY;
    return take_answer(&a, out);
}

enum gz_err log_remote_submit(const struct log_remote *r, struct http_client *http,
                              struct bytes wire, struct log_answer *out)
{
    if (r->submit_url != NULL) return submit_at(r->submit_url, http, wire, out);
    const size_t      node = node_choice_current(r->nodes);
    const enum gz_err e = submit_at(node_choice_url(r->nodes, node), http, wire, out);
    if (e == GZ_BUSY) node_choice_note_failure(r->nodes, node);
    return e;
}

/* --- following -------------------------------------------------------------------------------- */

static bool read_checkpoint(struct bytes wire, struct checkpoint *c)
{
    struct note note;
    return note_decode(wire, &note) == GZ_OK && checkpoint_decode(note.text, c) == GZ_OK;
}

/* A mirror says no more than its newest checkpoint. */
static enum gz_err mirror_size(const struct log_remote *r, struct http_client *http, uint64_t *out)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       url[URL_SIZE];
    struct checkpoint                          c = {0};
    TRY(url_of(r, "/checkpoint", url));
    if (http_get(http, url, REMOTE_SUBMIT_MS, CHECKPOINT_NOTE_MAX, &a) != GZ_OK) return GZ_BUSY;
    if (a.status != 404 && (a.status != 200 || !read_checkpoint(buf_bytes(&a.body), &c)))
        return GZ_BUSY;
    *out = c.size; /* of an empty log there is none */
    return GZ_OK;
}

enum gz_err log_remote_size(const struct log_remote *r, struct http_client *http, uint64_t *out)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       url[URL_SIZE];
    if (r->submit_url != NULL) return mirror_size(r, http, out);
    TRY(url_of(r, "/chain/status", url));
    if (http_get(http, url, REMOTE_SUBMIT_MS, REMOTE_ANSWER_MAX, &a) != GZ_OK || a.status != 200)
        return GZ_BUSY;
    DEFER(json_free) json_t *j = json_loadb((const char *)a.body.p, a.body.n, 0, NULL);
    if (!number_at(j, "size", INT64_MAX, out)) return GZ_BUSY;
    const uint64_t newest = node_choice_newest(r->nodes);
    if (newest > *out) *out = newest;
    return GZ_OK;
}

/* Unix seconds; 0: it is no checkpoint of ours that meets its policy. */
static uint64_t quorum_time_of(const struct log_remote *r, struct bytes wire,
                               const struct checkpoint *c)
{
    struct policy_quorum quorum;
    struct note          note;
    const char          *why = NULL;
    const bool is_met = note_decode(wire, &note) == GZ_OK && bytes_eq(c->origin, r->origin) &&
                        policy_check_note(policies_at(r->policies, c->size).policy, &note, &quorum,
                                          NULL, &why) == GZ_OK;
    return is_met ? quorum.time : 0;
}

static bool is_good(const struct log_remote *r, struct bytes wire, const struct checkpoint *c)
{
    return quorum_time_of(r, wire, c) > 0;
}

void log_remote_survey(const struct log_remote *r, struct http_client *http)
{
    struct node_seen seen[NODES_MAX] = {0};
    for (size_t i = 0; i < node_choice_count(r->nodes); i++) {
        DEFER(http_answer_fini) struct http_answer a = {0};
        char                                       url[URL_SIZE];
        struct checkpoint                          c;
        seen[i].answers = url_at(node_choice_url(r->nodes, i), "/checkpoint", url) == GZ_OK &&
                          http_get(http, url, REMOTE_LOOKUP_MS, CHECKPOINT_NOTE_MAX, &a) == GZ_OK &&
                          (a.status == 200 || a.status == 404);
        if (read_checkpoint(buf_bytes(&a.body), &c) && is_good(r, buf_bytes(&a.body), &c))
            seen[i].size = c.size;
    }
    node_choice_note_survey(r->nodes, seen);
}

/* What the members have decided since: the new entries may be signed with new keys. */
static enum gz_err follow_governance(const struct log_remote *r, struct http_client *http,
                                     size_t node)
{
    const uint64_t known = governance_file_size(r->governance);
    const char    *url = node_choice_url(r->nodes, node);
    if (node == NODE_OWN) TRY(governance_copy_follow(r->governance, r->policies, http, url));
    else TRY(governance_copy_confirm(r->governance, r->policies, http, url));
    if (governance_file_size(r->governance) == known) return GZ_OK;
    pthread_mutex_lock(r->ledger_lock);
    const enum gz_err e = chain_govern(r->chain, governance_file_state(r->governance));
    pthread_mutex_unlock(r->ledger_lock);
    return e;
}

/* NEWS: the mirror may go on. */
static enum log_remote_result learn(const struct log_remote *r, struct http_client *http,
                                    size_t node)
{
    const enum gz_err e = follow_governance(r, http, node);
    if (e == GZ_CORRUPT)
        alarm_raise(ALARM_GOVERNANCE_WRONG, "", "remote",
                    "the node's statements of governance are not in order");
    if (e == GZ_OK) return LOG_REMOTE_NEWS;
    return e == GZ_BUSY || e == GZ_CORRUPT ? LOG_REMOTE_UNREACHABLE : LOG_REMOTE_FAILED;
}

static enum log_remote_result reach(const struct log_remote *r, struct http_client *http,
                                    const struct checkpoint *target)
{
    DEFER(mirror_report_fini) struct mirror_report report = {0};
    struct mirror_rules                            rules = {.span_max = MIRROR_SPAN_MAX};
    rules.ledger_lock = r->ledger_lock;
    rules.policy = policies_at(r->policies, target->size).policy;
    if (mirror_catch_up(r->chain, http, current_url(r), target, &rules, &report) != GZ_OK)
        return chain_is_unwritten(r->chain) ? LOG_REMOTE_UNWRITTEN : LOG_REMOTE_FAILED;
    if (report.result == MIRROR_REACHED) return LOG_REMOTE_NEWS;
    log_line(LOG_WARNING, "remote", "the mirror does not reach size=%llu: %s",
             (unsigned long long)target->size, report.why == NULL ? "" : report.why);
    if (report.result == MIRROR_OTHER_ROOT || report.result == MIRROR_REFUSED)
        return LOG_REMOTE_CONTRADICTED;
    return report.is_dirty ? LOG_REMOTE_FAILED : LOG_REMOTE_UNREACHABLE;
}

static enum log_remote_result keep(const struct log_remote *r, struct bytes note)
{
    const enum gz_err e = checkpoint_store_put(r->store, note, 0, CHECKPOINT_ORDINARY);
    if (e == GZ_OK) return LOG_REMOTE_NEWS;
    if (e == GZ_IO) return LOG_REMOTE_UNWRITTEN;
    return e == GZ_CONFLICT ? LOG_REMOTE_CONTRADICTED : LOG_REMOTE_FAILED;
}

static bool is_in_mirror(const struct log_remote *r, const struct checkpoint *c)
{
    struct hash root;
    return chain_root(r->chain, c->size, &root) == GZ_OK && hash_eq(root, c->root);
}

/* Fetches the log's first checkpoint over an entry, without checking its signatures. Returns
 * GZ_BUSY if the log does not answer, and GZ_MISSING if it has none that agrees with the mirror. */
static enum gz_err fetch_covering(const struct log_remote *r, struct http_client *http,
                                  uint64_t index, struct http_answer *a, struct checkpoint *c)
{
    char path[64], url[URL_SIZE];
    (void)snprintf(path, sizeof path, "/checkpoint?covers=%llu", (unsigned long long)index);
    TRY(url_at(r->submit_url != NULL ? r->submit_url : current_url(r), path, url));
    if (http_get(http, url, REMOTE_LOOKUP_MS, CHECKPOINT_NOTE_MAX, a) != GZ_OK) return GZ_BUSY;
    if (a->status == 429 || a->status >= 502) return GZ_BUSY;
    if (a->status != 200 || !read_checkpoint(buf_bytes(&a->body), c)) return GZ_MISSING;
    const bool is_ours = bytes_eq(c->origin, r->origin) && is_in_mirror(r, c);
    return is_ours && c->size > index ? GZ_OK : GZ_MISSING;
}

enum gz_err log_remote_first_time(const struct log_remote *r, struct http_client *http,
                                  uint64_t index, uint64_t *out)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    struct checkpoint                          c;
    if (fetch_covering(r, http, index, &a, &c) != GZ_OK) return GZ_BUSY;
    const uint64_t time = quorum_time_of(r, buf_bytes(&a.body), &c);
    const bool     is_self_signed = policy_is_self_signed(policies_at(r->policies, c.size).policy);
    if (time == 0 || is_self_signed) return GZ_BUSY;
    *out = time;
    return GZ_OK;
}

/* Of a closed version the last checkpoint is kept whatever comes: certificates and the policy
 * history lead to it. One that has not its quorum yet comes with a later round. */
static enum log_remote_result keep_closings(const struct log_remote *r, struct http_client *http)
{
    for (size_t i = 0; i + 1 < policies_count(r->policies); i++) {
        DEFER(http_answer_fini) struct http_answer a = {0};
        char                                       path[64], url[URL_SIZE];
        struct checkpoint                          c;
        const uint64_t                             size = policies_term(r->policies, i).until;
        if (size > chain_size(r->chain) || checkpoint_store_at(r->store, size, NULL, NULL) == GZ_OK)
            continue;
        (void)snprintf(path, sizeof path, "/checkpoint/%llu", (unsigned long long)size);
        if (url_of(r, path, url) != GZ_OK ||
            http_get(http, url, REMOTE_SUBMIT_MS, CHECKPOINT_NOTE_MAX, &a) != GZ_OK ||
            a.status != 200 || !read_checkpoint(buf_bytes(&a.body), &c) || c.size != size ||
            !is_good(r, buf_bytes(&a.body), &c))
            return LOG_REMOTE_UNREACHABLE;
        if (!is_in_mirror(r, &c)) return LOG_REMOTE_CONTRADICTED;
        const enum gz_err e =
            checkpoint_store_put(r->store, buf_bytes(&a.body), 0, CHECKPOINT_CLOSING);
        if (e == GZ_IO) return LOG_REMOTE_UNWRITTEN;
        if (e != GZ_OK) return e == GZ_CONFLICT ? LOG_REMOTE_CONTRADICTED : LOG_REMOTE_FAILED;
    }
    return LOG_REMOTE_NEWS;
}

/* The newest that is kept here, to see whether another has come. */
static uint64_t kept_size(const struct log_remote *r)
{
    struct kept_checkpoint k = {0};
    return checkpoint_store_newest(r->store, NULL, &k) == GZ_OK ? k.size : 0;
}

/* Keeps the checkpoints between the last kept one and the log's newest, because a certificate
 * proves the time of the first one over its record. The caller keeps the newest only after
 * LOG_REMOTE_EQUAL, so an interrupted walk resumes and nothing is issued with a later time
 * meanwhile. A log that lacks old checkpoints, or serves a bad one, ends the walk. */
static enum log_remote_result keep_missed(const struct log_remote *r, struct http_client *http,
                                          uint64_t newest_size, uint64_t newest_time)
{
    for (size_t i = 0; i < MISSED_PER_ROUND; i++) {
        DEFER(http_answer_fini) struct http_answer a = {0};
        struct kept_checkpoint                     last = {0};
        struct checkpoint                          c;
        (void)!checkpoint_store_newest(r->store, NULL, &last);
        if (last.size + 1 >= newest_size || last.quorum_time == newest_time)
            return LOG_REMOTE_EQUAL;
        const enum gz_err fetched = fetch_covering(r, http, last.size, &a, &c);
        if (fetched == GZ_BUSY) return LOG_REMOTE_UNREACHABLE;
        if (fetched != GZ_OK || c.size >= newest_size) return LOG_REMOTE_EQUAL;
        const enum gz_err kept =
            checkpoint_store_put(r->store, buf_bytes(&a.body), 0, CHECKPOINT_ORDINARY);
        if (kept == GZ_IO) return LOG_REMOTE_UNWRITTEN;
        if (kept != GZ_OK) return LOG_REMOTE_EQUAL;
    }
    return LOG_REMOTE_NEWS;
}

/* The newest checkpoint at base, of our chain. */
static enum log_remote_result fetch_checkpoint(const struct log_remote *r, struct http_client *http,
                                               const char *base, struct http_answer *a,
                                               struct checkpoint *c)
{
    char url[URL_SIZE];
    if (url_at(base, "/checkpoint", url) != GZ_OK) return LOG_REMOTE_FAILED;
    if (http_get(http, url, REMOTE_SUBMIT_MS, CHECKPOINT_NOTE_MAX, a) != GZ_OK)
        return LOG_REMOTE_UNREACHABLE;
    if (a->status == 404) return LOG_REMOTE_EQUAL; /* nothing yet */
    const bool is_ours = a->status == 200 && read_checkpoint(buf_bytes(&a->body), c) &&
                         bytes_eq(c->origin, r->origin);
    return is_ours ? LOG_REMOTE_NEWS : LOG_REMOTE_UNREACHABLE;
}

/* Our own witness has the entries, also while the log cannot be reached: it has checked the log's
 * signature, and each submission is checked here again. The log has the checkpoints with a quorum,
 * which certificates need. */
static enum log_remote_result follow_witness(const struct log_remote *r, struct http_client *http)
{
    DEFER(http_answer_fini) struct http_answer own = {0}, published = {0};
    struct checkpoint                          c = {0};
    enum log_remote_result e = fetch_checkpoint(r, http, current_url(r), &own, &c);
    if (e == LOG_REMOTE_NEWS && c.size > chain_size(r->chain)) e = reach(r, http, &c);
    if (e != LOG_REMOTE_NEWS) return e;
    e = fetch_checkpoint(r, http, r->submit_url, &published, &c);
    if (e != LOG_REMOTE_NEWS) return e;
    const uint64_t time = quorum_time_of(r, buf_bytes(&published.body), &c);
    if (time == 0) return LOG_REMOTE_UNREACHABLE;
    if (c.size > chain_size(r->chain)) return LOG_REMOTE_NEWS; /* the witness is about to have it */
    if (!is_in_mirror(r, &c)) return LOG_REMOTE_CONTRADICTED;
    const bool is_known = c.size <= kept_size(r);
    e = keep_missed(r, http, c.size, time);
    if (e != LOG_REMOTE_EQUAL) return e;
    e = keep(r, buf_bytes(&published.body)); /* also for cosignatures that have come since */
    return e == LOG_REMOTE_NEWS && is_known ? LOG_REMOTE_EQUAL : e;
}

enum log_remote_result log_remote_follow(const struct log_remote *r, struct http_client *http)
{
    if (r->submit_url != NULL) return follow_witness(r, http);
    DEFER(http_answer_fini) struct http_answer a = {0};
    const struct ledger                       *ledger = chain_ledger(r->chain);
    char                                       url[URL_SIZE];
    struct checkpoint                          c;
    if (chain_size(r->chain) < ledger_continued_size(ledger)) {
        /* Of the log that the chain continues the genesis itself says the root. */
        c = (struct checkpoint){r->origin, ledger_continued_size(ledger),
                                ledger_continued_root(ledger)};
        return reach(r, http, &c);
    }
    const size_t node = node_choice_current(r->nodes);
    if (url_at(node_choice_url(r->nodes, node), "/checkpoint", url) != GZ_OK)
        return LOG_REMOTE_FAILED;
    if (http_get(http, url, REMOTE_SUBMIT_MS, CHECKPOINT_NOTE_MAX, &a) != GZ_OK)
        return LOG_REMOTE_UNREACHABLE;
    /* After the checkpoint, so that all its keys are known; also where nothing else has come. */
    const enum log_remote_result learned = learn(r, http, node);
    if (learned != LOG_REMOTE_NEWS) return learned;
    if (a.status == 404) return LOG_REMOTE_EQUAL; /* nothing published yet */
    if (a.status != 200 || !read_checkpoint(buf_bytes(&a.body), &c)) return LOG_REMOTE_UNREACHABLE;
    const uint64_t kept = kept_size(r);
    const bool     is_news = c.size > kept;
    if (is_news) {
        const uint64_t time = quorum_time_of(r, buf_bytes(&a.body), &c);
        if (time == 0) return LOG_REMOTE_UNREACHABLE;
        const enum log_remote_result reached = reach(r, http, &c);
        if (reached != LOG_REMOTE_NEWS) return reached;
        const enum log_remote_result missed = keep_missed(r, http, c.size, time);
        if (missed != LOG_REMOTE_EQUAL) return missed;
    }
    const enum log_remote_result closings = keep_closings(r, http);
    if (closings == LOG_REMOTE_CONTRADICTED || closings == LOG_REMOTE_FAILED) return closings;
    if (is_news) return keep(r, buf_bytes(&a.body));
    /* Cosignatures that have come since are merged, where the policy still holds with them. */
    if (c.size == kept)
        (void)!checkpoint_store_put(r->store, buf_bytes(&a.body), 0, CHECKPOINT_ORDINARY);
    return LOG_REMOTE_EQUAL;
}
