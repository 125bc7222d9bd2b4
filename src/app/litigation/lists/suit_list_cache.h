/* An in-memory cache of the lists of suits and of loans in default, so that hundreds of users can
 * view ten thousand rows. Each query first loads the changes from the database. New records and
 * drafts appear with a delay, after the stored summary of their loan or suit has been rebuilt. */
#pragma once
#include "app/bank.h"
#include "app/litigation/lists/deadline_cache.h"
#include "app/litigation/lists/suit_list_cache_entry.h"
#include "base/time.h"
#include "compliance/permission_table.h"

struct suit_list_cache;
/* Creates an empty cache. It borrows `bank`, which must have a connection pool. */
enum gz_err suit_list_cache_new(const struct bank *bank, struct suit_list_cache **out);
void        suit_list_cache_free(
    struct suit_list_cache **b); /* Wipes and frees the cache. Use with DEFER. */
/* Sets the number of loans that still await screening; suit_list_cache_unscreened_count returns it.
 * Thread-safe. */
void        suit_list_cache_set_unscreened_count(struct suit_list_cache *b, size_t loans_n);
size_t      suit_list_cache_unscreened_count(const struct suit_list_cache *b);
/* Loads changes from the database, so that the next query does not have to. Thread-safe. */
enum gz_err suit_list_cache_refresh(struct suit_list_cache *b);

/* Updates each suit's stage of litigation, which can change merely because time passes. Call this
 * before writing a list of suits. Thread-safe. */
enum gz_err suit_list_cache_update_suit_stages(struct suit_list_cache *b,
                                               struct deadline_cache *deadlines, struct date today);

/* Two counters that reveal whether the cached list of suits has changed. suit_list_cache_version
 * refreshes the cache and returns both counters; it is thread-safe. */
struct suit_list_change_counters {
    uint64_t load_count; /* grows whenever the cache loads a change to a loan or a suit */
    /* Grows when a listed suit changes. Clients send it back to fetch only later changes. */
    uint64_t suit_change_count;
};
enum gz_err suit_list_cache_version(struct suit_list_cache           *b,
                                    struct suit_list_change_counters *out);
/* Updates the stages, refreshes the cache and returns that counter of listed suits. While one poll
 * does so, the others get the counter as it stands, without waiting. Thread-safe. */
enum gz_err suit_list_cache_poll(struct suit_list_cache *b, struct deadline_cache *deadlines,
                                 struct date today, uint64_t *suit_change_count);

/* The functions below are thread-safe, and return only loans that the user `who` may access.
 * suit_list_cache_write_json appends both lists as one JSON object: "loans" (earliest deadline
 * first) and "suits" (newest first). The object also counts the loans: "total", "counts" per
 * screening verdict, and "left" for those not yet screened. Each row's debt comes from `debts`
 * (deadline_cache_debts_json), which may be NULL. */
enum gz_err suit_list_cache_write_json(struct suit_list_cache          *b,
                                       const struct permission_request *who, const json_t *debts,
                                       struct buf *out);
/* A loan in default that has no suit. suit_list_cache_unsued_loans appends an array of these,
 * sorted by id. */
struct unsued_loan {
    int64_t      id;
    struct money total;
    bool         is_ready_to_sue, is_blocked;
    /* The loan's earliest limitation or guarantee deadline, however distant; year 0: unknown. */
    struct date  first_expiry_on;
};
enum gz_err suit_list_cache_unsued_loans(struct suit_list_cache          *b,
                                         const struct permission_request *who, struct buf *out);
/* Returns the list row of a loan that has no suit, with its screening report ("on", "findings",
 * "passed"), as a new reference. GZ_MISSING: the loan is not listed, or `who` may not access it. */
enum gz_err suit_list_cache_loan_row(struct suit_list_cache          *b,
                                     const struct permission_request *who, struct bytes id,
                                     json_t **out);
/* Copies into `to` what staff have entered by hand about the suit's outcome and its court fee. If
 * the loan's records have changed since the suit was drafted, also sets "borrower" to the current
 * name. */
void copy_staff_entered_outcome_from_cache(struct suit_list_cache *b, int64_t suit_id, json_t *to);

/* A cursor for clients that fetch only what has changed since their last request. */
struct list_cache_cursor {
    /* The change counter from the client's last request, so that only suits changed since then are
     * sent. The cache resets it to 0 when the client needs the full list: after a server restart,
     * or when somebody has lost access to a suit. */
    uint64_t last_seen_change;
    uint64_t
        current_change; /* Output: the current change counter, for the client's next request. */
};
/* Receives the cached suits, newest first. The cache stays locked while the callback runs. Only
 * s->reference remains valid afterwards. */
typedef enum gz_err (*cached_suit_visitor)(void *ctx, const struct cached_suit *s);
enum gz_err suit_list_cache_for_each_suit(struct suit_list_cache          *b,
                                          const struct permission_request *who,
                                          struct list_cache_cursor        *cursor,
                                          cached_suit_visitor visit, void *ctx);
