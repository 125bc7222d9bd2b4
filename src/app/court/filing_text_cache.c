#include "app/court/filing_text_cache.h"

#include <stdlib.h>

#include "host/turn.h"

struct cached_text {
    struct hash inputs_hash;
    size_t      n;
    uint8_t     p[];
};
struct filing_text_cache {
    pthread_mutex_t      lock;
    size_t               capacity;
    /* Indexed by filing ID and kind of text (cache_slot_index). An array suffices, as filing IDs
     * have no gaps. */
    struct cached_text **slots;
};

static size_t cache_slot_index(const struct text_cache_key *key)
{
    assert(key->filed_id > 0);
    return (size_t)key->filed_id * CACHED_KINDS + key->kind;
}

static void cached_text_free(struct cached_text **t)
{
    if (*t != NULL) explicit_bzero((*t)->p, (*t)->n);
    free(*t);
}

enum gz_err filing_text_cache_new(struct filing_text_cache **out)
{
    *out = calloc(1, sizeof **out);
    if (*out == NULL) return GZ_MEMORY;
    (void)pthread_mutex_init(&(*out)->lock, NULL);
    return GZ_OK;
}

void filing_text_cache_free(struct filing_text_cache **k)
{
    if (*k == NULL) return;
    for (size_t i = 0; i < (*k)->capacity; i++) cached_text_free(&(*k)->slots[i]);
    (void)pthread_mutex_destroy(&(*k)->lock);
    free((void *)(*k)->slots);
    free(*k);
    *k = NULL;
}

enum gz_err filing_text_cache_get(struct filing_text_cache *k, const struct text_cache_key *key,
                                  struct buf *out)
{
    TURN_TAKE(k->lock);
    const struct cached_text *t =
        cache_slot_index(key) < k->capacity ? k->slots[cache_slot_index(key)] : NULL;
    if (t == NULL || !hash_eq(t->inputs_hash, key->inputs_hash)) return GZ_MISSING;
    return buf_add(out, (struct bytes){t->p, t->n});
}

static enum gz_err grow_text_cache(struct filing_text_cache *k, size_t capacity)
{
    struct cached_text **places =
        (struct cached_text **)reallocarray((void *)k->slots, capacity, sizeof(void *));
    if (places == NULL) return GZ_MEMORY;
    k->slots = places;
    while (k->capacity < capacity) places[k->capacity++] = NULL;
    return GZ_OK;
}

enum gz_err filing_text_cache_put(struct filing_text_cache *k, const struct text_cache_key *key,
                                  struct bytes text)
{
    DEFER(cached_text_free) struct cached_text *spare = malloc(sizeof *spare + text.n);
    const size_t                                at = cache_slot_index(key);
    if (spare == NULL) return GZ_MEMORY;
    spare->inputs_hash = key->inputs_hash;
    spare->n = text.n;
    if (text.n > 0) memcpy(spare->p, text.p, text.n);
    TURN_TAKE(k->lock);
    if (at >= k->capacity) TRY(grow_text_cache(k, 2 * at));
    struct cached_text *made = spare;
    spare = k->slots[at];
    k->slots[at] = made;
    return GZ_OK;
}
