#include "log/continuation.h"

#include <fcntl.h>

#include "log/chain_store.h"

enum { PATH_SIZE = 2048, FOLDER_MODE = 0700, FILE_MODE = 0644 };

/* --- copying log entries ---------------------------------------------------------------------- */

static enum gz_err copy_log_submissions(const struct append_file *from, enum suite suite,
                                        uint64_t size, int to)
{
    DEFER(buf_fini) struct buf wire = {0};
    uint64_t                   copied = 0;
    for (uint64_t at = 0; copied < size;) {
        struct record r;
        uint8_t       head[RECORD_HEAD];
        TRY(record_read(from, suite, at, &r, &wire));
        record_head_encode(suite, &r, buf_bytes(&wire), head);
        TRY(file_write_all(to, head, sizeof head, at));
        TRY(file_write_all(to, wire.p, wire.n, at + sizeof head));
        at += sizeof head + wire.n;
        copied += r.count;
    }
    return copied == size ? file_sync(to) : GZ_MISSING;
}

enum gz_err continuation_copy(const char *from, enum suite suite, uint64_t size, const char *to)
{
    DEFER(append_close) struct append_file source = {0};
    DEFER(file_close) int                  target = -1;
    char                                   path[PATH_SIZE];
    TRY(append_open_read(from, "submissions", &source));
    TRY(folder_make(to, FOLDER_MODE));
    TRY(path_join(to, "submissions", path, sizeof path));
    TRY(file_open(path, O_WRONLY | O_CREAT | O_EXCL, FILE_MODE, &target));
    TRY(copy_log_submissions(&source, suite, size, target));
    return folder_sync(to);
}

/* --- copying checkpoints ---------------------------------------------------------------------- */

static bool checkpoint_matches_chain(const struct chain_files *chain, const struct checkpoint *c)
{
    struct hash root;
    return c->size <= chain_size(chain) && chain_root(chain, c->size, &root) == GZ_OK &&
           hash_eq(root, c->root);
}

enum gz_err continuation_keep_closing(const char *folder, struct policies *p,
                                      const struct chain_files *chain,
                                      struct checkpoint_store  *store)
{
    const struct policy_version *last = policies_last_earlier(p);
    char                         path[PATH_SIZE];
    assert(last != NULL);
    if (!checkpoint_matches_chain(chain, &last->closing)) return GZ_MISMATCH;
    TRY(path_join(folder, POLICIES_FILE, path, sizeof path));
    const enum gz_err e = file_create(path, policies_earlier(p), FILE_MODE);
    if (e != GZ_CONFLICT) TRY(e);
    return checkpoint_store_put(store, last->closing_note, last->closing_time, CHECKPOINT_CLOSING);
}

struct checkpoint_copier {
    struct policies                   *policies;
    const struct chain_files          *chain;
    struct checkpoint_store           *store;
    struct uncopied_checkpoint_summary uncopied;
};

static void count_checkpoint_not_copied(struct checkpoint_copier *w, const struct note *note,
                                        uint64_t size)
{
    const struct policy *policy = policies_last_earlier(w->policies)->policy;
    struct policy_quorum quorum = {0};
    const char          *why = NULL;
    w->uncopied.count++;
    if (size > w->uncopied.max_size) w->uncopied.max_size = size;
    if (policy_check_note(policy, note, &quorum, NULL, &why) == GZ_OK &&
        size > w->uncopied.max_cosigned_size)
        w->uncopied.max_cosigned_size = size;
}

/* Copies one signed checkpoint of the earlier log if its Merkle root matches the new log's entries.
 * The earlier log's final checkpoint is skipped, because it is stored separately. */
static enum gz_err copy_checkpoint_if_it_matches_chain(void *ctx, const struct checkpoint_record *r)
{
    struct checkpoint_copier *w = ctx;
    struct note               note;
    struct checkpoint         c;
    TRY(note_decode(r->note, &note));
    TRY(checkpoint_decode(note.text, &c));
    if (!checkpoint_matches_chain(w->chain, &c)) {
        count_checkpoint_not_copied(w, &note, c.size);
        return GZ_OK;
    }
    if (c.size == chain_size(w->chain)) return GZ_OK;
    return checkpoint_store_add(w->store, r,
                                c.size == policies_at(w->policies, c.size).until
                                    ? CHECKPOINT_CLOSING
                                    : CHECKPOINT_ORDINARY);
}

enum gz_err continuation_copy_checkpoints(const char *old_folder, const char *folder,
                                          struct policies *p, const struct chain_files *chain,
                                          struct uncopied_checkpoint_summary *out)
{
    DEFER(checkpoint_store_close) struct checkpoint_store *store = NULL;
    char                                                   path[PATH_SIZE];
    TRY(path_join(folder, "checkpoints", path, sizeof path));
    TRY(checkpoint_store_open(path, NULL, &store));
    struct checkpoint_copier w = {.policies = p, .chain = chain, .store = store};
    TRY(path_join(old_folder, "checkpoints", path, sizeof path));
    const enum gz_err e = checkpoint_store_salvage(path, copy_checkpoint_if_it_matches_chain, &w);
    if (e != GZ_MISSING) TRY(e);
    TRY(continuation_keep_closing(folder, p, chain, store));
    *out = w.uncopied;
    return GZ_OK;
}
