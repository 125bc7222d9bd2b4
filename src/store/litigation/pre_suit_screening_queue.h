/* Schedules each loan's next screening, the check of whether the bank can sue. The schedule is a
 * table, so that hundreds of thousands of loans use no memory. Every loan with a drawdown, a suit
 * or deadlines has a row. A loan is screened again when it gets a new record, when it is marked as
 * changed (loan_change_feed.h), and when its scheduled time arrives. */
#pragma once
#include "store/db/db.h"

#define SCREENING_NEVER INT64_MAX /* The loan is not checked again until something changes. */
/* Pass this as a loan's next screening time to remove the loan from the screening queue. */
#define SCREENING_GONE INT64_MIN

enum { SCREENING_JUST_DUE_MS = 10 * 1000 };

struct loan_due_for_screening {
    int64_t  loan_id;
    uint64_t generation; /* Incremented each time the loan becomes due for screening. */
};

/* The progress of the job that queues loans for a check of whether the bank can sue: the last
 * record and loan change processed, and the settings and date used. */
struct screening_queue_progress {
    int64_t  last_record_id, last_change_number;
    /* A hash of the settings that define when a loan is in default, and a hash of all settings. */
    uint64_t default_rules_hash, settings_hash;
    int64_t  day; /* The date on which the queue was last updated, in days since 1970. */
};
enum gz_err screening_queue_get_progress(struct db *db, struct screening_queue_progress *out);
/* Queues a check of whether the bank can sue for each loan that has changed since the progress mark
 * `from`, and stores `to` as the new mark. Requires a transaction. */
enum gz_err screening_queue_enqueue_changed_loans(struct db                             *db,
                                                  const struct screening_queue_progress *from,
                                                  const struct screening_queue_progress *to);

/* Returns up to max loans whose screening is due by until_ms, in this order:
 * - loans with new records or changes, newest first, starting with those on the staff's lists or
 * with a suit;
 * - loans that became due in the last ten seconds, such as those that wait for the courts'
 * cosignatures;
 * - the rest, by due time. */
enum gz_err screening_queue_list_due(struct db *db, int64_t until_ms,
                                     struct loan_due_for_screening *list, size_t max, size_t *n);
/* Returns up to max loans that are due by until_ms, in ID order, starting after list[0].loan_id. ID
 * order guarantees that a scan of the queue ends, even while more loans become due. */
enum gz_err screening_queue_list_due_in_loan_id_order(struct db *db, int64_t until_ms,
                                                      struct loan_due_for_screening *list,
                                                      size_t max, size_t *n);
enum gz_err screening_queue_count_due(struct db *db, int64_t until_ms, size_t *n);

/* Facts about a loan that are known without decrypting anything. */
struct loan_facts_for_pre_suit_screening {
    bool is_not_destroyed_or_merged; /* The loan is neither destroyed nor merged into another. */
    /* The loan has a drawdown, and is neither destroyed nor merged into another. */
    bool has_drawdown;
    /* The loan has a record of a reminder to the debtor (loan.notice). */
    bool has_debtor_notice;
    bool has_list_entry; /* The loan has an entry in the staff's lists (loan_and_suit_list_cache.h).
                          */
    /* Whether the loan has any suit at all, and whether it has one that is drafted and not
     * dropped. */
    bool has_suits, is_sued;
    /* Whether the loan has a loan.status record, and whether it has a manually entered event
     * (case.event). Both are false for a loan with suits, whose history is needed in any case. */
    bool has_status_record, has_manual_events;
    bool has_cached_history; /* The loan's history is cached (loan_history_cache.h). */
};
enum gz_err get_loan_facts_for_pre_suit_screening(struct db *db, int64_t loan_id,
                                                  struct loan_facts_for_pre_suit_screening *out);

/* Finishes a loan's screening and schedules the next for next_ms. A loan that became due again
 * meanwhile stays due. *is_superseded is set if a newer screening has already finished, so the
 * caller must not store this one's result. Requires a transaction. */
enum gz_err screening_queue_reschedule(struct db                           *db,
                                       const struct loan_due_for_screening *screening,
                                       int64_t next_ms, bool *is_superseded);
