#include "intake/original_reader.h"

#include <string.h>

void original_reader_init(struct original_reader *r, const struct original_source *from)
{
    r->from = *from;
    r->error = GZ_OK;
    r->at = 0;
    r->n = 0;
}

static void refill_read_buffer(struct original_reader *r, uint64_t offset)
{
    const uint64_t left = r->from.size - offset;
    const size_t   n = left < sizeof r->window ? (size_t)left : sizeof r->window;
    r->error = r->from.read(r->from.ctx, offset, r->window, n);
    r->at = offset;
    r->n = r->error == GZ_OK ? n : 0;
}

struct bytes original_bytes(struct original_reader *r, uint64_t at, size_t n)
{
    const struct bytes none = {0};
    assert(n <= sizeof r->window);
    if (r->error != GZ_OK || at >= r->from.size) return none;
    if (n > r->from.size - at) n = (size_t)(r->from.size - at);
    if (r->from.whole.n > 0) return bytes_slice(r->from.whole, (size_t)at, (size_t)at + n);
    if (at < r->at || at + n > r->at + r->n) refill_read_buffer(r, at);
    if (r->error != GZ_OK) return none;
    return (struct bytes){r->window + (at - r->at), n};
}

uint32_t original_file_read_integer(struct original_reader *r, uint64_t at, size_t width,
                                    bool is_little_endian)
{
    const struct bytes b = original_bytes(r, at, width);
    uint32_t           v = 0;
    for (size_t i = 0; b.n == width && i < width; i++)
        v = v << 8 | b.p[is_little_endian ? width - 1 - i : i];
    return v;
}

struct line_end_counts original_file_count_line_ends(struct original_reader *r, uint64_t from,
                                                     uint64_t to)
{
    struct line_end_counts n = {0};
    uint8_t                last = 0;
    if (to > r->from.size) to = r->from.size;
    for (; from < to && r->error == GZ_OK; from += ORIGINAL_PIECE) {
        const uint64_t     left = to - from;
        const struct bytes piece =
            original_bytes(r, from, left < ORIGINAL_PIECE ? (size_t)left : ORIGINAL_PIECE);
        for (size_t i = 0; i < piece.n; last = piece.p[i++]) {
            n.lf += piece.p[i] == '\n';
            n.crlf += piece.p[i] == '\n' && last == '\r';
        }
    }
    return n;
}

bool original_file_has_zeros_before(struct original_reader *r, uint64_t offset)
{
    static const uint8_t zeros[64];
    return offset >= sizeof zeros &&
           bytes_eq(original_bytes(r, offset - sizeof zeros, sizeof zeros), BYTES_OF(zeros));
}

/* Reads the next chunk of the file range [from, to). The chunk overlaps the following one by
 * `needle_length` - 1 bytes, so that a search also finds matches that cross the boundary. */
static struct bytes read_overlapping_chunk(struct original_reader *r, uint64_t from, uint64_t to,
                                           size_t needle_length)
{
    const uint64_t n = to - from, most = ORIGINAL_PIECE + needle_length - 1;
    return original_bytes(r, from, (size_t)(n < most ? n : most));
}

/* Returns the next chunk of [from, to) to search. It uses the rest of the buffered bytes if
 * possible, so that frequent matches do not reload the buffer each time. */
static struct bytes next_chunk_to_search(struct original_reader *r, uint64_t from, uint64_t to,
                                         size_t needle_length)
{
    const uint64_t end = r->at + r->n;
    const bool     is_there = r->from.whole.n == 0 && from >= r->at && from + needle_length <= end;
    return read_overlapping_chunk(r, from, is_there && end < to ? end : to, needle_length);
}

bool original_file_find_bytes(struct original_reader *r, uint64_t from, uint64_t to,
                              struct bytes needle, uint64_t *at)
{
    assert(needle.n > 0 && needle.n <= ORIGINAL_WORD_MAX);
    if (to > r->from.size) to = r->from.size;
    while (from + needle.n <= to && r->error == GZ_OK) {
        const struct bytes piece = next_chunk_to_search(r, from, to, needle.n);
        const uint8_t     *found = memmem(piece.p, piece.n, needle.p, needle.n);
        if (found != NULL) {
            *at = from + (uint64_t)(found - piece.p);
            return true;
        }
        from += piece.n - (needle.n - 1);
    }
    return false;
}

static const uint8_t *find_last_occurrence(struct bytes chunk, struct bytes needle)
{
    for (size_t i = chunk.n; i >= needle.n; i--) {
        const uint8_t *p = memrchr(chunk.p, needle.p[0], i - needle.n + 1);
        if (p == NULL) return NULL;
        if (memcmp(p, needle.p, needle.n) == 0) return p;
        i = (size_t)(p - chunk.p) + needle.n;
    }
    return NULL;
}

bool original_file_find_last_bytes(struct original_reader *r, uint64_t from, uint64_t to,
                                   struct bytes needle, uint64_t *at)
{
    assert(needle.n > 0 && needle.n <= ORIGINAL_WORD_MAX);
    if (to > r->from.size) to = r->from.size;
    for (uint64_t end = to; end > from && r->error == GZ_OK;) {
        const uint64_t     begin = end - from < ORIGINAL_PIECE ? from : end - ORIGINAL_PIECE;
        const struct bytes piece = read_overlapping_chunk(r, begin, to, needle.n);
        const uint8_t     *found = find_last_occurrence(piece, needle);
        if (found != NULL) {
            *at = begin + (uint64_t)(found - piece.p);
            return true;
        }
        end = begin;
    }
    return false;
}
