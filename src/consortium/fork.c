#include "consortium/fork.h"

#include <stdio.h>

#include "core/base64.h"
#include "host/alarm.h"
#include "log/checkpoint_store.h"
#include "log/misconduct.h"

enum { URL_SIZE = 1024, TIMEOUT_MS = 2000, PATH_TEXT_MAX = MERKLE_DEPTH_MAX * 64 };

/* A signed head, and what its tree was at a smaller size. */
struct side {
    struct bytes       wire;
    struct checkpoint  head;
    uint64_t           at;
    struct hash        root;
    struct merkle_path path; /* from there to the head */
};
enum verdict { SAME = 1, OTHER, UNKNOWN };

void fork_watch_fini(struct fork_watch *w)
{
    buf_fini(&w->ahead);
}

/* Has a member signed this text? Only then does it prove anything. */
static bool is_signed(const struct policy *policy, const struct note *n)
{
    struct bytes     lines = n->lines;
    struct note_line line;
    uint64_t         time;
    while (note_next_line(&lines, &line)) {
        for (size_t i = 0; i < policy_count_logs(policy); i++)
            if (note_verify_line(&line, policy_log(policy, i), n->text, &time) == GZ_OK)
                return true;
        for (size_t i = 0; i < policy_count_witnesses(policy); i++)
            if (note_verify_line(&line, policy_witness(policy, i, NULL), n->text, &time) == GZ_OK)
                return true;
    }
    return false;
}

static bool read_head(const struct fork_watch *w, struct bytes wire, struct side *out)
{
    struct note note;
    *out = (struct side){.wire = wire};
    return note_decode(wire, &note) == GZ_OK && checkpoint_decode(note.text, &out->head) == GZ_OK &&
           bytes_eq(out->head.origin, w->origin) && is_signed(w->policy, &note);
}

/* --- the other side's tree -------------------------------------------------------------------- */

static enum gz_err read_path(struct bytes text, struct merkle_path *out)
{
    struct merkle_path path = {0};
    for (struct bytes line; bytes_take_line(&text, &line); path.n++) {
        if (path.n == MERKLE_DEPTH_MAX) return GZ_MALFORMED;
        TRY(base64_decode_exact(BASE64_STD_PADDED, line, path.path[path.n].b, HASH_SIZE));
    }
    *out = path;
    return GZ_OK;
}

/* What the larger tree was at the smaller one's size. Of a power of two no path says the root: then
 * one entry less. GZ_MISSING: the member does not say. */
static enum gz_err ask_earlier(const struct fork_watch *w, uint64_t size, struct side *theirs)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       url[URL_SIZE];
    theirs->at = (size & (size - 1)) == 0 ? size - 1 : size;
    const int n = snprintf(url, sizeof url, "%s/proof/consistency?from=%llu&to=%llu", w->url,
                           (unsigned long long)theirs->at, (unsigned long long)theirs->head.size);
    if (n < 0 || (size_t)n >= sizeof url || theirs->at < 3) return GZ_MISSING;
    if (http_get(w->http, url, TIMEOUT_MS, PATH_TEXT_MAX, &a) != GZ_OK || a.status != 200 ||
        read_path(buf_bytes(&a.body), &theirs->path) != GZ_OK)
        return GZ_MISSING;
    const enum suite suite = ledger_suite(chain_ledger(w->chain));
    return merkle_earlier_root(suite, theirs->at, theirs->head.size, theirs->head.root,
                               &theirs->path, &theirs->root) == GZ_OK
               ? GZ_OK
               : GZ_MISSING;
}

static enum verdict compare(const struct fork_watch *w, struct side *ours, struct side *theirs)
{
    theirs->at = theirs->head.size;
    theirs->root = theirs->head.root;
    if (theirs->head.size > ours->head.size && ask_earlier(w, ours->head.size, theirs) != GZ_OK)
        return UNKNOWN;
    ours->at = theirs->at;
    if (chain_root(w->chain, ours->at, &ours->root) != GZ_OK) return UNKNOWN;
    return hash_eq(ours->root, theirs->root) ? SAME : OTHER;
}

/* --- the proof -------------------------------------------------------------------------------- */

static enum gz_err add_hash(struct hash h, struct buf *out)
{
    TRY(base64_add(BASE64_STD_PADDED, BYTES_OF(h.b), out));
    return buf_add_byte(out, '\n');
}

static enum gz_err add_path(const struct side *s, struct buf *out)
{
    TRY(buf_addf(out, "%llu\n", (unsigned long long)s->at));
    TRY(add_hash(s->root, out));
    for (uint32_t i = 0; i < s->path.n; i++) TRY(add_hash(s->path.path[i], out));
    return GZ_OK;
}

static enum gz_err keep(const struct fork_watch *w, struct side *ours, const struct side *theirs)
{
    DEFER(buf_fini) struct buf our_path = {0}, their_path = {0};
    if (ours->at < ours->head.size)
        TRY(chain_consistency(w->chain, ours->at, ours->head.size, &ours->path));
    TRY(add_path(ours, &our_path));
    TRY(add_path(theirs, &their_path));
    const struct misconduct_part parts[] = {{"ours", ours->wire},
                                            {"theirs", theirs->wire},
                                            {"ours-path", buf_bytes(&our_path)},
                                            {"theirs-path", buf_bytes(&their_path)}};
    return misconduct_keep_proof(w->folder, "fork", parts, COUNT_OF(parts));
}

static enum verdict judge(const struct fork_watch *w, struct bytes our_wire, struct bytes wire)
{
    struct side ours, theirs;
    if (!read_head(w, our_wire, &ours) || !read_head(w, wire, &theirs)) return SAME;
    const enum verdict v = compare(w, &ours, &theirs);
    if (v != OTHER) return v;
    alarm_raise(ALARM_LOG_CONTRADICTED, w->member, "fork",
                "member=%s shows another signed root size=%llu ours=%llu", w->member,
                (unsigned long long)theirs.head.size, (unsigned long long)ours.head.size);
    if (keep(w, &ours, &theirs) != GZ_OK)
        alarm_raise(ALARM_EVIDENCE_NOT_KEPT, "", "fork", "evidence not kept");
    return OTHER;
}

bool fork_watch_judge(const struct fork_watch *w, struct bytes ours, struct bytes theirs)
{
    struct side a, b;
    return read_head(w, ours, &a) && read_head(w, theirs, &b) && a.head.size == b.head.size &&
           judge(w, ours, theirs) == OTHER;
}

bool fork_watch_look(struct fork_watch *w, struct bytes ours)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       url[URL_SIZE];
    if (w->ahead.n > 0) {
        const enum verdict before = judge(w, ours, buf_bytes(&w->ahead));
        if (before == OTHER) return true;
        if (before == SAME) w->ahead.n = 0;
    }
    if ((size_t)snprintf(url, sizeof url, "%s/checkpoint", w->url) >= sizeof url ||
        http_get(w->http, url, TIMEOUT_MS, CHECKPOINT_NOTE_MAX, &a) != GZ_OK || a.status != 200)
        return false;
    const enum verdict v = judge(w, ours, buf_bytes(&a.body));
    if (v == UNKNOWN && w->ahead.n == 0) (void)!buf_add(&w->ahead, buf_bytes(&a.body));
    return v == OTHER;
}
