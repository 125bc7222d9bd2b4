/* The customer's signed service agreements and authorisations as one PDF: a table of contents that
 * also lists each withdrawal, then the pages of each original. Joining pages drops electronic
 * signatures, so signed originals are also attached byte for byte. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"

#define CONSENT_BUNDLE_TITLE "服务协议及授权书"

/* The limit on the originals' total size, so that a court accepts the file. Further originals are
 * listed but left out. */
enum { CONSENT_BUNDLE_BYTES_MAX = 8 * 1024 * 1024 };
enum { CONSENT_BUNDLE_UNWITHDRAWN_MAX = 3 };

struct customer_consent_bundle {
    size_t                        n;
    /* The grants of consent, followed by the withdrawals. The array is owned. */
    const struct voucher_record **records;
    /* The number of consent records that were left out of `records`. */
    size_t                        omitted_n;
    bool                          has_withdrawal;
    /* The number of signed consent files that have a broken signature or had to be left out of the
     * PDF. consent_bundle_write_pdf sets it. */
    size_t                        doubtful_n;
};
/* Frees the list of consent records. Use with DEFER. */
void consent_bundle_fini(struct customer_consent_bundle *b);

/* Finds the consent records of everybody whom the suit concerns. A customer may have any number, so
 * per person and agreement only these consents are taken, each with its withdrawal:
 * - the first, the newest, and the last one up to the contract's date;
 * - the newest CONSENT_BUNDLE_UNWITHDRAWN_MAX that were never withdrawn. */
enum gz_err consent_bundle_select_records(const struct loan_facts *f, const json_t *suit,
                                          struct customer_consent_bundle *out);
/* Appends the PDF that combines the customer's consents. An original that no longer matches its
 * record is left out and marked. */
enum gz_err consent_bundle_write_pdf(const struct litigation_context *l, const struct loan_facts *f,
                                     struct customer_consent_bundle *b, struct buf *out);
