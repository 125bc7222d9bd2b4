/* An exhibit made for a suit, such as an interest calculation, cites the records on which it is
 * based. This module writes that citation, and finds the cited records again for a court or a
 * page. */
#pragma once
#include "app/loan/loan_facts_from_records.h"
#include "base/buf.h"

/* Appends the text by which an exhibit cites these records as its sources. Corrections of the
 * records are cited too, if they concern a field that a court may see. *cited_n is the number of
 * records cited. */
enum gz_err write_citation_of_records(const struct loan_facts            *f,
                                      const struct voucher_record *const *records, size_t n,
                                      struct buf *out, size_t *cited_n);

struct cited_records {
    size_t                        n;
    const struct voucher_record **rows; /* the cited records; this struct owns the array only */
    bool is_complete;                   /* all the records that the exhibit cites were found */
};
void        cited_records_fini(struct cited_records *c); /* Frees its contents. Use with DEFER. */
/* Finds the records that an exhibit cites, in order of intake. Finds none unless the exhibit was
 * generated for a suit. */
enum gz_err cited_records_find(const struct loan_facts *f, const struct voucher_record *exhibit,
                               struct cited_records *out);
/* Returns the loan's record with this evidence number, or NULL. */
const struct voucher_record *loan_record_by_evidence_number(const struct loan_facts *f,
                                                            struct bytes             id);
