/* Finds the loans whose suits have one case number. The index is derived from the loans' histories,
 * and holds only keyed hashes of the numbers (history/build/shared_case.h). */
#pragma once
#include "core/crypto/hash.h"
#include "litigation/memory_pool.h"
#include "store/db/db.h"

/* A number that more entered suits have is taken for a placeholder, and joins none of them. */
enum { CASE_LOANS_MAX = 50 };

struct case_number_row {
    struct hash number;
    int64_t     loan_id;
    bool        is_entered; /* the suit was entered or imported, and not drafted here */
    int64_t     since_ms;   /* when the row was added */
};
struct case_number_rows {
    struct case_number_row *all;
    size_t                  n;
    struct memory_pool      pool;
};
void   case_number_rows_fini(struct case_number_rows *rows);
size_t case_number_rows_count_entered(const struct case_number_rows *rows);

/* The rows of one number, ordered by loan, and the rows of one loan. */
enum gz_err case_number_index_find(struct db *db, struct hash number, struct case_number_rows *out);
enum gz_err case_number_index_of_loan(struct db *db, int64_t loan_id, struct case_number_rows *out);
/* Both mark the loans that share the number as changed, and require a transaction. */
enum gz_err case_number_index_add(struct db *db, const struct case_number_row *row);
enum gz_err case_number_index_remove(struct db *db, const struct case_number_row *row);
