/* Finds loans by contract number, regardless of the source and of how the number is typed: LS-1,
 * ls—1 and ＬＳ－１ are the same. The database stores only keyed hashes of the number. */
#pragma once
#include "app/bank.h"
#include "store/evidence/contract_number_index.h"
#include "store/evidence/matter.h"

/* Returns whether records of this kind belong to a loan. The bank's own reports and the versions of
 * agreement texts do not, and stay grouped under the system that sent them. */
bool        record_kind_belongs_to_loan(const struct kind *kind);
/* Computes the keyed hashes by which a contract number is looked up. It does not query the
 * database. */
enum gz_err contract_number_compute_hashes(const struct bank *bank, struct bytes number,
                                           struct contract_number_index_row *out);
/* Finds a loan that an earlier release stored and that is not in the index of contract numbers.
 * Such a loan either awaits background indexing, or was destroyed and cannot be indexed.
 * GZ_MISSING: there is none. */
enum gz_err loan_find_by_unindexed_contract_no(const struct bank *bank, struct db *db,
                                               struct bytes number, struct matter *out);
/* Finds the loan with this contract number. If the system `source` created a loan under this
 * number, that loan takes precedence. GZ_MISSING: no loan has the number. */
enum gz_err loan_number_search(const struct bank *bank, struct db *db, struct bytes source,
                               struct bytes number, int64_t *loan_id);
