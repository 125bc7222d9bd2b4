/* A per-thread cache of decrypted records, since a suit's page reads its loan about ten times.
 * Within a block that has KEEP_OPENED_ROWS, each record is decrypted and checked only once. Results
 * are unaffected, because records never change and each read still asks the database which records
 * exist. The cache holds one loan at a time and is wiped at the end of the block. */
#pragma once
#include "app/loan/issue_voucher.h"

struct opened_row {
    /* The record's decrypted values. The members found, note, seq and is_unpublished depend on the
     * query, and are not set. */
    struct issued_row row;
    bool              has_note;
    struct hash       note; /* The digest of the record's loan note number. */
};

struct decrypted_record_cache {
    int64_t    loan_id;
    struct buf entries;           /* Pointers to the cached records. */
    size_t     next_search_index; /* The position in `entries` at which the next lookup starts. */
};
/* Starts caching decrypted records for this thread. A nested call shares the outer call's cache. */
void decrypted_record_cache_start_for_thread(struct decrypted_record_cache *cache);
void decrypted_record_cache_stop_and_wipe(struct decrypted_record_cache *cache);
#define KEEP_OPENED_ROWS                                                                           \
    DEFER(decrypted_record_cache_stop_and_wipe) struct decrypted_record_cache opened_ = {0};       \
    decrypted_record_cache_start_for_thread(&opened_)

/* Returns the cached decrypted record with this hash, or NULL. The result is valid until a record
 * of another loan is cached. */
const struct opened_row *opened_row_find(struct hash fingerprint);
/* Caches a copy of a decrypted record. Does nothing outside a KEEP_OPENED_ROWS block or if the
 * cache is full. */
enum gz_err opened_row_keep(int64_t loan_id, struct hash fingerprint, const struct opened_row *row);
