#include "litigation/exhibit_source_citation.h"

#include "base/text.h"

#define OPENING BYTES_LIT("本事项第 ")
#define CLOSING BYTES_LIT(" 条")
#define BETWEEN BYTES_LIT("、")

/* An exhibit cites its source records partly as ranges, such as 3-200. This many bytes of the
 * citation are kept free for those ranges. */
enum { PLACES_ROOM = 600 };

/* Cites by evidence number the exhibit's source records that cannot be cited by sequence number
 * (`seq` is 0). Stops when `size_limit` is reached. */
static enum gz_err cite_records_lacking_sequence_number(const struct cited_record *records,
                                                        size_t n, size_t size_limit,
                                                        struct buf *out)
{
    for (size_t i = 0; i < n && out->n + PLACES_ROOM <= size_limit; i++) {
        if (records[i].seq != 0) continue;
        TRY(buf_add(out, records[i].evidence_number));
        TRY(buf_add(out, BETWEEN));
    }
    return GZ_OK;
}

static enum gz_err cite_records_by_sequence_number_ranges(const struct cited_record *records,
                                                          size_t n, struct buf *out)
{
    const size_t full = out->n + CITATION_SIZE_MAX - 2 * TEXT_U64_SIZE - BETWEEN.n - CLOSING.n;
    TRY(cite_records_lacking_sequence_number(records, n, full, out));
    TRY(buf_add(out, OPENING));
    const size_t begin = out->n;
    for (size_t first = 0, last = 0; first < n && out->n <= full; first = ++last) {
        if (records[first].seq == 0) continue;
        while (last + 1 < n && records[last + 1].seq == records[last].seq + 1) last++;
        if (out->n > begin) TRY(buf_add(out, BETWEEN));
        TRY(buf_addf(out, "%llu", (unsigned long long)records[first].seq));
        if (last > first) TRY(buf_addf(out, "-%llu", (unsigned long long)records[last].seq));
    }
    return buf_add(out, CLOSING);
}

enum gz_err exhibit_citation_encode(const struct cited_record *records, size_t n, struct buf *out)
{
    if (n > CITATION_IDS_MAX) return cite_records_by_sequence_number_ranges(records, n, out);
    for (size_t i = 0; i < n; i++) {
        if (i > 0) TRY(buf_add(out, BETWEEN));
        TRY(buf_add(out, records[i].evidence_number));
    }
    return GZ_OK;
}

/* Removes and returns the next item of a list that is separated by the Chinese comma 、. Items are
 * ASCII, so the comma's first byte ends an item. */
static struct bytes pop_citation_item(struct bytes *rest)
{
    const size_t       end = bytes_find(*rest, BETWEEN.p[0]);
    const struct bytes part = bytes_slice(*rest, 0, end);
    *rest = bytes_slice(*rest, end + BETWEEN.n < rest->n ? end + BETWEEN.n : rest->n, rest->n);
    return part;
}

/* Whether a range such as "202" or "3-200" contains seq. */
static bool range_contains_number(struct bytes range, uint64_t seq)
{
    const size_t       dash = bytes_find(range, '-');
    const struct bytes end = dash < range.n ? bytes_slice(range, dash + 1, range.n) : range;
    uint64_t           first = 0, last = 0;
    return text_to_u64(bytes_slice(range, 0, dash), UINT64_MAX, &first) == GZ_OK &&
           text_to_u64(end, UINT64_MAX, &last) == GZ_OK && first <= seq && seq <= last;
}

bool exhibit_citation_includes_record(struct bytes citation, struct cited_record record)
{
    while (citation.n > 0 && !bytes_starts(citation, OPENING))
        if (bytes_eq(pop_citation_item(&citation), record.evidence_number)) return true;
    if (record.seq == 0 || citation.n < OPENING.n + CLOSING.n) return false;
    for (citation = bytes_slice(citation, OPENING.n, citation.n - CLOSING.n); citation.n > 0;)
        if (range_contains_number(pop_citation_item(&citation), record.seq)) return true;
    return false;
}
