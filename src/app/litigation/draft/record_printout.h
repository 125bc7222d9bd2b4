/* Prints records that have no file as a readable document: each record's evidence number, and each
 * value with its label. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "document/font.h"

/* Prints the n records as a PDF with this title, and appends the PDF to `out`. */
enum gz_err record_printout_pdf(const struct loan_facts *f, const char *title,
                                const struct voucher_record *const *records, size_t n,
                                struct fonts *fonts, struct buf *out);
