/* Writes and searches the text in which a generated exhibit cites the loan records that it was made
 * from. The text is stored in the field `records` of a case.exhibit record.
 * A short citation lists evidence numbers, separated by the Chinese comma 、. A long citation gives
 * ranges of sequence numbers, such as "本事项第 3-200、202 条", preceded by the evidence numbers of
 * any records outside that sequence. Pure. */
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
    /* The record's sequence number among the loan's records; 0 if the record and the exhibit are
     * numbered in different sequences. */
    uint64_t     seq;
};
/* Appends the text that lists an exhibit's source records. `records` must be in recording order.
 * Records that do not fit into CITATION_SIZE_MAX are left out. */
enum gz_err exhibit_citation_encode(const struct cited_record *records, size_t n, struct buf *out);
/* Whether the text cites this record. A text in an unknown format cites nothing. */
bool        exhibit_citation_includes_record(struct bytes citation, struct cited_record record);
