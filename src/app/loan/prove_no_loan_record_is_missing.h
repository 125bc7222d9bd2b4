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

/* Whether the bank may now add a record that certifies a loan's records as complete. False while
 * the clock is not trusted or the disk is full. */
bool        completeness_marker_is_allowed_now(const struct bank *bank);
/* Appends a marker record to the loan, by which a court can verify that no earlier record is
 * missing. `id` receives the marker's evidence number. GZ_BUSY: the clock is not trusted or the
 * disk is full. GZ_ERASED: the loan was destroyed. GZ_MISSING: the loan has neither a contract nor
 * a drawdown. */
enum gz_err completeness_marker_append_to_loan(const struct bank *bank, struct db *db,
                                               int64_t matter_id, char id[ENTRY_ID_SIZE + 1]);

struct completeness_marker_batch_result {
    size_t recorded;
    /* More loans are possibly due for a record that certifies their records as complete. */
    bool   has_more;
};
/* Adds to each due loan a record that lets a court verify that no earlier record is missing. A loan
 * is due when it defaults, and then whenever its newest record is seven days old.
 * One call works for about 20 ms, and does nothing before the time of day in the setting
 * files_in_by. Call completeness_marker_is_allowed_now first. */
enum gz_err add_completeness_markers_to_due_loans(const struct bank *bank, struct db *db,
                                                  struct completeness_marker_batch_result *out);
