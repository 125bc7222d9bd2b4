#include "log/fingerprint_index.h"

#include <stdatomic.h>
#include <stdlib.h>

#include "log/append_file.h"

enum { SLOT = 8, RUN_SIZE = FINGERPRINT_RUN * SLOT, PLACE_BITS = 16 };
enum { READ_AT_ONCE = 256 };
static_assert(FINGERPRINT_RUN <= 1 << PLACE_BITS && FINGERPRINT_RUN % READ_AT_ONCE == 0);

struct fingerprint_index {
    const struct chain_files *chain;
    struct append_file        file;
    _Atomic uint64_t          runs;
};

/* --- making runs ------------------------------------------------------------------------------ */

static uint64_t slot_of(const uint8_t *fingerprint, uint64_t place)
{
    return (read_be64(fingerprint) >> PLACE_BITS << PLACE_BITS) | place;
}

static int compare(const void *a, const void *b)
{
    const uint64_t x = *(const uint64_t *)a, y = *(const uint64_t *)b;
    return (x > y) - (x < y);
}

static enum gz_err add_run(struct fingerprint_index *x, uint64_t run, uint64_t *slots)
{
    struct buf *out = &x->file.pending;
    struct hash some[READ_AT_ONCE];
    for (uint64_t i = 0; i < FINGERPRINT_RUN; i++) {
        if (i % READ_AT_ONCE == 0)
            TRY(chain_fingerprints(x->chain, run * FINGERPRINT_RUN + i, READ_AT_ONCE, some));
        slots[i] = slot_of(some[i % READ_AT_ONCE].b, i);
    }
    qsort(slots, FINGERPRINT_RUN, sizeof *slots, compare);
    TRY(buf_reserve(out, RUN_SIZE));
    for (size_t i = 0; i < FINGERPRINT_RUN; i++) write_be64(out->p + i * SLOT, slots[i]);
    out->n = RUN_SIZE;
    return append_flush(&x->file);
}

enum gz_err fingerprint_index_extend(struct fingerprint_index *x)
{
    const uint64_t full = chain_size(x->chain) / FINGERPRINT_RUN;
    enum gz_err    e = GZ_OK;
    if (atomic_load(&x->runs) == full) return GZ_OK;
    uint64_t *slots = malloc(RUN_SIZE);
    if (slots == NULL) return GZ_MEMORY;
    for (uint64_t run = atomic_load(&x->runs); run < full && e == GZ_OK; run++) {
        e = add_run(x, run, slots);
        if (e == GZ_OK) atomic_store(&x->runs, run + 1);
    }
    free(slots);
    x->file.pending.n = 0;
    return e;
}

/* --- searching -------------------------------------------------------------------------------- */

struct search {
    const struct fingerprint_index *x;
    struct bytes                    prefix;
    uint64_t                       *found;
    size_t                          n;
};

static enum gz_err look_at(struct search *s, uint64_t index)
{
    struct chain_entry e;
    TRY(chain_entry(s->x->chain, index, &e));
    if (bytes_starts(BYTES_OF(e.fingerprint.b), s->prefix) && s->n < FINGERPRINTS_FOUND_MAX)
        s->found[s->n++] = index;
    return GZ_OK;
}

static enum gz_err read_slot(const struct search *s, uint64_t run, uint64_t i, uint64_t *out)
{
    uint8_t raw[SLOT];
    TRY(file_read_all(s->x->file.fd, raw, sizeof raw, run * RUN_SIZE + i * SLOT));
    *out = read_be64(raw);
    return GZ_OK;
}

/* Slots of equal fingerprints lie side by side, in the order of their places. */
static enum gz_err search_run(struct search *s, uint64_t run)
{
    const uint64_t wanted = slot_of(s->prefix.p, 0);
    uint64_t       low = 0, high = FINGERPRINT_RUN, slot = 0;
    while (low < high) {
        const uint64_t middle = (low + high) / 2;
        TRY(read_slot(s, run, middle, &slot));
        if (slot < wanted) low = middle + 1;
        else high = middle;
    }
    for (; low < FINGERPRINT_RUN && s->n < FINGERPRINTS_FOUND_MAX; low++) {
        TRY(read_slot(s, run, low, &slot));
        if (slot >> PLACE_BITS != wanted >> PLACE_BITS) return GZ_OK;
        TRY(look_at(s, run * FINGERPRINT_RUN + (slot & ((1U << PLACE_BITS) - 1))));
    }
    return GZ_OK;
}

enum gz_err fingerprint_index_find(const struct fingerprint_index *x,
                                   const struct hash              *fingerprint,
                                   uint64_t found[FINGERPRINTS_FOUND_MAX], size_t *n)
{
    return fingerprint_index_find_prefix(x, BYTES_OF(fingerprint->b), found, n);
}

enum gz_err fingerprint_index_find_prefix(const struct fingerprint_index *x, struct bytes prefix,
                                          uint64_t found[FINGERPRINTS_FOUND_MAX], size_t *n)
{
    assert(prefix.n >= SLOT);
    struct search  s = {x, prefix, found, 0};
    const uint64_t runs = atomic_load(&x->runs), size = chain_size(x->chain);
    for (uint64_t run = 0; run < runs; run++) TRY(search_run(&s, run));
    for (uint64_t i = runs * FINGERPRINT_RUN; i < size; i++) TRY(look_at(&s, i));
    *n = s.n;
    return GZ_OK;
}

/* --- opening ---------------------------------------------------------------------------------- */

enum gz_err fingerprint_index_open(const char *folder, const struct chain_files *chain,
                                   struct fingerprint_index **out)
{
    DEFER(fingerprint_index_close) struct fingerprint_index *x = calloc(1, sizeof *x);
    if (x == NULL) return GZ_MEMORY;
    x->chain = chain;
    TRY(append_open(folder, "fingerprints", &x->file));
    const uint64_t full = chain_size(chain) / FINGERPRINT_RUN, there = x->file.size / RUN_SIZE;
    x->runs = there < full ? there : full;
    TRY(append_cut(&x->file, x->runs * RUN_SIZE));
    TRY(fingerprint_index_extend(x));
    *out = x;
    x = NULL;
    return GZ_OK;
}

void fingerprint_index_close(struct fingerprint_index **x)
{
    if (*x == NULL) return;
    append_close(&(*x)->file);
    free(*x);
    *x = NULL;
}
