/* Reads a loan's records together with their encrypted content, with one query for each page. */
#pragma once
#include "store/evidence/record.h"

struct statement;

/* One record of a loan. Everything in it is valid only until the visitor returns. */
struct loan_record_row {
    struct record head;                 /* without `entry` and `sealed` */
    struct bytes  source, event_number; /* the system that sent it, and its number there */
    bool          has_corrections;      /* it corrects another record, or was corrected itself */

    const struct statement *query;
};
typedef enum gz_err (*loan_record_visitor)(void *ctx, const struct loan_record_row *row);

/* Visits the records of all the loan's matters (joined_matter.h) in the order of their IDs. `kinds`
 * is a list that ends with NULL and selects the records, or NULL for all records. Their keys,
 * identity parts and corrections are prefetched (db_read_many), so the visitor must not write. */
enum gz_err loan_records_visit(struct db *db, int64_t loan_id, const char *const *kinds,
                               loan_record_visitor visit, void *ctx);
/* Returns the record's entry and its encrypted fields. GZ_CORRUPT: the row fails its checksum. */
enum gz_err loan_record_row_content(const struct loan_record_row *row, struct bytes *entry,
                                    struct bytes *sealed);
