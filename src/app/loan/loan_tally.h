/* Records tallies (kind loan.tally, 记录清点). A tally follows the loan's newest record and names
 * the last record of each joined matter. A bank that later drops a record must also drop the
 * tallies after it, and a court sees the empty period. docs/dev/threat-model.md gives the limits.
 * loan_facts_read leaves tallies out.
 *
 * After downtime one tally catches up. After an upgrade, or the arrival of a loan's first records,
 * tallies begin at the next files_in_by. No tally is recorded during an unconfirmed restore or
 * after the service has ended, when records may be missing.
 *
 * Callers must not be in a transaction or hold the key_gate. Afterwards they must have the new
 * records published. */
#pragma once
#include "app/bank.h"
#include "store/db/db.h"

/* False while the clock is not trusted or the disk is full. */
bool        loan_tally_is_allowed(const struct bank *bank);
/* `id` receives the tally's evidence number. GZ_BUSY: loan_tally_is_allowed is false. GZ_ERASED:
 * the loan was destroyed. GZ_MISSING: the loan has neither a contract nor a drawdown. */
enum gz_err loan_tally_record(const struct bank *bank, struct db *db, int64_t matter_id,
                              char id[ENTRY_ID_SIZE + 1]);

struct loan_tally_result {
    size_t recorded;
    bool   has_more; /* More loans may be due. */
};
/* Records the tallies that are due: when a loan defaults, and then after TALLY_DAYS quiet days. One
 * call works for about 20 ms, and does nothing before the time of day in the setting files_in_by.
 * Call loan_tally_is_allowed first. */
enum gz_err loan_tally_record_due(const struct bank *bank, struct db *db,
                                  struct loan_tally_result *out);
