/* All records that the court holds of a sued loan, and whether they are complete. They come from
 * the bank's deliveries, the suit's evidence, and certificates that defendants have handed in. */
#pragma once
#include "app/court/evidence/bank_records_proved_by_evidence.h"
#include "app/court/filing_content.h"
#include "litigation/loan_chain.h"

struct sued_loan_records_and_completeness {
    struct loan_records_completeness
        completeness; /* whether the records are complete as of today */
    /* The loan's records that affect the claimed amount, with their corrections, in the order of
     * the log. They carry no evidence numbers. Empty if the bank has not submitted the loan's full
     * records. */
    struct bank_records_proved_by_evidence counted;
    json_t                                *stored; /* the JSON that owns the records' strings */
};
void loan_records_fini(
    struct sued_loan_records_and_completeness *r); /* Frees its contents. Use with DEFER. */

/* Loads the loan's records and checks whether they are complete. `filing` is the suit's filing with
 * its supplements (merged_filing_decode). The function writes nothing and does not verify the
 * bank's ZIPs again, so web pages may call it, even inside a transaction. It costs one query if the
 * bank has sent no ZIP of records. */
enum gz_err loan_records_read(const struct court_staff_context *d, const struct filing_row *suit,
                              const struct filing_content               *filing,
                              struct sued_loan_records_and_completeness *out);

/* Stores the log entries that the plaintiff's evidence has added since the bank's last ZIP of
 * records. They are then not verified again, and a contradiction among them stays visible even if
 * an item of evidence is replaced. Does nothing if the bank has sent no ZIP. Call outside a
 * transaction. */
enum gz_err loan_records_store_those_filed_as_evidence(const struct court_staff_context *d,
                                                       const struct filing_row          *suit,
                                                       const struct filing_content      *filing);

/* loan_records_check_completeness tests whether the log entries in memory form the loan's complete
 * history. Modules call it after they have added entries. */
struct verified_entries;
struct loan_record_groups;
enum gz_err loan_records_check_completeness(struct verified_entries          *h,
                                            const struct filing_content      *filing,
                                            struct loan_record_groups        *matters,
                                            struct loan_records_completeness *out);
