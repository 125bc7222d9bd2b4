#include "log/log_fsck.h"

#include <stdio.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "core/self_signed.h"
#include "ledger/block_state.h"
#include "ledger/genesis.h"
#include "log/checkpoint_store.h"
#include "log/policies.h"

enum { PATH_SIZE = 2048, REPORT_LINES_MAX = 1000 };

/* What a note in a file claims, and where it stands. */
struct kept {
    struct chain_claim claim;
    const char        *file;
    uint64_t           offset;
};
struct work {
    const char             *folder;
    enum log_fsck_kind      kind;
    struct bytes            origin;
    struct policies        *policies;
    struct governance_file *governance; /* of a chain, else NULL */
    struct buf             *report;
    unsigned                lines;
    const char             *file; /* at hand */
    size_t                  n, cap;
    struct kept            *kept;
    uint64_t                records, largest; /* of `checkpoints` */
};

static void work_fini(struct work *w)
{
    policies_free(&w->policies);
    governance_file_close(&w->governance);
    free(w->kept);
}

static enum gz_err say(struct work *w, const char *file, uint64_t offset, const char *what)
{
    if (w->lines++ >= REPORT_LINES_MAX) return GZ_OK;
    return buf_addf(w->report, "%s: offset %llu: %s\n", file, (unsigned long long)offset, what);
}

/* --- notes ------------------------------------------------------------------------------------ */

static enum gz_err keep(struct work *w, uint64_t offset, const struct checkpoint *c)
{
    if (w->n == w->cap) {
        const size_t cap = w->cap == 0 ? 64 : w->cap * 2;
        struct kept *more = realloc(w->kept, cap * sizeof *more);
        if (more == NULL) return GZ_MEMORY;
        w->kept = more;
        w->cap = cap;
    }
    w->kept[w->n++] = (struct kept){{c->size, c->root, false}, w->file, offset};
    return GZ_OK;
}

struct lines {
    size_t logs, witnesses;
    bool   is_wrong; /* a known key's line that does not verify */
};

/* policy_check_note wants a quorum; a witness keeps its own line alone. */
static struct lines count_lines(const struct policy *p, const struct note *note)
{
    struct lines     n = {0};
    struct bytes     rest = note->lines, url;
    struct note_line line;
    uint64_t         time;
    while (note_next_line(&rest, &line)) {
        for (size_t i = 0; i < policy_count_logs(p); i++) {
            const enum gz_err e = note_verify_line(&line, policy_log(p, i), note->text, &time);
            n.logs += e == GZ_OK;
            n.is_wrong |= e == GZ_MISMATCH;
        }
        for (size_t i = 0; i < policy_count_witnesses(p); i++) {
            const struct key *k = policy_witness(p, i, &url);
            const enum gz_err e = note_verify_line(&line, k, note->text, &time);
            n.witnesses += e == GZ_OK;
            n.is_wrong |= e == GZ_MISMATCH;
        }
    }
    return n;
}

/* What is wrong with the signatures, NULL: nothing. time: as the log keeps it. */
static const char *signature_defect(const struct work *w, const struct note *note,
                                    const struct policy *policy, uint64_t time)
{
    const struct lines   n = count_lines(policy, note);
    struct policy_quorum q = {0};
    const char          *why;
    if (n.is_wrong) return "a signature does not verify";
    if (n.logs == 0) return "the signature of the log is missing";
    if (n.witnesses == 0 && !policy_is_self_signed(policy)) return "no witness has cosigned it";
    if (w->kind == LOG_FSCK_MIRROR) return NULL;
    if (policy_check_note(policy, note, &q, NULL, &why) != GZ_OK)
        return "its cosignatures are no quorum";
    return q.time == time ? NULL : "its time is not that of its quorum";
}

static enum gz_err judge_note(struct work *w, uint64_t offset, uint64_t time, struct bytes wire,
                              struct checkpoint *out)
{
    struct note note;
    if (note_decode(wire, &note) != GZ_OK || checkpoint_decode(note.text, out) != GZ_OK)
        return say(w, w->file, offset, "it is no checkpoint");
    if (!bytes_eq(out->origin, w->origin))
        return say(w, w->file, offset, "a checkpoint of another log");
    const struct policy_term first = policies_term(w->policies, 0);
    const struct policy     *policy = policies_at(w->policies, out->size).policy;
    const char              *defect = signature_defect(w, &note, policy, time);
    /* A log that continues another begins by signing the last size again, with its new key. */
    if (defect != NULL && w->kind == LOG_FSCK_MIRROR && out->size == first.from)
        defect = signature_defect(w, &note, first.policy, time);
    if (defect != NULL) return say(w, w->file, offset, defect);
    return keep(w, offset, out);
}

static enum gz_err visit(void *ctx, const struct checkpoint_record *r)
{
    struct work      *w = ctx;
    struct checkpoint c = {0};
    w->records++;
    TRY(judge_note(w, r->offset, r->time, r->note, &c));
    if (c.size > w->largest) w->largest = c.size;
    return GZ_OK;
}

static enum gz_err check_checkpoints(struct work *w)
{
    char     path[PATH_SIZE];
    uint64_t offset = 0;
    w->file = "checkpoints";
    TRY(path_join(w->folder, w->file, path, sizeof path));
    const enum gz_err e = checkpoint_store_visit(path, visit, w, &offset);
    if (e == GZ_MISSING) return say(w, w->file, 0, "the file is missing");
    if (e == GZ_CORRUPT) return say(w, w->file, offset, "a broken or torn record");
    return e;
}

/* The witness decides by this file what it may cosign: gone or old, it could cosign two histories.
 */
static enum gz_err check_cosigned(struct work *w)
{
    DEFER(buf_fini) struct buf note = {0};
    struct checkpoint          c = {0};
    char                       path[PATH_SIZE];
    const unsigned             before = w->lines;
    const uint64_t             continued = policies_term(w->policies, 0).from;
    w->file = "cosigned";
    TRY(path_join(w->folder, w->file, path, sizeof path));
    const enum gz_err e = file_read(path, CHECKPOINT_NOTE_MAX, &note);
    const bool        has_cosigned = w->records > 0 && (w->largest == 0 || w->largest > continued);
    if (e == GZ_MISSING) return has_cosigned ? say(w, w->file, 0, "the file is missing") : GZ_OK;
    if (e == GZ_LIMIT) return say(w, w->file, 0, "it is no checkpoint");
    TRY(e);
    TRY(judge_note(w, 0, 0, buf_bytes(&note), &c));
    if (w->lines > before || c.size >= w->largest) return GZ_OK;
    return say(w, w->file, 0, "older than a kept checkpoint");
}

/* --- the chain -------------------------------------------------------------------------------- */

static int by_size(const void *a, const void *b)
{
    const struct kept *x = a, *y = b;
    return x->claim.size < y->claim.size ? -1 : x->claim.size > y->claim.size;
}

static enum gz_err say_wrong(struct work *w, const struct chain_check *check)
{
    for (size_t i = 0; i < w->n; i++) {
        if (check->claims[i].is_right) continue;
        TRY(say(w, w->kept[i].file, w->kept[i].offset,
                check->claims[i].size > check->size
                    ? "it signs more entries than submissions give"
                    : "it signs another root than submissions give"));
    }
    return GZ_OK;
}

/* The lines of chain_fsck, with the folder before the file. */
static enum gz_err retell(struct work *w, struct bytes lines)
{
    for (struct bytes line; bytes_take_line(&lines, &line);) {
        TRY(buf_addf(w->report, "chain/%.*s\n", (int)line.n, (const char *)line.p));
        w->lines++;
    }
    return GZ_OK;
}

static void free_claims(struct chain_claim **claims)
{
    free(*claims);
}

static enum gz_err check_chain(struct work *w, const char *path, struct bytes genesis,
                               struct log_fsck *out)
{
    DEFER(buf_fini) struct buf             lines = {0};
    DEFER(free_claims) struct chain_claim *claims = calloc(w->n + 1, sizeof *claims);
    struct chain_check                     check = {.claims_n = w->n, .claims = claims};
    if (claims == NULL) return GZ_MEMORY;
    if (w->governance != NULL) check.governance = governance_file_state(w->governance);
    if (w->n > 0) qsort(w->kept, w->n, sizeof *w->kept, by_size);
    for (size_t i = 0; i < w->n; i++) claims[i] = w->kept[i].claim;
    const enum gz_err e = chain_fsck_claims(path, genesis, &check, &lines);
    if (e != GZ_OK && e != GZ_CORRUPT) return e;
    out->size = check.size;
    out->root = check.root;
    out->is_unopened = check.is_unopened;
    for (size_t i = 0; i < w->n && claims[i].is_right; i++) out->proved = claims[i].size;
    if (w->n > 0) out->largest = claims[w->n - 1].size;
    TRY(retell(w, buf_bytes(&lines)));
    return say_wrong(w, &check);
}

/* --- a node's own files ----------------------------------------------------------------------- */

/* Its root is compared as a signed one is. */
static enum gz_err check_last_block(struct work *w, enum suite suite)
{
    DEFER(buf_fini) struct buf wire = {0};
    struct block_state         state;
    char                       path[PATH_SIZE];
    w->file = "block-state";
    TRY(path_join(w->folder, w->file, path, sizeof path));
    const enum gz_err e = file_read(path, BLOCK_STATE_SIZE, &wire);
    if (e == GZ_MISSING) return GZ_OK; /* of a log */
    if (e == GZ_IO || e == GZ_MEMORY) return e;
    if (e != GZ_OK || block_state_decode(suite, buf_bytes(&wire), &state) != GZ_OK)
        return say(w, w->file, 0, "damaged: it does not give the last block");
    return keep(w, 0, &(struct checkpoint){.size = state.size, .root = state.root});
}

static enum gz_err check_own_lines(struct work *w)
{
    char     path[PATH_SIZE];
    uint64_t offset = 0;
    TRY(path_join(w->folder, "cosigned", path, sizeof path));
    const enum gz_err e = checkpoint_store_visit(path, NULL, NULL, &offset);
    if (e == GZ_CORRUPT) return say(w, "cosigned", offset, "a broken or torn record");
    return e == GZ_MISSING ? GZ_OK : e;
}

/* --- all of it -------------------------------------------------------------------------------- */

static bool is_there(const char *folder, const char *name, char path[PATH_SIZE])
{
    struct stat st;
    return path_join(folder, name, path, PATH_SIZE) == GZ_OK && stat(path, &st) == 0;
}

static enum gz_err check_all(struct work *w, struct bytes genesis, enum suite suite,
                             struct log_fsck *out)
{
    char path[PATH_SIZE];
    TRY(check_checkpoints(w));
    TRY(w->kind == LOG_FSCK_MIRROR ? check_cosigned(w) : check_own_lines(w));
    TRY(check_last_block(w, suite));
    out->checkpoints = w->records;
    out->is_stopped = is_there(w->folder, "stopped", path);
    out->has_chain = is_there(w->folder, "chain", path);
    if (out->has_chain) return check_chain(w, path, genesis, out);
    return w->kind == LOG_FSCK_LOG ? say(w, "chain", 0, "the folder is missing") : GZ_OK;
}

/* What a chain's members have decided about keys and policy; a log has none. */
static enum gz_err read_governance(struct work *w, struct bytes genesis)
{
    DEFER(buf_fini) struct buf why = {0};
    const char                *reason = "";
    TRY(policies_new(genesis, &w->policies, &reason));
    const enum gz_err kept = policies_add_kept(w->policies, w->folder, &reason);
    if (kept == GZ_IO || kept == GZ_MEMORY) return kept;
    if (kept != GZ_OK) TRY(say(w, POLICIES_FILE, 0, "damaged: it does not lead to the genesis"));
    const enum gz_err e = governance_file_read(w->folder, genesis, &w->governance, &why);
    if (e == GZ_CORRUPT) return say(w, "governance", 0, "damaged: it does not give the keys");
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return governance_file_visit(w->governance, UINT64_MAX, w->policies, policies_see);
}

enum gz_err log_fsck(const char *folder, struct bytes genesis, enum log_fsck_kind kind,
                     struct log_fsck *out, struct buf *report)
{
    DEFER(buf_fini) struct buf   memory = {0};
    struct genesis               g;
    const char                  *why;
    struct log_fsck              found = {0};
    DEFER(work_fini) struct work w = {.folder = folder, .kind = kind, .report = report};
    const size_t                 size = genesis_arena_size(genesis.n);
    TRY(buf_reserve(&memory, size));
    struct arena arena = {memory.p, 0, size};
    TRY(genesis_decode(genesis, &arena, &g, &why));
    w.origin = g.origin;
    TRY(read_governance(&w, genesis));
    TRY(check_all(&w, genesis, g.suite, &found));
    *out = found;
    return w.lines == 0 ? GZ_OK : GZ_CORRUPT;
}
