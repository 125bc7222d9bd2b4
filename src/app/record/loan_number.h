/* A loan has one number, whichever source sends it and however it is typed: LS-1, ls—1 and
 * ＬＳ－１ are one. The database has keyed hashes of it alone. */
#pragma once
#include "app/bank.h"
#include "store/evidence/loan_name.h"
#include "store/evidence/matter.h"

/* Is a record of this kind about a loan? A report of the bank's own or a version of a text is not,
 * and stays in the matter of its source. */
bool        loan_number_concerns(const struct kind *kind);
/* All but out->matter_id. */
enum gz_err loan_number_hash(const struct bank *bank, struct bytes number, struct loan_name *out);
/* A matter of an earlier version that has this number and no name: the job has not come to it, or
 * it was destroyed, so that nobody can read its number. GZ_MISSING. */
enum gz_err loan_number_find_unnamed(const struct bank *bank, struct db *db, struct bytes number,
                                     struct matter *out);
/* The loan of this number, for whoever reads it. source: where it has begun a matter of this
 * number, that one's loan counts; may be empty. GZ_MISSING. */
enum gz_err loan_number_search(const struct bank *bank, struct db *db, struct bytes source,
                               struct bytes number, int64_t *loan_id);
