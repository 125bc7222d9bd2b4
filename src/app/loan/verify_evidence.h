/* Checks an item of evidence before it goes into a suit, by verifying its certificate against the
 * original file as it is stored now. */
#pragma once
#include "app/bank.h"
#include "base/date.h"
#include "store/db/db.h"

/* Identifies an original file: the n-th file of the record whose evidence number is `record_id`. */
struct evidence_file {
    struct bytes record_id;
    unsigned     file_number;
};

/* Sets *out to the file's size, or to 0 if the record has no such file. */
enum gz_err evidence_file_size(struct db *db, struct evidence_file which, uint64_t *out);
/* Also knows a record that an import only plans. */
struct voucher_record;
enum gz_err evidence_record_has_file(struct db *db, const struct voucher_record *r,
                                     unsigned file_number, bool *out);
/* Appends the record's first original file to `out`. GZ_MISSING: the record has none. */
enum gz_err evidence_read_first_file(const struct bank *bank, struct db *db, struct bytes id,
                                     struct buf *out);
/* Appends the record's n-th original file to `out`. GZ_MISSING: the record has no such file. */
enum gz_err evidence_read_file(const struct bank *bank, struct db *db, struct bytes record_id,
                               unsigned file_number, struct buf *out);
/* Appends a certificate that discloses this file and the fields that a court may see. It is issued
 * only if it verifies against the file's content, `original`. GZ_BUSY: the record is not on the
 * chain yet. */
enum gz_err evidence_issue_court_certificate(const struct bank *bank, struct db *db,
                                             struct evidence_file file, struct bytes original,
                                             struct buf *out);
/* evidence_issue_certificate_for_defendants issues a court certificate that all defendants may
 * read. It hides the identity number of a letter's addressee, who may not be a defendant. `f` holds
 * the loan's records. */
struct loan_facts;
enum gz_err evidence_issue_certificate_for_defendants(const struct bank *bank, struct db *db,
                                                      const struct loan_facts *f,
                                                      struct evidence_file     file,
                                                      struct bytes original, struct buf *out);

struct verify_file evidence_file_digests(struct bytes original);

/* Issues the same certificate from the file's digests, for a caller that also prints it. */
struct issued_certificate;
enum gz_err evidence_certify_for_defendants(const struct bank *bank, struct db *db,
                                            const struct loan_facts *f, struct evidence_file file,
                                            const struct verify_file  *digests,
                                            struct issued_certificate *out);
/* Appends a record's certificate for a court, without disclosing the record's attached files. It
 * proves the records from which one of the suit's exhibits was generated. */
enum gz_err evidence_issue_certificate_without_files(const struct bank *bank, struct db *db,
                                                     struct bytes id, struct buf *out);

#define EVIDENCE_INTACT "一致" /* "Consistent". Stored in suits; never change it. */

struct verified_evidence {
    const char *result_text; /* EVIDENCE_INTACT, or the problem as the evidence list shows it. */
    size_t      pages;       /* The original file's page count; 1 unless it is a PDF. */
    struct date recorded_on; /* The day on which the evidence was recorded, in Beijing time. */
};
/* Verifies one original file against its certificate. A failed verification is not an error, and is
 * reported in out->result_text. GZ_MISSING: the record does not exist or lacks that file. */
enum gz_err evidence_verify(const struct bank *bank, struct db *db, struct evidence_file file,
                            struct verified_evidence *out);
