/* An in-memory cache of texts derived from filings, so that lists need not decrypt a filing again.
 * The texts contain names, so they are never written to disk and are wiped when freed. Each text is
 * stored with a hash of its inputs and is found only by that hash, so no invalidation is needed.
 * Thread-safe; the lock is held only while one text is copied. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"

enum cached_text_kind {
    CACHED_SEARCH_TERMS,     /* the filing's search terms */
    CACHED_LIST_ROW,         /* the filing's row in the staff's list */
    CACHED_NEXT_STEPS,       /* the case's next steps */
    CACHED_STAFF_TASKS,      /* the court staff's to-do tasks about the case's defendants */
    CACHED_MONITORED_EVENTS, /* the case's events that a court supervisor monitors */
    CACHED_IMPORT_TASK,      /* the staff's task to import the filing into the case system */
    CACHED_APPEAL_ROW,       /* the case's row in the higher court's list of appeals */
    CACHED_KINDS
};
struct text_cache_key {
    int64_t               filed_id;
    enum cached_text_kind kind;
    struct hash           inputs_hash;
};

struct filing_text_cache;
enum gz_err filing_text_cache_new(struct filing_text_cache **out);
void        filing_text_cache_free(struct filing_text_cache **k);

/* Appends the cached text to *out. GZ_MISSING: there is none, or it was derived from other inputs
 * (key->inputs_hash differs). */
enum gz_err filing_text_cache_get(struct filing_text_cache *k, const struct text_cache_key *key,
                                  struct buf *out);
/* Stores a copy of `text`, replacing the filing's previous cached text of this kind. */
enum gz_err filing_text_cache_put(struct filing_text_cache *k, const struct text_cache_key *key,
                                  struct bytes text);
