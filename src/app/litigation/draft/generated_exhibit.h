/* Exhibits (起诉用材料). A court wants a file for each item of evidence. Facts without a file, such
 * as repayments, are laid out as a PDF and recorded as case.exhibit. The exhibit cites its source
 * records, each of which was recorded separately. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"
#include "core/entry.h"

struct generated_exhibit {
    const char  *title;         /* such as 还款明细 (repayment statement) */
    struct buf   pdf;           /* the rendered exhibit; owned */
    struct bytes cited_records; /* the source records that the exhibit cites
                                   (litigation/exhibit_source_citation.h) */
    size_t       records_n;     /* the total number of source records */
    struct buf
        interest_terms; /* for an interest calculation: the lender's terms that were used; owned */
    struct buf basis;   /* for an interest calculation: loan_basis_encode's text; owned */
    struct buf remainder; /* for an interest calculation: loan_remainder_encode's text; owned */
    char       id[ENTRY_ID_SIZE + 1]; /* the exhibit's evidence number, once recorded */
};
void generated_exhibit_fini(
    struct generated_exhibit *e); /* Frees the exhibit's buffers. Use with DEFER. */

/* Records all exhibits as evidence in one transaction and sets their `id`. `reference` identifies
 * the suit. GZ_BUSY: the system clock cannot be trusted, or the database is locked. GZ_CONFLICT:
 * the loan is closed. *why has the details. */
enum gz_err exhibits_record_as_evidence(const struct bank *bank, struct db *db,
                                        const struct loan_facts *f, const char *reference,
                                        struct generated_exhibit *list, size_t n, struct buf *why);
/* Waits up to `ms` until the courts have cosigned the exhibits' records. The caller's lock
 * (l->serial_lock) is released meanwhile. GZ_BUSY: the exhibits are not cosigned yet;
 * exhibits_cosigning_delay_reason says why. */
enum gz_err exhibits_wait_for_cosigning(const struct litigation_context *l,
                                        const struct generated_exhibit *list, size_t n, int64_t ms);
const char *exhibits_cosigning_delay_reason(const struct litigation_context *l);
