/* All records that the court holds of a loan in dispute, and whether they are complete. They come
 * from ZIP files that the bank has sent, the suit's evidence, and certificates that defendants have
 * submitted. */
#pragma once
#include "app/court/evidence/bank_records_proved_by_evidence.h"
#include "app/court/filing_content.h"
#include "litigation/loan_chain.h"

struct sued_loan_records_and_completeness {
    struct loan_records_completeness
        completeness; /* whether the court holds all of the loan's records up to today */
    /* The loan's records that affect the claimed amount, with their corrections, in the order in
     * which they were recorded. Each is marked as part of a complete set, and none is tied to an
     * exhibit. The list is empty if the court has nothing but the plaintiff's evidence. */
    struct bank_records_proved_by_evidence counted;
    json_t                                *stored; /* the JSON that owns the records' strings */
};
void loan_records_fini(
    struct sued_loan_records_and_completeness *r); /* Frees its contents. Use with DEFER. */

/* Loads the loan's records that the court holds, and checks whether they are complete. `filing` is
 * the suit's filing with its supplements. It only reads the database and verifies no ZIP again, so
 * it may be called inside a transaction. */
enum gz_err loan_records_read(const struct court_staff_context *d, const struct filing_row *suit,
                              const struct filing_content               *filing,
                              struct sued_loan_records_and_completeness *out);

/* Whether the court takes this suit's records, and has none or only stale ones. */
struct decoded_suit;
bool sued_loan_records_are_overdue(const struct sued_loan_records_and_completeness *r,
                                   const struct decoded_suit                       *c);

/* Adds the loan records that the plaintiff's exhibits prove to the court's stored history of the
 * loan. They then need no second verification, and remain if an exhibit is replaced. Does nothing
 * unless the bank has sent that history. Call outside a transaction. */
enum gz_err loan_records_save_entries_from_evidence(const struct court_staff_context *d,
                                                    const struct filing_row          *suit,
                                                    const struct filing_content      *filing);

/* loan_records_check_completeness tests whether the loaded log entries form the loan's complete
 * history. */
struct verified_loan_log_entries;
struct loan_record_groups;
enum gz_err loan_records_check_completeness(struct verified_loan_log_entries *h,
                                            const struct filing_content      *filing,
                                            struct loan_record_groups        *matters,
                                            struct loan_records_completeness *out);
