/* The drafts that wait for a reviewer, and which of them he has to look at closely: those that
 * differ from the usual, and some that are drawn.
 *
 * What has come since his last look is one lot. Of each lot the greatest sum is drawn, and by
 * chance one in ten of the usual ones. Lots and opened papers are kept for each reviewer, in
 * memory: after a new start all that waits is one new lot, and no paper has been open. */
#pragma once
#include "app/litigation/board/suit_board.h"
#include "app/litigation/litigation.h"
#include "app/litigation/suit/loaded_suit.h"
#include "app/litigation/suit_findings.h"
#include "store/people/account.h"

enum {
    REVIEW_ONE_IN = 10,
    REVIEW_LISTED_MAX = 200, /* of each group; also how many are approved together */
};

/* Why a draft is looked at closely. Overviews keep these by number. */
#define REVIEW_MARKS(X)                                                                            \
    X(0, AGAIN, "again")                                                                           \
    X(1, OWN_TEXT, "own_text")                                                                     \
    X(2, MENDED, "mended")                                                                         \
    X(3, REASON, "reason")                                                                         \
    X(4, NOTICE, "notice")                                                                         \
    X(5, GREATEST, "greatest")                                                                     \
    X(6, CHANCE, "chance")

enum review_mark {
#define REVIEW_MARK_ENUM(bit, constant, name) REVIEW_##constant = 1 << (bit),
    REVIEW_MARKS(REVIEW_MARK_ENUM)
#undef REVIEW_MARK_ENUM
};

/* Those that follow from the draft itself. findings: all of it, of its screening and its papers. */
enum gz_err review_marks_of(struct loaded_suit *s, const struct suit_findings *findings,
                            unsigned *out);

struct review_queue;
/* board: the caller's. */
enum gz_err review_queue_new(struct suit_board *board, struct review_queue **out);
void        review_queue_free(struct review_queue **q); /* for DEFER */

/* *out changes whenever a reviewer's list may have changed on the same day. From any thread. */
enum gz_err review_queue_version(struct review_queue *q, uint64_t *out);

/* Each function below may be called from any thread, and is a look of this person. */
struct reviewer {
    struct review_queue  *queue;
    const struct account *who;
    const struct permit  *permit;
};
/* Appends JSON: data/api/pages/bank/reviews.json, ReviewQueue. */
enum gz_err review_queue_list(const struct reviewer *r, struct date today, size_t group_max,
                              struct buf *out);
/* Notes that he is given the papers of this version. GZ_CONFLICT: it does not wait for him. */
enum gz_err review_queue_open(const struct reviewer *r, const struct suit *s, struct buf *why);

enum review_way { REVIEW_SINGLY, REVIEW_TOGETHER };
/* May he approve it so? Singly: after he has had its papers. Together with others: it has no mark,
 * and none that has one waits in its lot or an earlier one. GZ_CONFLICT, with *why. */
enum gz_err review_queue_check(const struct reviewer *r, struct bytes reference, uint64_t version,
                               enum review_way way, struct buf *why);
