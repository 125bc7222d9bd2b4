/* The records beneath a paper made for the suit: which ones it cites when it is made, and the same
 * ones again whenever a court or a page asks for them. */
#pragma once
#include "app/loan/loan_facts.h"
#include "base/buf.h"

/* Appends the citation (litigation/citation.h) of these records of the loan, and of the corrections
 * of what a court sees of them. *cited_n: how many that are. */
enum gz_err cited_records_write(const struct loan_facts            *f,
                                const struct voucher_record *const *records, size_t n,
                                struct buf *out, size_t *cited_n);

struct cited_records {
    size_t                        n;
    const struct voucher_record **rows;     /* owned list; the records are the loan's */
    bool                          is_whole; /* as many as the paper says it cites */
};
void        cited_records_fini(struct cited_records *c); /* for DEFER */
/* In the order of intake; none where the record is no paper made for the suit. */
enum gz_err cited_records_find(const struct loan_facts *f, const struct voucher_record *paper,
                               struct cited_records *out);
/* The loan's record of this evidence number. NULL: it has none. */
const struct voucher_record *cited_record_of(const struct loan_facts *f, struct bytes id);
