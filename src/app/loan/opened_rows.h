/* A suit's page reads its loan about ten times. Within a block that has KEEP_OPENED_ROWS, a thread
 * decrypts and checks each record only once. Records never change, and each reading still asks the
 * database which ones there are, so no result differs. The rows of one loan are kept at a time, and
 * they are wiped at the end of the block. */
#pragma once
#include "app/loan/issue_voucher.h"

struct opened_row {
    struct issued_row row; /* without found, note, seq and is_unpublished */
    bool              has_note;
    struct hash       note; /* the digest of its loan note's number */
};

struct opened_rows {
    int64_t    loan_id;
    struct buf list; /* pointers */
    size_t     next; /* where the next search begins */
};
/* An inner block shares the rows of the outer one. */
void opened_rows_begin(struct opened_rows *rows);
void opened_rows_end(struct opened_rows *rows);
#define KEEP_OPENED_ROWS                                                                           \
    DEFER(opened_rows_end) struct opened_rows opened_ = {0};                                       \
    opened_rows_begin(&opened_)

/* NULL: it is not kept. The result is valid until a row of another loan is kept. */
const struct opened_row *opened_row_find(struct hash fingerprint);
/* Keeps a copy. It does nothing outside such a block, or once the limit is reached. */
enum gz_err opened_row_keep(int64_t loan_id, struct hash fingerprint, const struct opened_row *row);
