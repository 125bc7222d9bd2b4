/* An in-memory cache of texts derived from filings, so that lists need not decrypt a filing again.
 * The texts contain names, so they are wiped when freed and are saved only in encrypted form
 * (saved_filing_texts.h). Each text is found only by the hash of its inputs and only on the days
 * for which it is valid, so no invalidation is needed. Thread-safe; the lock is held only while one
 * filing's texts are copied. */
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
    int64_t day; /* The day of the list, in days since 1970; 0 if the text never depends on it. */
};

struct filing_text_cache;
enum gz_err filing_text_cache_new(struct filing_text_cache **out);
void        filing_text_cache_free(struct filing_text_cache **k);

/* Appends the cached text to *out. GZ_MISSING: there is none, or it was derived from other inputs
 * or for other days. */
enum gz_err filing_text_cache_get(struct filing_text_cache *k, const struct text_cache_key *key,
                                  struct buf *out);
/* Stores a copy of `text` that is valid from key->day through last_day. It replaces the filing's
 * texts of this kind for these days. The text for the day before stays, so that tomorrow's text can
 * be cached beside today's. */
enum gz_err filing_text_cache_put_until(struct filing_text_cache    *k,
                                        const struct text_cache_key *key, struct bytes text,
                                        int64_t last_day);
/* Stores a copy of `text` that is valid only for key->day. */
enum gz_err filing_text_cache_put(struct filing_text_cache *k, const struct text_cache_key *key,
                                  struct bytes text);

/* Finds the next filing after *filed_id whose texts have changed since they were last taken or
 * restored. Sets *filed_id, and replaces *out with all its texts. GZ_MISSING: there is none. */
enum gz_err filing_text_cache_take_unsaved(struct filing_text_cache *k, int64_t *filed_id,
                                           struct buf *out);
/* Replaces a filing's texts with those that the same build of the program took earlier. */
enum gz_err filing_text_cache_restore(struct filing_text_cache *k, int64_t filed_id,
                                      struct bytes texts);
