/* Exports a loan's records, with their certificates, as a PDF or as evidence packages. A
 * certificate discloses only the original files and the fields that a court may see. Call these
 * functions without holding the lock on the encryption keys (key_gate.h). */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "document/voucher.h"

enum {
    PRINT_RECORDS_MAX = 100,
    PRINT_SIZE_MAX =
        256 * 1024 *
        1024 /* The largest total size, in bytes, of the original files in one export. */
};
#define PRINT_REPAYMENTS "repayments"

struct record_export_request {
    const struct bank       *bank;
    struct db               *db;
    struct fonts            *fonts;
    const struct loan_facts *facts; /* Must hold only records that the courts have cosigned. */
    /* A comma-separated list of the records to export: evidence numbers, or PRINT_REPAYMENTS for
     * all repayments. */
    struct bytes             selected_ids;
    struct voucher_closing   statement_footer; /* The closing section of the repayment statement. */
};

/* Appends one PDF with each chosen record's original files and certificate. A loan note (借据) is
 * generated for a drawdown without a file, and a repayment statement if the repayments were chosen.
 * Here and in records_export_packages, *why explains GZ_MALFORMED, GZ_LIMIT, GZ_CORRUPT and
 * GZ_MISSING (a record is not in the loan, or not yet confirmed on the chain). */
enum gz_err records_export_pdf(const struct record_export_request *p, struct buf *out,
                               struct buf *why);
/* Appends the certificate of one record as a PDF, without its originals. */
enum gz_err record_certificate_export_pdf(const struct record_export_request *p, struct bytes id,
                                          struct buf *out, struct buf *why);
/* Appends the evidence package of the chosen record, or a ZIP of packages if there are several. */
enum gz_err records_export_packages(const struct record_export_request *p, struct buf *out,
                                    struct buf *why);
