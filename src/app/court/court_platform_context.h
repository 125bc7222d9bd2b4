/* The shared state that the court platform's operations need: keys, rules, caches and callbacks.
 * The caller owns everything in it and keeps it alive while they run. */
#pragma once
#include <jansson.h>

#include "app/bank.h"
#include "app/court/court_filing_rules.h"
#include "host/key_wrap.h"
#include "store/db/db.h"

/* A claim_recalculator is a callback that calculates a claim from a loan's records, up to the
 * cutoff date. It lets the court reuse the bank's calculation code. */
struct voucher;
typedef enum gz_err (*claim_recalculator)(const struct voucher *records, struct date cutoff,
                                          struct date served_on, json_t *costs, json_t **answer);

struct filing_list_index;
struct filing_text_cache;
struct court {
    /* What the court needs to record its own evidence on the chain: its organisation, keys,
     * encrypted storage and copy of the chain. */
    const struct bank                       *records;
    const struct court_filing_rule_versions *rules;
    const json_t             *directory; /* the directory of courts (document/paper_head.h) */
    const char               *folder;    /* the directory for partly uploaded files */
    /* How many batches of received filings are committed but not yet synced to disk. */
    _Atomic int              *batches;
    /* Cache of texts derived from filings, such as the rows of the staff's lists */
    struct filing_text_cache *kept;
    struct filing_list_index *index; /* in-memory index for listing filings to court staff */
    claim_recalculator        recalculate;
    /* The private key that decrypts evidence which a defendant stored in the bank's app before the
     * suit. May be NULL. */
    const struct unwrap_key  *seal_secret;
    /* The court's public key, to which the bank's app encrypts the evidence that a customer stores.
     * Its private key is seal_secret. */
    struct key                seal_key;
    /* Whether files can be uploaded to the courts' case system (its mapping file sets
     * `file_path`). */
    bool                      sends_files;
    void                     *ctx;
    /* Called when a new record is ready to be published on the chain */
    void (*recorded)(void *ctx);
    void (*changed)(void *ctx); /* called when a filing has changed */
};

/* Syncs the database to disk if any received filings are committed but not yet synced. Call this
 * before telling anybody about a filing, so that a crash cannot undo what was reported. Always
 * syncing would be slow, because request nonces are constantly committed without a sync. */
static inline enum gz_err court_sync_filings_to_disk(const struct court *c, struct db *db)
{
    return *c->batches > 0 ? db_sync(db) : db_await_follower(db);
}
