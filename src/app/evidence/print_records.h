/* Records of a loan leave the house, as the commands `certificate` and `voucher` give them: on
 * paper, or as evidence packages. A certificate discloses the record's originals, and the fields
 * that a court sees (app/loan/court_disclosure.h). Not inside the key gate. */
#pragma once
#include "app/loan/loan_facts.h"
#include "document/voucher.h"

enum { PRINT_RECORDS_MAX = 100, PRINT_SIZE_MAX = 256 * 1024 * 1024 /* bytes of all originals */ };
#define PRINT_REPAYMENTS "repayments"

struct record_printing {
    const struct bank       *bank;
    struct db               *db;
    struct fonts            *fonts;
    const struct loan_facts *facts;   /* with what the courts have signed, and no more */
    struct bytes             chosen;  /* evidence numbers and PRINT_REPAYMENTS, apart by commas */
    struct voucher_closing   closing; /* of the 还款明细 */
};

/* Both append, and have a sentence in *why with GZ_MALFORMED, GZ_LIMIT, GZ_CORRUPT, and GZ_MISSING:
 * one is not of the loan, or not signed yet.
 *
 * One PDF: of each record its originals and its certificate. Drawdowns that have no original get
 * the voucher 借据, and PRINT_REPAYMENTS is the voucher 还款明细. */
enum gz_err records_print(const struct record_printing *p, struct buf *out, struct buf *why);
/* The certificate of one record, without its originals. */
enum gz_err record_certificate_print(const struct record_printing *p, struct bytes id,
                                     struct buf *out, struct buf *why);
/* The evidence package of one record; of several a ZIP of their packages. */
enum gz_err records_pack(const struct record_printing *p, struct buf *out, struct buf *why);
