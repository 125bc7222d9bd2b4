/* A completeness marker (kind loan.tally, 记录清点) is a record added after a loan's newest record.
 * It shows a court that nothing was dropped from the end (litigation/loan_chain.h). If other loans
 * were merged into the loan, it also names the last record of each. loan_facts_read leaves these
 * markers out; search_by_loan and find_records list them.
 *
 * Callers must not be in a transaction or hold the lock against encryption key changes. They
 * publish the new records on the chain afterwards. */
#pragma once
#include "app/bank.h"
#include "store/db/db.h"

/* Whether a completeness marker, which marks the end of a loan's records, may be recorded now.
 * Returns false while the clock is not trusted or the disk is full. */
bool        completeness_marker_is_allowed_now(const struct bank *bank);
/* Adds a record to the loan that proves that none of its records so far is missing. `id` receives
 * that record's evidence number. GZ_BUSY: the clock is not trusted or the disk is full. GZ_ERASED:
 * the loan was destroyed. GZ_MISSING: the loan has neither a contract nor a drawdown. */
enum gz_err completeness_marker_append_to_loan(const struct bank *bank, struct db *db,
                                               int64_t matter_id, char id[ENTRY_ID_SIZE + 1]);

struct completeness_marker_batch_result {
    size_t recorded;
    bool   has_more; /* More loans may be due for such a record. */
};
/* Adds a record that proves "no record is missing" to each loan that is due for one, in one
 * transaction of about 20 ms. A loan is due on the first day of its default, and then whenever its
 * newest record is seven days old. Nothing is due before the day's deadline for batch files (the
 * setting files_in_by). Call completeness_marker_is_allowed_now first. */
enum gz_err completeness_markers_record_all_due(const struct bank *bank, struct db *db,
                                                struct completeness_marker_batch_result *out);
