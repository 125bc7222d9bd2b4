#include "intake/pdf_end.h"

#include <stdio.h>
#include <string.h>

#include "base/ascii.h"

enum {
    BEGIN_SIZE = 4096,           /* The first object is within this many bytes of the start. */
    SIGNED_WITHIN = 1024 * 1024, /* How far from the end to search for the last /ByteRange. */
    DICTIONARY_MAX = 1024,       /* How far before "stream" to search for /Length. */
    START_WITHIN = 256,          /* How far before %%EOF to search for startxref. */
    NUMBER_MAX = 18,             /* The most digits that are read of a number. */
    /* Checking a PDF's stream lengths may search at most the file's size plus this many bytes. */
    SEARCHED_MAX = 256 * 1024 * 1024,
};

/* --- parsing PDF numbers and object IDs ------------------------------------------------------- */

static struct bytes skip_blanks(struct bytes text)
{
    size_t n = 0;
    while (n < text.n && (text.p[n] == 0 || strchr(" \r\n\t\f", text.p[n]) != NULL)) n++;
    return bytes_slice(text, n, text.n);
}

/* Skips whitespace and parses a number at the start of *text. Returns false if there is none. */
static bool parse_next_integer(struct bytes *text, uint64_t *out)
{
    const struct bytes from = skip_blanks(*text);
    size_t             n = 0;
    for (*out = 0; n < from.n && n < NUMBER_MAX && ascii_is_digit(from.p[n]); n++)
        *out = *out * 10 + from.p[n] - '0';
    *text = bytes_slice(from, n, from.n);
    return n > 0;
}

/* Returns true if the text starts with two numbers and `keyword`, as in "12 0 obj" or "12 0 R". */
static bool starts_with_object_id(struct bytes text, struct bytes keyword)
{
    uint64_t number, generation;
    return parse_next_integer(&text, &number) && parse_next_integer(&text, &generation) &&
           bytes_starts(skip_blanks(text), keyword);
}

static bool has_pdf_object_in_range(struct original_reader *r, uint64_t from, uint64_t to)
{
    for (uint64_t at; original_file_find_bytes(r, from, to, BYTES_LIT(" obj"), &at);
         from = at + 1) {
        const struct bytes before = original_bytes(r, at - 1, 1);
        if (before.n > 0 && ascii_is_digit(before.p[0])) return true;
    }
    return false;
}

/* --- checking the lengths of PDF streams ------------------------------------------------------ */

/* Finds a stream's length, given as "/Length 120" or "/Length 8 0 R". In the second case, object 8
 * is searched for within the next *search_budget bytes, and *search_budget is reduced by the bytes
 * searched. */
static bool find_stream_length(struct original_reader *r, uint64_t stream, uint64_t *search_budget,
                               uint64_t *length)
{
    const uint64_t from = stream < DICTIONARY_MAX ? 0 : stream - DICTIONARY_MAX;
    char           object[ORIGINAL_WORD_MAX];
    uint64_t       at;
    if (!original_file_find_last_bytes(r, from, stream, BYTES_LIT("/Length "), &at)) return false;
    struct bytes text = original_bytes(r, at + 8, (size_t)(stream - at - 8));
    const bool   is_elsewhere = starts_with_object_id(text, BYTES_LIT("R"));
    if (!parse_next_integer(&text, length)) return false;
    if (!is_elsewhere) return true;
    const int      n = snprintf(object, sizeof object, "\n%llu 0 obj", (unsigned long long)*length);
    const uint64_t rest = r->from.size - stream,
                   searched = rest < *search_budget ? rest : *search_budget;
    const bool     is_found =
        original_file_find_bytes(r, stream, stream + searched, bytes_str(object), &at);
    *search_budget -= is_found ? at - stream : searched;
    if (!is_found) return false;
    text = original_bytes(r, at + (uint64_t)n, NUMBER_MAX);
    return parse_next_integer(&text, length);
}

/* Returns true if a PDF stream does not end where its /Length says, which is typical of a file
 * damaged by a text-mode transfer. The search is limited, so that a crafted file cannot make it
 * slow. Such a transfer damages nearly every stream, so checking the first few is enough. */
static bool has_wrong_stream_length(struct original_reader *r, uint64_t end_offset)
{
    static const struct bytes word = BYTES_LIT("stream");
    uint64_t                  at, length, left = r->from.size + SEARCHED_MAX;
    for (uint64_t from = 0;
         left > ORIGINAL_PIECE && original_file_find_bytes(r, from, end_offset, word, &at);
         from = at + word.n) {
        /* Count one full read buffer per PDF stream against the limit on bytes read, because
         * checking the stream may reload the buffer. */
        left -= ORIGINAL_PIECE;
        const struct bytes around = original_bytes(r, at - 1, word.n + 3);
        if (around.n < word.n + 3 || around.p[0] == 'd') continue; /* Skip "endstream". */
        const size_t line = around.p[word.n + 1] == '\r' ? 2 : 1;
        if (around.p[word.n + line] != '\n' || !find_stream_length(r, at, &left, &length)) continue;
        const struct bytes behind = original_bytes(r, at + word.n + line + length, 16);
        if (!bytes_starts(skip_blanks(behind), BYTES_LIT("endstream"))) return true;
    }
    return false;
}

/* --- checking the byte range of a PDF signature ----------------------------------------------- */

/* A signature's /ByteRange. [0 1200 9400 800] means that 1200 bytes from offset 0 and 800 from
 * offset 9400 are signed. The gap between them holds the signature itself, as a hex string in angle
 * brackets. */
struct signature_byte_range {
    uint64_t first_offset, first_length, second_offset, second_length;
};

/* Reads the last signature's /ByteRange. Returns false if there is none or it does not parse. */
static bool read_signature_byte_range(struct original_reader *r, struct signature_byte_range *out)
{
    static const struct bytes word = BYTES_LIT("/ByteRange");
    const uint64_t size = r->from.size, from = size < SIGNED_WITHIN ? 0 : size - SIGNED_WITHIN;
    uint64_t       at;
    if (!original_file_find_last_bytes(r, from, size, word, &at)) return false;
    struct bytes text = skip_blanks(original_bytes(r, at + word.n, 4 * NUMBER_MAX));
    if (!bytes_starts(text, BYTES_LIT("["))) return false;
    text = bytes_slice(text, 1, text.n);
    return parse_next_integer(&text, &out->first_offset) &&
           parse_next_integer(&text, &out->first_length) &&
           parse_next_integer(&text, &out->second_offset) &&
           parse_next_integer(&text, &out->second_length) && out->second_offset > 0;
}

static bool byte_range_gap_is_hex_string(struct original_reader            *r,
                                         const struct signature_byte_range *s)
{
    return bytes_eq(original_bytes(r, s->first_length, 1), BYTES_LIT("<")) &&
           bytes_eq(original_bytes(r, s->second_offset - 1, 1), BYTES_LIT(">"));
}

static bool is_signature_outside_byte_range_gap(struct original_reader *r)
{
    struct signature_byte_range s;
    return read_signature_byte_range(r, &s) && !byte_range_gap_is_hex_string(r, &s);
}

static bool is_pdf_cut_off_inside_signed_range(struct original_reader *r)
{
    struct signature_byte_range s;
    return read_signature_byte_range(r, &s) && byte_range_gap_is_hex_string(r, &s) &&
           s.second_length > r->from.size - s.second_offset;
}

/* --- checking that the PDF is complete -------------------------------------------------------- */

/* Reads the file length that a linearised PDF states at its start. Later updates make the file
 * longer than that. */
static bool read_linearised_pdf_length(struct original_reader *r, uint64_t *length)
{
    static const struct bytes word = BYTES_LIT("/L ");
    uint64_t                  at;
    if (!original_file_find_bytes(r, 0, DICTIONARY_MAX, BYTES_LIT("/Linearized"), &at) ||
        !original_file_find_bytes(r, 0, DICTIONARY_MAX, word, &at))
        return false;
    struct bytes text = original_bytes(r, at + word.n, NUMBER_MAX);
    return parse_next_integer(&text, length);
}

/* Returns true if the startxref offset points to neither a cross-reference table nor a stream. */
static bool has_wrong_xref_offset(struct original_reader *r, uint64_t eof_marker_offset)
{
    static const struct bytes word = BYTES_LIT("startxref");
    const uint64_t from = eof_marker_offset < START_WITHIN ? 0 : eof_marker_offset - START_WITHIN;
    uint64_t       at, start;
    if (!original_file_find_last_bytes(r, from, eof_marker_offset, word, &at)) return false;
    struct bytes text = original_bytes(r, at + word.n, NUMBER_MAX + 2);
    if (!parse_next_integer(&text, &start)) return false;
    const struct bytes before = original_bytes(r, start - 1, 1);
    if (before.n > 0 && ascii_is_digit(before.p[0])) return true;
    text = original_bytes(r, start, 2 * NUMBER_MAX);
    return !bytes_starts(skip_blanks(text), BYTES_LIT("xref")) &&
           !starts_with_object_id(text, BYTES_LIT("obj"));
}

/* Returns true if the file's line ends were converted, or its bytes were decoded as UTF-8, which
 * leaves U+FFFD. Either shifts all offsets. A viewer still finds the objects, but images and
 * signatures are broken. */
static bool was_damaged_by_text_transfer(struct original_reader *r, uint64_t eof_marker_offset)
{
    uint64_t   length, at;
    const bool is_displaced = has_wrong_xref_offset(r, eof_marker_offset) ||
                              (read_linearised_pdf_length(r, &length) && length != r->from.size);
    if (!is_displaced) return false;
    const struct line_end_counts n = original_file_count_line_ends(r, 0, eof_marker_offset);
    const bool                   is_text =
        n.crlf == 0 || n.crlf == n.lf ||
        original_file_find_bytes(r, 0, eof_marker_offset, BYTES_LIT("\xef\xbf\xbd"), &at);
    return is_text && (is_signature_outside_byte_range_gap(r) ||
                       has_wrong_stream_length(r, eof_marker_offset));
}

enum cell_defect pdf_end_check(struct original_reader *r)
{
    const uint64_t size = r->from.size;
    uint64_t       end, length;
    if (!has_pdf_object_in_range(r, 0, BEGIN_SIZE))
        return original_file_has_zeros_before(r, size) ? CELL_FILE_CUT : CELL_NONE;
    /* The file is truncated if objects follow the last %%EOF. That marker then belongs to an
     * earlier revision, or to the first part of a linearised PDF. */
    if (!original_file_find_last_bytes(r, 0, size, BYTES_LIT("%%EOF"), &end) ||
        has_pdf_object_in_range(r, end, size))
        return CELL_FILE_CUT;
    if (was_damaged_by_text_transfer(r, end)) return CELL_FILE_AS_TEXT;
    const bool is_short = read_linearised_pdf_length(r, &length) && length > size;
    return is_short || is_pdf_cut_off_inside_signed_range(r) ? CELL_FILE_CUT : CELL_NONE;
}
