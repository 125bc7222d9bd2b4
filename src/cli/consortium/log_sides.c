#include "cli/consortium/log_sides.h"

#include <stdio.h>
#include <unistd.h>

#include "base/refusal.h"
#include "core/self_signed.h"
#include "host/error_text.h"
#include "witness/last_cosigned.h"
#include "witness/log_address.h"

enum { PATH_SIZE = 1024, ASK_MS = 3000, NOTES_MAX = LOG_SIDES_MAX + LOG_SIDES_COURTS_MAX };
static_assert((int)LOG_SIDES_URL_SIZE == (int)LOG_ADDRESS_SIZE);

/* --- Opening the copies of the log ------------------------------------------------------------ */

void log_sides_fini(struct log_sides *s)
{
    for (size_t i = 0; i < s->n; i++) {
        checkpoint_store_close(&s->sides[i].store);
        chain_close(&s->sides[i].chain);
        governance_file_close(&s->sides[i].governance);
    }
    http_client_free(&s->http);
    policies_free(&s->policies);
    process_genesis_fini(&s->genesis);
}

static enum gz_err open_log_copy(struct log_sides *s, struct log_side *side, struct buf *why)
{
    const struct bytes  genesis = buf_bytes(&s->genesis.wire);
    struct chain_ground ground = {.size = UINT64_MAX};
    char                path[PATH_SIZE];
    TRY(path_join(side->folder, "chain/submissions", path, sizeof path));
    if (access(path, F_OK) != 0)
        return refuse(why, GZ_MISSING,
                      "其中没有 chain/submissions：须是银行目录下的 log，或节点的 data");
    const enum gz_err e = governance_file_read(side->folder, genesis, &side->governance, why);
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_OK) {
        ground.governance = governance_file_state(side->governance);
        TRY(governance_file_visit(side->governance, UINT64_MAX, s->policies, policies_see));
    }
    TRY(path_join(side->folder, "chain", path, sizeof path));
    TRY(chain_open_at(path, genesis, &ground, &side->chain, why));
    TRY(path_join(side->folder, "checkpoints", path, sizeof path));
    return checkpoint_store_open(path, NULL, &side->store);
}

static enum gz_err load_policy_versions(struct log_sides *s)
{
    const char *why = "its " POLICIES_FILE " must lie beside it";
    TRY(policies_new(buf_bytes(&s->genesis.wire), &s->policies, &why));
    if (s->genesis.genesis.continues.size == 0) return GZ_OK;
    const enum gz_err e =
        s->genesis.earlier.n == 0
            ? GZ_MISSING
            : policies_add_earlier(s->policies, buf_bytes(&s->genesis.earlier), &why);
    if (e != GZ_OK) fprintf(stderr, "guzheng: 创世文件旁的策略历史不可用 (%s)\n", why);
    return e;
}

enum gz_err log_sides_open(const char *genesis, const char *const *folders, size_t n,
                           struct log_sides *out)
{
    assert(n <= LOG_SIDES_MAX);
    TRY(process_read_genesis(genesis, &out->genesis));
    TRY(load_policy_versions(out));
    for (size_t i = 0; i < n; i++) {
        DEFER(buf_fini) struct buf why = {0};
        struct log_side           *side = &out->sides[out->n++];
        side->folder = folders[i];
        const enum gz_err e = open_log_copy(out, side, &why);
        if (e == GZ_OK) continue;
        fprintf(stderr, "guzheng: 账本目录 %s 无法打开：%s %.*s\n", folders[i],
                e == GZ_BUSY ? "请先停止使用该目录的进程" : error_text(e), (int)why.n,
                why.n == 0 ? "" : (const char *)why.p);
        return e;
    }
    return GZ_OK;
}

/* --- Fetching cosigned checkpoints from the courts -------------------------------------------- */

static enum gz_err fetch_signed_checkpoint(const struct log_sides *s, const char *base,
                                           const char *path, struct buf *out)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       url[LOG_SIDES_URL_SIZE];
    TRY(path_join(base, path, url, sizeof url));
    if (http_get(s->http, url, ASK_MS, CHECKPOINT_NOTE_MAX, &a) != GZ_OK || a.status != 200)
        return GZ_MISSING;
    return buf_add(out, buf_bytes(&a.body));
}

static bool parse_signed_checkpoint(struct bytes text, struct note *note, struct checkpoint *c)
{
    return note_decode(text, note) == GZ_OK && checkpoint_decode(note->text, c) == GZ_OK;
}

static void fetch_court_checkpoint(const struct log_sides *s, struct bytes url,
                                   struct court_last_checkpoint *court)
{
    DEFER(buf_fini) struct buf wire = {0};
    const struct bytes         origin = s->genesis.genesis.origin;
    char                       given[LOG_SIDES_URL_SIZE];
    struct cosigned            cosigned;
    struct note                note;
    struct checkpoint          c;
    (void)snprintf(given, sizeof given, "%.*s", (int)url.n, (const char *)url.p);
    if (url.n > 0 && log_address_find(s->http, given, origin, ASK_MS, court->url) == GZ_OK &&
        fetch_signed_checkpoint(s, court->url, "checkpoint", &wire) == GZ_OK &&
        checkpoint_is_cosigned_by(buf_bytes(&wire), origin, court->key, &cosigned) &&
        parse_signed_checkpoint(buf_bytes(&wire), &note, &c))
        court->last_cosigned = (struct checkpoint){.size = c.size, .root = c.root};
    else court->url[0] = 0;
}

enum gz_err log_sides_ask_courts(struct log_sides *s)
{
    const struct policy *policy = policies_at(s->policies, UINT64_MAX).policy;
    if (policy_count_witnesses(policy) > LOG_SIDES_COURTS_MAX) return GZ_LIMIT;
    TRY(http_client_new(&s->http));
    for (; s->courts_n < policy_count_witnesses(policy); s->courts_n++) {
        struct court_last_checkpoint *court = &s->courts[s->courts_n];
        struct bytes                  url;
        court->key = policy_witness(policy, s->courts_n, &url);
        fetch_court_checkpoint(s, url, court);
    }
    return GZ_OK;
}

/* --- Finding checkpoints with a quorum -------------------------------------------------------- */

void quorum_head_fini(struct quorum_head *h)
{
    buf_fini(&h->note);
}

/* The signed checkpoints for one size of the log, collected from all log copies and courts. */
struct signed_checkpoint_list {
    size_t     n;
    struct buf list[NOTES_MAX];
};
static void signed_checkpoints_fini(struct signed_checkpoint_list *all)
{
    for (size_t i = 0; i < COUNT_OF(all->list); i++) buf_fini(&all->list[i]);
}

static enum gz_err gather_signed_checkpoints(struct log_sides *s, uint64_t size,
                                             struct signed_checkpoint_list *out)
{
    char path[64];
    (void)snprintf(path, sizeof path, "checkpoint/%llu", (unsigned long long)size);
    for (size_t i = 0; i < s->n + s->courts_n; i++) {
        enum gz_err e = GZ_MISSING;
        if (i < s->n) e = checkpoint_store_at(s->sides[i].store, size, &out->list[out->n], NULL);
        else if (s->courts[i - s->n].url[0] != 0)
            e = fetch_signed_checkpoint(s, s->courts[i - s->n].url, path, &out->list[out->n]);
        if (e != GZ_MISSING) TRY(e);
        out->n += e == GZ_OK;
    }
    return GZ_OK;
}

typedef enum gz_err (*line_verifier)(const struct note_line *line, const struct key *k,
                                     struct bytes text, struct key_cache *cache, uint64_t *time);

/* Searches the signed checkpoints in `all` for a signature of `text` by `key`, and appends the
 * first such signature line. Appends nothing if there is none. */
static enum gz_err append_signature_made_by_key(const struct key *key, line_verifier verify,
                                                const struct signed_checkpoint_list *all,
                                                struct bytes text, struct buf *out)
{
    for (size_t i = 0; i < all->n; i++) {
        struct note      note;
        struct note_line line;
        uint64_t         time;
        if (note_decode(buf_bytes(&all->list[i]), &note) != GZ_OK) continue;
        for (const uint8_t *from = note.lines.p; note_next_line(&note.lines, &line);
             from = note.lines.p)
            if (verify(&line, key, text, NULL, &time) == GZ_OK)
                return buf_add(out, (struct bytes){from, (size_t)(note.lines.p - from)});
    }
    return GZ_OK;
}

/* Appends to the checkpoint `text` all signatures that were found for it. Returns GZ_MISSING if
 * they are too few for a quorum. */
static enum gz_err merge_checkpoint_signatures(const struct policy                 *policy,
                                               const struct signed_checkpoint_list *all,
                                               struct bytes text, struct quorum_head *out)
{
    struct policy_quorum quorum = {0};
    struct note          note;
    const char          *why = NULL;
    out->note.n = 0;
    TRY(buf_add(&out->note, text));
    TRY(buf_add_byte(&out->note, '\n'));
    for (size_t i = 0; i < policy_count_logs(policy); i++)
        TRY(append_signature_made_by_key(policy_log(policy, i), note_verify_known_line, all, text,
                                         &out->note));
    for (size_t i = 0; i < policy_count_witnesses(policy); i++)
        TRY(append_signature_made_by_key(policy_witness(policy, i, NULL), note_verify_known_line,
                                         all, text, &out->note));
    if (policy_is_self_signed(policy))
        TRY(append_signature_made_by_key(policy_log(policy, 0), self_signed_verify_line, all, text,
                                         &out->note));
    if (note_decode(buf_bytes(&out->note), &note) != GZ_OK ||
        policy_check_note(policy, &note, &quorum, NULL, &why) != GZ_OK)
        return GZ_MISSING;
    out->time = quorum.time;
    out->is_of_all = quorum.witnesses == policy_count_witnesses(policy);
    return GZ_OK;
}

enum gz_err log_sides_head_at(struct log_sides *s, uint64_t size, struct quorum_head *out)
{
    DEFER(signed_checkpoints_fini) struct signed_checkpoint_list all = {0};
    TRY(gather_signed_checkpoints(s, size, &all));
    for (size_t i = 0; i < all.n; i++) {
        struct note       note;
        struct checkpoint c;
        if (!parse_signed_checkpoint(buf_bytes(&all.list[i]), &note, &c) || c.size != size ||
            !bytes_eq(c.origin, s->genesis.genesis.origin))
            continue;
        const enum gz_err e = merge_checkpoint_signatures(policies_at(s->policies, size).policy,
                                                          &all, note.text, out);
        if (e == GZ_OK) out->checkpoint = (struct checkpoint){.size = size, .root = c.root};
        if (e != GZ_MISSING) return e;
    }
    return GZ_MISSING;
}

static enum gz_err update_newest_quorum_checkpoint(struct log_sides *s, uint64_t size,
                                                   struct quorum_head *best)
{
    DEFER(quorum_head_fini) struct quorum_head found = {0};
    if (size <= best->checkpoint.size) return GZ_OK;
    const enum gz_err e = log_sides_head_at(s, size, &found);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    const struct quorum_head before = *best;
    *best = found;
    found = before;
    return GZ_OK;
}

/* Asks one court for its checkpoints that are newer than `best`, and updates `best` if a quorum
 * cosigned one of them. */
static enum gz_err fetch_newer_quorum_checkpoint_from_court(
    struct log_sides *s, const struct court_last_checkpoint *court, struct quorum_head *best)
{
    for (uint64_t size = best->checkpoint.size; size < court->last_cosigned.size;) {
        DEFER(buf_fini) struct buf wire = {0};
        struct note                note;
        struct checkpoint          c;
        char                       path[64];
        (void)snprintf(path, sizeof path, "checkpoint?covers=%llu", (unsigned long long)size);
        if (fetch_signed_checkpoint(s, court->url, path, &wire) != GZ_OK ||
            !parse_signed_checkpoint(buf_bytes(&wire), &note, &c) || c.size <= size)
            return GZ_OK;
        size = c.size;
        TRY(update_newest_quorum_checkpoint(s, size, best));
    }
    return GZ_OK;
}

/* Finds the evidence log's last checkpoint that a quorum of courts cosigned. A court also stores
 * checkpoints that lack a quorum, so older checkpoints are examined as well as the newest. */
enum gz_err log_sides_last_head(struct log_sides *s, struct quorum_head *out)
{
    for (size_t i = 0; i < s->courts_n; i++)
        TRY(update_newest_quorum_checkpoint(s, s->courts[i].last_cosigned.size, out));
    for (size_t i = 0; i < s->n; i++) {
        struct kept_checkpoint kept = {.size = UINT64_MAX};
        while (checkpoint_store_before(s->sides[i].store, kept.size, NULL, &kept) == GZ_OK &&
               kept.size > out->checkpoint.size)
            TRY(update_newest_quorum_checkpoint(s, kept.size, out));
    }
    for (size_t i = 0; i < s->courts_n; i++)
        TRY(fetch_newer_quorum_checkpoint_from_court(s, &s->courts[i], out));
    return GZ_OK;
}

/* --- Queries on one copy of the log ----------------------------------------------------------- */

bool log_copy_contains_checkpoint(const struct log_side *log_copy, const struct checkpoint *c)
{
    struct hash root;
    return c->size <= chain_size(log_copy->chain) &&
           chain_root(log_copy->chain, c->size, &root) == GZ_OK && hash_eq(root, c->root);
}

const struct log_side *log_sides_find(const struct log_sides *s, const struct checkpoint *c)
{
    for (size_t i = 0; i < s->n; i++)
        if (log_copy_contains_checkpoint(&s->sides[i], c)) return &s->sides[i];
    return NULL;
}

uint64_t log_side_common(const struct log_side *side, const struct log_side *with, uint64_t size)
{
    uint64_t same = 0;
    while (same < size) {
        struct checkpoint middle = {.size = size - (size - same) / 2};
        if (chain_root(with->chain, middle.size, &middle.root) == GZ_OK &&
            log_copy_contains_checkpoint(side, &middle))
            same = middle.size;
        else size = middle.size - 1;
    }
    return same;
}

enum gz_err log_side_share(const struct log_side *side, struct bytes org, uint64_t from,
                           struct side_share *out)
{
    *out = (struct side_share){.last_seq = chain_next_seq(side->chain, org) - 1};
    for (; out->last_seq > 0; out->last_seq--) {
        struct hash body;
        uint64_t    first = 0;
        uint32_t    count = 0;
        TRY(chain_find(side->chain, org, out->last_seq, &body, &first, &count));
        if (first + count <= from) break;
        out->entries += first < from ? first + count - from : count;
    }
    return GZ_OK;
}
