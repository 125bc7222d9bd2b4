/* Finds unmatched records: records of a loan that has no contract, and records whose loan note
 * number matches no drawdown. A record stops being unmatched when the missing record arrives, when
 * its number is corrected, or when someone annotates it. Callers must not hold the lock against
 * encryption key changes. */
#pragma once
#include "app/bank.h"
#include "app/loan/loan_facts_from_records.h"
#include "store/evidence/stray.h"

/* Checks whether each record in the next batch has a matching contract and drawdown. Does nothing
 * unless the oldest record was received before until_ms. Sets *did_work if a batch was checked. */
enum gz_err unmatched_records_check_next_batch(const struct bank *bank, struct db *db,
                                               int64_t until_ms, bool *did_work);

/* Sets *out to a cutoff time: a record received earlier that still has no contract or drawdown is
 * reported. The cutoff is the last time by which the nightly batch files were due.
 * `batch_deadline_minute` is that time, in minutes after midnight in Beijing. */
enum gz_err cutoff_ms_for_reporting_unmatched_records(struct db *db, int batch_deadline_minute,
                                                      struct time now, int64_t *out);

/* The texts that tell the submitting system and staff why a record matches no contract or drawdown.
 * They contain no contract or loan note numbers. */
struct unmatched_record_message {
    const char *code, *explanation, *remedy;
};
const struct unmatched_record_message *unmatched_record_message_of(enum unmatched_reason reason);

/* Finds the drawdown for a loan note number: the one with an equal number, or else the only one
 * with a similar number. GZ_MISSING: there is none, and *out is the most likely candidate or
 * NULL. */
enum gz_err find_drawdown_by_loan_note_no(const struct loan_facts *f, struct bytes note_no,
                                          const struct voucher_record **out);
