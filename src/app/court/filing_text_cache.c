#include "app/court/filing_text_cache.h"

#include <stdlib.h>

#include "host/turn.h"
#include "litigation/reference_data.h"

/* The header before each text. It has no padding, because it is saved as it is. */
struct text_header {
    struct hash inputs_hash;
    uint64_t    calendar_version;
    int64_t     first_day, last_day;
    uint32_t    kind, size;
};
/* All texts of one filing in one allocation, each after its header. */
struct filing_texts {
    uint8_t *p;
    size_t   n;
    bool     is_unsaved;
    /* Where each kind's first text begins, or n. A list looks up every filing, and passing the
     * other kinds would cost it a read from main memory for each. */
    size_t   first[CACHED_KINDS];
};
struct filing_text_cache {
    pthread_mutex_t      lock;
    size_t               capacity, unsaved_n;
    /* Indexed by filing ID. An array suffices, as filing IDs have no gaps. */
    struct filing_texts *filings;
};

/* The version of the holidays when this thread last looked for a text. A text that it then builds
 * is stored under that version, in case the holidays change meanwhile. */
static thread_local uint64_t calendar_seen[CACHED_KINDS];

static void filing_texts_fini(struct filing_texts *t)
{
    if (t->p != NULL) explicit_bzero(t->p, t->n);
    free(t->p);
}

static void filing_texts_append(struct filing_texts *t, const struct text_header *header,
                                struct bytes text)
{
    memcpy(t->p + t->n, header, sizeof *header);
    if (text.n > 0) memcpy(t->p + t->n + sizeof *header, text.p, text.n);
    t->n += sizeof *header + text.n;
}

/* Reads the text at the offset *at and moves past it. Returns false if none is left. */
static bool filing_texts_next(const struct filing_texts *t, size_t *at, struct text_header *header,
                              struct bytes *text)
{
    if (*at == t->n) return false;
    memcpy(header, t->p + *at, sizeof *header);
    *text = (struct bytes){t->p + *at + sizeof *header, header->size};
    *at += sizeof *header + header->size;
    assert(*at <= t->n);
    return true;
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
    for (size_t i = 0; i < (*k)->capacity; i++) filing_texts_fini(&(*k)->filings[i]);
    (void)pthread_mutex_destroy(&(*k)->lock);
    free((*k)->filings);
    free(*k);
    *k = NULL;
}

enum gz_err filing_text_cache_get(struct filing_text_cache *k, const struct text_cache_key *key,
                                  struct buf *out)
{
    struct text_header header;
    struct bytes       text;
    calendar_seen[key->kind] = reference_data_now()->calendar_version;
    TURN_TAKE(k->lock);
    if ((size_t)key->filed_id >= k->capacity) return GZ_MISSING;
    const struct filing_texts *texts = &k->filings[key->filed_id];
    for (size_t at = texts->first[key->kind]; filing_texts_next(texts, &at, &header, &text);)
        if (header.kind == key->kind && header.calendar_version == calendar_seen[key->kind] &&
            header.first_day <= key->day && key->day <= header.last_day &&
            hash_eq(header.inputs_hash, key->inputs_hash))
            return buf_add(out, text);
    return GZ_MISSING;
}

static enum gz_err grow_text_cache_for_filing(struct filing_text_cache *k, int64_t filed_id)
{
    assert(filed_id > 0);
    if ((size_t)filed_id < k->capacity) return GZ_OK;
    const size_t         capacity = 2 * (size_t)filed_id;
    struct filing_texts *filings = reallocarray(k->filings, capacity, sizeof *filings);
    if (filings == NULL) return GZ_MEMORY;
    k->filings = filings;
    while (k->capacity < capacity) filings[k->capacity++] = (struct filing_texts){0};
    return GZ_OK;
}

static void filing_texts_index(struct filing_texts *t)
{
    struct text_header header;
    struct bytes       text;
    for (size_t kind = 0; kind < CACHED_KINDS; kind++) t->first[kind] = t->n;
    for (size_t at = 0, begin = 0; filing_texts_next(t, &at, &header, &text); begin = at)
        if (t->first[header.kind] == t->n) t->first[header.kind] = begin;
}

static void replace_filing_texts(struct filing_text_cache *k, int64_t filed_id,
                                 struct filing_texts texts)
{
    filing_texts_index(&texts);
    k->unsaved_n = k->unsaved_n + texts.is_unsaved - k->filings[filed_id].is_unsaved;
    filing_texts_fini(&k->filings[filed_id]);
    k->filings[filed_id] = texts;
}

enum gz_err filing_text_cache_put_until(struct filing_text_cache    *k,
                                        const struct text_cache_key *key, struct bytes text,
                                        int64_t last_day)
{
    assert(last_day >= key->day && text.n <= UINT32_MAX);
    const struct text_header added = {key->inputs_hash, calendar_seen[key->kind],
                                      key->day,         last_day,
                                      key->kind,        (uint32_t)text.n};
    struct text_header       old;
    struct bytes             old_text;
    TURN_TAKE(k->lock);
    TRY(grow_text_cache_for_filing(k, key->filed_id));
    const struct filing_texts *before = &k->filings[key->filed_id];
    struct filing_texts after = {malloc(before->n + sizeof added + text.n), .is_unsaved = true};
    if (after.p == NULL) return GZ_MEMORY;
    for (size_t at = 0; filing_texts_next(before, &at, &old, &old_text);)
        if (old.kind != added.kind || old.last_day == key->day - 1 || old.first_day > last_day)
            filing_texts_append(&after, &old, old_text);
    filing_texts_append(&after, &added, text);
    replace_filing_texts(k, key->filed_id, after);
    return GZ_OK;
}

enum gz_err filing_text_cache_put(struct filing_text_cache *k, const struct text_cache_key *key,
                                  struct bytes text)
{
    return filing_text_cache_put_until(k, key, text, key->day);
}

enum gz_err filing_text_cache_take_unsaved(struct filing_text_cache *k, int64_t *filed_id,
                                           struct buf *out)
{
    TURN_TAKE(k->lock);
    for (size_t id = (size_t)*filed_id + 1; k->unsaved_n > 0 && id < k->capacity; id++) {
        struct filing_texts *texts = &k->filings[id];
        if (!texts->is_unsaved) continue;
        out->n = 0;
        TRY(buf_add(out, (struct bytes){texts->p, texts->n}));
        texts->is_unsaved = false;
        k->unsaved_n--;
        *filed_id = (int64_t)id;
        return GZ_OK;
    }
    return GZ_MISSING;
}

enum gz_err filing_text_cache_restore(struct filing_text_cache *k, int64_t filed_id,
                                      struct bytes texts)
{
    assert(texts.n > 0);
    TURN_TAKE(k->lock);
    TRY(grow_text_cache_for_filing(k, filed_id));
    const struct filing_texts copy = {malloc(texts.n), texts.n, .is_unsaved = false};
    if (copy.p == NULL) return GZ_MEMORY;
    memcpy(copy.p, texts.p, texts.n);
    replace_filing_texts(k, filed_id, copy);
    return GZ_OK;
}
