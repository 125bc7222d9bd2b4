/* A generated exhibit cites the loan records from which it was made, in its field `records`. This
 * file writes and searches that citation text.
 * A short citation lists evidence numbers, separated by the Chinese comma 、. A long one gives
 * ranges of sequence numbers, such as 3-200. Records from a different numbering sequence than the
 * exhibit's are cited by evidence number, before these ranges. Pure. */
#pragma once
#include "base/buf.h"

enum {
    CITATION_IDS_MAX = 100,
    /* The size limit, in bytes, of an exhibit's list of source records. The field that stores the
     * list allows 4,000. */
    CITATION_SIZE_MAX = 3900,
};

struct cited_record {
    struct bytes evidence_number;
    /* The cited record's sequence number. It is 0 if the record is numbered in a different sequence
     * from the exhibit that cites it. */
    uint64_t     seq;
};
/* Appends the text that lists an exhibit's source records. `records` must be in recording order.
 * Records that do not fit into CITATION_SIZE_MAX are left out. */
enum gz_err exhibit_citation_encode(const struct cited_record *records, size_t n, struct buf *out);
/* Whether the text cites this record. A text in an unknown format cites nothing. */
bool        exhibit_citation_includes_record(struct bytes citation, struct cited_record record);
