/* A completeness marker (kind loan.tally, 记录清点) is a record that shows a court that nothing was
 * dropped from the end of a loan's records (litigation/loan_chain.h). It is appended to the loan's
 * main record group, and names the last entry of each group merged into it. loan_facts_read leaves
 * these markers out; search_by_loan and find_records list them.
 *
 * Callers must not be in a transaction or hold the lock against encryption key changes. They
 * trigger publication afterwards. */
#pragma once
#include "app/bank.h"
#include "store/db/db.h"

/* Whether a completeness marker, which marks the end of a loan's records, may be recorded now.
 * Returns false while the clock is not trusted or the disk is full. */
bool        completeness_marker_may_be_recorded(const struct bank *bank);
/* Records a completeness marker at the current end of the loan's records. `matter_id` is any record
 * group of the loan, and `id` receives the marker's evidence number. GZ_BUSY: the clock is not
 * trusted or the disk is full. GZ_ERASED: the loan was destroyed. GZ_MISSING: the loan has neither
 * a contract nor a drawdown. */
enum gz_err completeness_marker_record(const struct bank *bank, struct db *db, int64_t matter_id,
                                       char id[ENTRY_ID_SIZE + 1]);

struct completeness_marker_batch_result {
    size_t recorded;
    bool   has_more; /* More completeness markers may be due. */
};
/* Records the due completeness markers in one transaction of about 20 ms. A defaulted loan gets one
 * on the first day of its default, and then whenever the newest entry of its main record group is
 * seven days old. Nothing is due before the day's deadline for batch files (the setting
 * files_in_by). Call completeness_marker_may_be_recorded first. */
enum gz_err completeness_markers_record_all_due(const struct bank *bank, struct db *db,
                                                struct completeness_marker_batch_result *out);
