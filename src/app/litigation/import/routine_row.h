/* An item that only brings a later balance that needs no look, and perhaps memos and totals. Most
 * items of a monthly file are such. The row keeps what the preview says of the item and what would
 * be written, so neither the reviewer nor the writer need read its loan again. */
#pragma once
#include "app/litigation/import/import_reading.h"
#include "app/litigation/import/import_records.h"
#include "app/litigation/import/imported_memos.h"

/* It never changes, and several previews may hold it. */
struct routine_row {
    _Atomic unsigned        holders;
    struct memory_pool      pool;
    size_t                  index; /* of its item */
    uint8_t                 fingerprint[IMPORT_FINGERPRINT_SIZE];
    const char             *contract_no, *borrower, *lender, *sub_branch;
    struct import_sentences stops, notices;
    const char             *json; /* an ImportItem */

    /* Its loan_id is 0 if the item must always be checked again. The rest is then empty. */
    struct loan_version   version;
    struct import_records records;
    struct imported_memos memos;
};
enum gz_err routine_row_new(const struct checked_item *c, size_t index, const json_t *encoded,
                            struct routine_row **out);
void        routine_row_release(struct routine_row **row); /* Use with DEFER. */

struct loan_branch routine_row_branch(const struct routine_row *row);
/* Whether a check would give the same, for a reading with the digest of the row's own. */
enum gz_err routine_row_is_current(const struct routine_row *row, const struct import_reading *r,
                                   bool *out);
/* Stores what the kind of import would. The row must be current. */
enum gz_err routine_row_write(const struct routine_row *row, const struct import_writing *w);
