/* The staff's memos about loans, each encrypted with its loan's key. A deleted memo keeps its row
 * without the text, so that its ID is never given to another. */
#pragma once
#include "base/buf.h"
#include "store/db/db.h"

struct loan_memo_row {
    int64_t      id, matter_id, author_id, at_ms;
    struct bytes sealed; /* borrowed */
};

/* The functions that write require a transaction. This one ignores row->id. */
enum gz_err loan_memo_row_add(struct db *db, const struct loan_memo_row *row);
/* GZ_MISSING: there is no such memo, or it is deleted already. */
enum gz_err loan_memo_row_delete(struct db *db, int64_t id);

typedef enum gz_err (*loan_memo_row_visitor)(void *ctx, const struct loan_memo_row *row);
/* Visits a loan's memos, newest first. */
enum gz_err loan_memo_row_list(struct db *db, int64_t loan_id, loan_memo_row_visitor visit,
                               void *ctx);
/* Appends the ID of each loan that has a memo, as an int64_t. */
enum gz_err loan_memo_row_list_loans(struct db *db, struct buf *ids);
