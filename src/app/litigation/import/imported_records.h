/* Turns an imported case into the entries that staff would have made by hand, and into its suit.
 * Each record names the import as its source. None proves that a loan was made. */
#pragma once
#include "app/bank.h"
#include "app/litigation/import/imported_case.h"

struct imported_records {
    const struct bank *bank;
    struct db         *db; /* in a transaction and inside the key gate; NULL: only validate */
    struct time        now;
    int64_t            import_id;
    const char        *author, *reviewer; /* login names */
    int64_t            author_id;
};
/* Validation notes its faults in the sheet. GZ_CONFLICT: a record was refused; roll back. */
enum gz_err imported_records_add(const struct imported_records *x, const struct imported_case *c);
