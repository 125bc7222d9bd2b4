#include "app/evidence/restore_submitted.h"

#include <stdlib.h>

#include "core/submission.h"
#include "log/sent_journal.h"
#include "store/evidence/outbox.h"

static void free_hashes(struct hash **h)
{
    free(*h);
}

static enum gz_err body_of(struct db *db, enum suite suite, uint64_t seq, struct buf *memory,
                           struct hash *out)
{
    DEFER(outbox_submission_fini) struct outbox_submission s = {0};
    struct arena                                           arena = {memory->p, 0, memory->cap};
    struct submission                                      read;
    TRY(outbox_get(db, seq, &s));
    TRY(submission_decode(buf_bytes(&s.wire), &arena, &read));
    *out = hash_of(suite, read.body);
    return GZ_OK;
}

enum gz_err restore_submitted(struct db *db, enum suite suite, const char *path, size_t *n)
{
    DEFER(free_hashes) struct hash *bodies = NULL;
    DEFER(buf_fini) struct buf      memory = {0};
    uint64_t                        last;
    *n = 0;
    TRY(outbox_last_seq(db, &last));
    if (sent_journal_length(path) > 0) return sent_journal_end_wait(path);
    TRY(buf_reserve(&memory, SUBMISSION_MEMORY));
    bodies = calloc(last + 1, sizeof *bodies);
    if (bodies == NULL) return GZ_MEMORY;
    for (uint64_t seq = 1; seq <= last; seq++) {
        const enum gz_err e = body_of(db, suite, seq, &memory, &bodies[*n]);
        if (e != GZ_MISSING) TRY(e); /* of a chain that begins with other numbers */
        *n += e == GZ_OK;
    }
    TRY(sent_journal_fill(path, bodies, *n));
    return sent_journal_end_wait(path);
}
