#include "witness/last_cosigned.h"

#include "core/note.h"

bool checkpoint_is_cosigned_by(struct bytes signed_checkpoint, struct bytes origin,
                               const struct key *k, struct cosigned *out)
{
    struct note       n;
    struct checkpoint c;
    struct note_line  line;
    uint64_t          time;
    if (note_decode(signed_checkpoint, &n) != GZ_OK || checkpoint_decode(n.text, &c) != GZ_OK ||
        !bytes_eq(c.origin, origin))
        return false;
    while (note_next_line(&n.lines, &line)) {
        if (note_verify_line(&line, k, n.text, &time) != GZ_OK) continue;
        *out = (struct cosigned){c.size, time};
        return true;
    }
    return false;
}

bool last_cosigned(struct checkpoint_store *store, struct bytes origin, const struct key *k,
                   struct cosigned *out)
{
    uint64_t below = UINT64_MAX;
    for (int i = 0; i < LAST_COSIGNED_SEARCH_MAX; i++) {
        DEFER(buf_fini) struct buf note = {0};
        struct kept_checkpoint     c;
        if (checkpoint_store_before(store, below, &note, &c) != GZ_OK) return false;
        if (checkpoint_is_cosigned_by(buf_bytes(&note), origin, k, out)) return true;
        below = c.size;
    }
    return false;
}
