/* Makes a filing's receipt (回执), which the court signs in the transaction that stores the filing.
 * Also makes the records that the platform puts on the chain: court.receipt, verification.report,
 * court.decision and party.exhibit. */
#pragma once
#include "app/court/court_platform_context.h"
#include "app/record/pre_transaction_file_staging.h"
#include "litigation/filing_receipt.h"
#include "store/court/filing_row.h"

/* Converts Unix milliseconds, the precision of receipts and database rows, to a time. */
struct time court_time_of_ms(int64_t ms);
/* Adds to a filing's receipt the names of the chain and the court, and the deadline for putting it
 * on the chain. Then signs it with the court's key, and appends the signed text to *out. */
enum gz_err court_receipt_sign(const struct court *c, struct filing_receipt receipt,
                               struct buf *out);
/* Appends the signed receipt for the filing `f`. All members of `f` except its status must be
 * set. */
enum gz_err court_receipt_create_signed(const struct court *c, const struct filing_row *f,
                                        struct bytes filer, struct buf *out);

/* The file attached to a record that the court platform puts on the chain. */
struct court_record_attachment {
    const char         *record_kind;
    /* The attached file's name, media type and content. */
    struct intake_value file;
};
struct court_record_attachment court_attachment_of_receipt(struct bytes receipt);
struct court_record_attachment court_attachment_of_exhibit(const char  *file_name,
                                                           struct bytes file);
struct court_record_attachment court_attachment_of_decision(struct bytes pdf);
struct court_record_attachment court_attachment_of_operative_part(struct bytes json);

/* Encrypts and stores the file of a record that the court will put on the chain for the suit of
 * filing `f`. Call before the transaction. */
enum gz_err court_attachment_encrypt_and_store(const struct court *c, struct db *db,
                                               const struct filing_row        *f,
                                               struct staged_files            *staged,
                                               struct court_record_attachment *o);

/* Puts a filing's receipt on the chain, under the evidence number that is printed in the receipt's
 * last line. Call inside a transaction. */
enum gz_err court_receipt_put_on_chain(const struct court *c, struct db *db,
                                       const struct filing_row *f, const char *evidence_number,
                                       struct court_record_attachment receipt);
struct party_exhibit {
    const char                    *id;
    struct court_record_attachment file;
    struct time                    received_at;
};
/* Puts a defendant's evidence on the chain, grouped with the other records of the suit `f`. Call
 * inside a transaction. */
enum gz_err party_exhibit_put_on_chain(const struct court *c, struct db *db,
                                       const struct filing_row *f, const struct party_exhibit *e);
/* Puts an evidence verification report on the chain. `verdict` is 有效 (valid), 无效 (invalid) or
 * 不完整 (incomplete). Call inside a transaction. */
enum gz_err verification_report_put_on_chain(const struct court *c, struct db *db,
                                             const struct filing_row *f, const char *verdict,
                                             struct bytes report, struct time now);
/* Finds the hash of the blockchain record for the filing's evidence verification report made at
 * time `at`. GZ_MISSING: there is none. */
enum gz_err verification_report_find_fingerprint(struct db *db, int64_t filing_id, struct time at,
                                                 struct hash *out);
struct court_decision {
    /* The type of decision: 判决书 (judgment), 裁定书 (ruling) or 调解书 (mediation statement) */
    const char                    *kind;
    const json_t                  *filing_json, *status; /* the suit's filing and status */
    const char                    *when; /* the decision's time in RFC 3339 format */
    struct court_record_attachment attachment;
};
/* Puts the decision on the chain as a court.decision record, grouped with the other records of its
 * suit. Call inside a transaction. */
enum gz_err court_decision_put_on_chain(const struct court *c, struct db *db,
                                        const struct filing_row *f, const struct court_decision *d);
/* Raises an alarm if a filing's receipt is not on the chain within the promised hour. Receipts go
 * on the chain in order, so it suffices to check the newest one that is over an hour old. */
enum gz_err court_receipts_alarm_if_not_on_chain(const struct court *c, struct db *db,
                                                 struct time now);
