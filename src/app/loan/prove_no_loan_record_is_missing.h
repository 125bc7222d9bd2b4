/* Proves to a court that none of a loan's newest records was withheld. A "completeness marker"
 * (kind loan.tally, 记录清点) is a record appended after the loan's newest one for this purpose. It
 * also names the last record of each loan that was merged into this one. loan_facts_read leaves the
 * markers out.
 *
 * Callers must not be in a transaction or hold the lock against encryption key changes. Afterwards
 * they must have the new records put on the chain. */
#pragma once
#include "app/bank.h"
#include "store/db/db.h"

/* Whether a completeness marker, which marks the end of a loan's records, may be recorded now.
 * Returns false while the clock is not trusted or the disk is full. */
bool        completeness_marker_is_allowed_now(const struct bank *bank);
/* Appends a marker record to the loan, by which a court can verify that no earlier record is
 * missing. `id` receives the marker's evidence number. GZ_BUSY: the clock is not trusted or the
 * disk is full. GZ_ERASED: the loan was destroyed. GZ_MISSING: the loan has neither a contract nor
 * a drawdown. */
enum gz_err completeness_marker_append_to_loan(const struct bank *bank, struct db *db,
                                               int64_t matter_id, char id[ENTRY_ID_SIZE + 1]);

struct completeness_marker_batch_result {
    size_t recorded;
    bool   has_more; /* More loans may be due for such a record. */
};
/* Appends a marker record, which proves that no record is missing, to each loan that is due for
 * one. One call works for about 20 ms. A loan is due when it defaults, and then whenever its newest
 * record is seven days old. Nothing is added before the daily batch time (the setting files_in_by).
 * Call completeness_marker_is_allowed_now first. */
enum gz_err add_completeness_markers_to_due_loans(const struct bank *bank, struct db *db,
                                                  struct completeness_marker_batch_result *out);
