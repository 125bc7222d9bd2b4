/* The part of the deadline cache that the list's search needs: the memos in force of each loan.
 * Each is encrypted with its loan's key, so no database can search them. Not thread-safe. */
#pragma once
#include "app/bank.h"
#include "compliance/permission_table.h"
#include "litigation/memory_pool.h"
#include "store/litigation/loan_memo_table.h"

struct memo_texts {
    const char **all;
    size_t       n;
};
struct cached_memos {
    int64_t            loan_id;
    bool               is_stale; /* It is then empty. */
    struct memo_texts  keys; /* of the list's rows: the loan's handle and its suits' references */
    struct memo_texts  labels;
    const char        *text, *masked_text; /* the memos, joined by commas; NULL if it has none */
    struct memory_pool pool;
};
/* A zeroed struct is an empty cache. */
struct memo_cache {
    struct cached_memos *all; /* sorted by loan */
    size_t               n, cap, stale_n;
    struct memo_changes  seen;
};
void memo_cache_fini(struct memo_cache *c); /* Wipes and frees the cache. */

/* Wipes the memos of a loan that may have been destroyed or sued. The next refresh reads them. */
void        memo_cache_forget(struct memo_cache *c, int64_t loan_id);
/* Reads the loans whose memos have changed. Sets *has_more if `until_ms` on the monotonic clock
 * passes first. Call it without the key lock. */
enum gz_err memo_cache_refresh(struct memo_cache *c, const struct bank *bank, struct db *db,
                               int64_t until_ms, bool *has_more);

struct deadline_cache;
typedef enum gz_err (*cached_memos_visitor)(void *ctx, const struct cached_memos *memos);
/* Visits each loan that has memos and that `who` may access. Thread-safe; the cache stays locked
 * while `visit` runs. */
enum gz_err deadline_cache_each_memos(struct deadline_cache           *b,
                                      const struct permission_request *who,
                                      cached_memos_visitor visit, void *ctx);
