/* The staff's memos about loans, each encrypted with its loan's key. A deleted memo keeps its row
 * without the text, so that its ID is never given to another. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

struct loan_memo_row {
    int64_t      id, matter_id, author_id, at_ms;
    struct bytes sealed;  /* borrowed */
    int64_t      due_day; /* of its reminder, in days since 1970; 0 if it has none */
    bool         is_done;
};

/* The functions that write require a transaction. This one ignores row->id. */
enum gz_err loan_memo_row_add(struct db *db, const struct loan_memo_row *row);
/* GZ_MISSING: there is no such memo, or it is deleted already. */
enum gz_err loan_memo_row_delete(struct db *db, int64_t id);
/* Ticks off a memo's reminder. GZ_MISSING: it has no open one. */
enum gz_err loan_memo_row_tick_off(struct db *db, int64_t id);

typedef enum gz_err (*loan_memo_row_visitor)(void *ctx, const struct loan_memo_row *row);
/* Visits a loan's memos, newest first. */
enum gz_err loan_memo_row_list(struct db *db, int64_t loan_id, loan_memo_row_visitor visit,
                               void *ctx);
/* Appends the ID of each loan that has a memo, as an int64_t. */
enum gz_err loan_memo_row_list_loans(struct db *db, struct buf *ids);
struct memo_changes {
    int64_t newest_id, deleted_n;
};
/* Likewise appends at least the loans that have gained or lost a memo since *seen, which starts as
 * zero, and advances *seen. */
enum gz_err loan_memo_row_list_changed_loans(struct db *db, struct memo_changes *seen,
                                             struct buf *ids);

struct due_memo {
    int64_t loan_id, author_id, due_day;
};
/* Appends a struct due_memo for each open reminder up to this day, by loan and then by day. */
enum gz_err loan_memo_row_list_due(struct db *db, int64_t day, struct buf *out);
