/* The queue of draft suits that await a reviewer. Unusual drafts and a sample of the rest must be
 * reviewed individually.
 *
 * New drafts form one batch until its largest claim is decided. The sample is the batch's largest
 * claim plus a random tenth of its ordinary drafts. This state is kept only in memory, so after a
 * restart all waiting drafts form one new, unopened batch. */
#pragma once
#include "app/litigation/lists/suit_list_cache.h"
#include "app/litigation/litigation_context.h"
#include "app/litigation/suit/lazy_loaded_suit.h"
#include "app/litigation/screening_results.h"
#include "store/people/user_account.h"

enum {
    REVIEW_ONE_IN = 10,
    REVIEW_LISTED_MAX = 200, /* the most drafts listed per group, or approved at once */
};

/* The reasons why a reviewer must examine a draft suit closely. The bit numbers are stored in the
 * database, in the suits' list summaries. */
#define REVIEW_MARKS(X)                                                                            \
    X(0, AGAIN, "again")                                                                           \
    X(1, OWN_TEXT, "own_text")                                                                     \
    X(2, MENDED, "mended")                                                                         \
    X(3, REASON, "reason")                                                                         \
    X(4, NOTICE, "notice")                                                                         \
    X(5, GREATEST, "greatest")                                                                     \
    X(6, CHANCE, "chance")                                                                         \
    X(8, LEFT_OUT, "left_out") /* set by the list cache (lacking_cache.h) */

enum reason_to_review_draft_closely {
#define REVIEW_MARK_ENUM(bit, constant, name) REVIEW_##constant = 1 << (bit),
    REVIEW_MARKS(REVIEW_MARK_ENUM)
#undef REVIEW_MARK_ENUM
    /* This bit is stored with the reasons but is none: a bulk approval can confirm it. */
    REVIEW_DECLARES_DUE = 1 << 7,
};

/* Sets *out to the reasons (bits of enum reason_to_review_draft_closely) why the draft needs close
 * review, apart from random sampling. `findings` must hold all screening results for the loan and
 * for the draft's documents. */
enum gz_err find_reasons_to_review_draft_closely(struct loaded_suit             *s,
                                                 const struct screening_results *findings,
                                                 unsigned                       *out);

struct review_queue;
/* Creates an empty review queue, which borrows the suit list cache. */
enum gz_err review_queue_new(struct suit_list_cache *suit_cache, struct review_queue **out);
void        review_queue_free(struct review_queue **q); /* Frees the queue. Use with DEFER. */

/* Returns a counter that changes whenever any reviewer's list of drafts may have changed. The start
 * of a new day does not change it. Thread-safe. */
enum gz_err review_queue_version(struct review_queue *q, uint64_t *out);

/* The reviewer for whom the functions below act. Each function is thread-safe, and first adds newly
 * arrived drafts to this reviewer's queue. */
struct reviewer_accessing_queue {
    struct review_queue             *queue;
    const struct account            *who;
    const struct permission_request *permit;
};
/* Appends the reviewer's queue as JSON (ReviewQueue in data/api/pages/bank/reviews.json). */
enum gz_err review_queue_write_json(const struct reviewer_accessing_queue *r, struct date today,
                                    size_t group_max, struct buf *out);
/* Notes that the reviewer has opened the documents of this version of the draft. GZ_CONFLICT: that
 * version is not in the reviewer's queue. */
enum gz_err review_queue_mark_opened(const struct reviewer_accessing_queue *r, const struct suit *s,
                                     struct buf *why);

enum draft_approval_method { REVIEW_SINGLY, REVIEW_TOGETHER };
/* Checks that the reviewer may approve the draft suit; otherwise returns GZ_CONFLICT with *why. To
 * approve one draft, the reviewer must have opened its documents. Bulk approval is refused until
 * the drafts picked for individual review, in this batch and earlier ones, have been reviewed. */
enum gz_err review_queue_check_may_approve_draft(const struct reviewer_accessing_queue *r,
                                                 struct bytes reference, uint64_t version,
                                                 enum draft_approval_method method,
                                                 struct buf                *why);
