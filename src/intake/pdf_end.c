#include "intake/pdf_end.h"

#include <stdio.h>
#include <string.h>

#include "base/ascii.h"

enum {
    BEGIN_SIZE = 4096,                /* in which a PDF has its first object */
    SIGNED_WITHIN = 1024 * 1024,      /* of the end: what the last signature says that it covers */
    DICTIONARY_MAX = 1024,            /* before the word stream: what says how long it is */
    START_WITHIN = 256,               /* of %%EOF: startxref and its number */
    NUMBER_MAX = 18,                  /* digits */
    SEARCHED_MAX = 256 * 1024 * 1024, /* bytes, besides those of the file */
};

/* --- tokens ----------------------------------------------------------------------------------- */

static struct bytes skip_blanks(struct bytes text)
{
    size_t n = 0;
    while (n < text.n && (text.p[n] == 0 || strchr(" \r\n\t\f", text.p[n]) != NULL)) n++;
    return bytes_slice(text, n, text.n);
}

/* Takes blanks and a number off the front. False: none stands there. */
static bool take_number(struct bytes *text, uint64_t *out)
{
    const struct bytes from = skip_blanks(*text);
    size_t             n = 0;
    for (*out = 0; n < from.n && n < NUMBER_MAX && ascii_is_digit(from.p[n]); n++)
        *out = *out * 10 + from.p[n] - '0';
    *text = bytes_slice(from, n, from.n);
    return n > 0;
}

/* "12 0 obj", "12 0 R" */
static bool is_reference(struct bytes text, struct bytes word)
{
    uint64_t number, generation;
    return take_number(&text, &number) && take_number(&text, &generation) &&
           bytes_starts(skip_blanks(text), word);
}

static bool has_object(struct original_reader *r, uint64_t from, uint64_t to)
{
    for (uint64_t at; original_find(r, from, to, BYTES_LIT(" obj"), &at); from = at + 1) {
        const struct bytes before = original_bytes(r, at - 1, 1);
        if (before.n > 0 && ascii_is_digit(before.p[0])) return true;
    }
    return false;
}

/* --- streams ---------------------------------------------------------------------------------- */

/* "/Length 120", or "/Length 8 0 R": then object 8 is the number. It is looked for in the next
 * *left bytes, of which those that were searched are taken off. */
static bool find_length(struct original_reader *r, uint64_t stream, uint64_t *left,
                        uint64_t *length)
{
    const uint64_t from = stream < DICTIONARY_MAX ? 0 : stream - DICTIONARY_MAX;
    char           object[ORIGINAL_WORD_MAX];
    uint64_t       at;
    if (!original_find_last(r, from, stream, BYTES_LIT("/Length "), &at)) return false;
    struct bytes text = original_bytes(r, at + 8, (size_t)(stream - at - 8));
    const bool   is_elsewhere = is_reference(text, BYTES_LIT("R"));
    if (!take_number(&text, length)) return false;
    if (!is_elsewhere) return true;
    const int      n = snprintf(object, sizeof object, "\n%llu 0 obj", (unsigned long long)*length);
    const uint64_t rest = r->from.size - stream, searched = rest < *left ? rest : *left;
    const bool     has = original_find(r, stream, stream + searched, bytes_str(object), &at);
    *left -= has ? at - stream : searched;
    if (!has) return false;
    text = original_bytes(r, at + (uint64_t)n, NUMBER_MAX);
    return take_number(&text, length);
}

/* Does any stream end elsewhere than where its dictionary says? Of a file sent as text nearly each
 * does, so that the first ones tell; one made to be searched for ever is left at some point. */
static bool has_spoilt_stream(struct original_reader *r, uint64_t to)
{
    static const struct bytes word = BYTES_LIT("stream");
    uint64_t                  at, length, left = r->from.size + SEARCHED_MAX;
    for (uint64_t from = 0; left > ORIGINAL_PIECE && original_find(r, from, to, word, &at);
         from = at + word.n) {
        left -= ORIGINAL_PIECE; /* what looking around it may read */
        const struct bytes around = original_bytes(r, at - 1, word.n + 3);
        if (around.n < word.n + 3 || around.p[0] == 'd') continue; /* endstream */
        const size_t line = around.p[word.n + 1] == '\r' ? 2 : 1;
        if (around.p[word.n + line] != '\n' || !find_length(r, at, &left, &length)) continue;
        const struct bytes behind = original_bytes(r, at + word.n + line + length, 16);
        if (!bytes_starts(skip_blanks(behind), BYTES_LIT("endstream"))) return true;
    }
    return false;
}

/* --- signatures ------------------------------------------------------------------------------- */

/* "/ByteRange [0 1200 9400 800]": signed are 1200 bytes from 0 and 800 from 9400. Between them lies
 * the signature itself, from < to >. */
struct signed_range {
    uint64_t from, n, behind, behind_n;
};

/* Of the last signature. False: there is none, or it is of another form. */
static bool find_signed_range(struct original_reader *r, struct signed_range *out)
{
    static const struct bytes word = BYTES_LIT("/ByteRange");
    const uint64_t size = r->from.size, from = size < SIGNED_WITHIN ? 0 : size - SIGNED_WITHIN;
    uint64_t       at;
    if (!original_find_last(r, from, size, word, &at)) return false;
    struct bytes text = skip_blanks(original_bytes(r, at + word.n, 4 * NUMBER_MAX));
    if (!bytes_starts(text, BYTES_LIT("["))) return false;
    text = bytes_slice(text, 1, text.n);
    return take_number(&text, &out->from) && take_number(&text, &out->n) &&
           take_number(&text, &out->behind) && take_number(&text, &out->behind_n) &&
           out->behind > 0;
}

static bool lies_around_signature(struct original_reader *r, const struct signed_range *s)
{
    return bytes_eq(original_bytes(r, s->n, 1), BYTES_LIT("<")) &&
           bytes_eq(original_bytes(r, s->behind - 1, 1), BYTES_LIT(">"));
}

static bool has_displaced_signature(struct original_reader *r)
{
    struct signed_range s;
    return find_signed_range(r, &s) && !lies_around_signature(r, &s);
}

static bool is_shorter_than_signed(struct original_reader *r)
{
    struct signed_range s;
    return find_signed_range(r, &s) && lies_around_signature(r, &s) &&
           s.behind_n > r->from.size - s.behind;
}

/* --- the end ---------------------------------------------------------------------------------- */

/* A linearised PDF begins with its own length. What was added later made it longer. */
static bool find_stated_length(struct original_reader *r, uint64_t *length)
{
    static const struct bytes word = BYTES_LIT("/L ");
    uint64_t                  at;
    if (!original_find(r, 0, DICTIONARY_MAX, BYTES_LIT("/Linearized"), &at) ||
        !original_find(r, 0, DICTIONARY_MAX, word, &at))
        return false;
    struct bytes text = original_bytes(r, at + word.n, NUMBER_MAX);
    return take_number(&text, length);
}

/* Does the number before %%EOF lead past the cross-references, a table or a stream of them? */
static bool misses_references(struct original_reader *r, uint64_t end)
{
    static const struct bytes word = BYTES_LIT("startxref");
    const uint64_t            from = end < START_WITHIN ? 0 : end - START_WITHIN;
    uint64_t                  at, start;
    if (!original_find_last(r, from, end, word, &at)) return false;
    struct bytes text = original_bytes(r, at + word.n, NUMBER_MAX + 2);
    if (!take_number(&text, &start)) return false;
    const struct bytes before = original_bytes(r, start - 1, 1);
    if (before.n > 0 && ascii_is_digit(before.p[0])) return true;
    text = original_bytes(r, start, 2 * NUMBER_MAX);
    return !bytes_starts(skip_blanks(text), BYTES_LIT("xref")) &&
           !is_reference(text, BYTES_LIT("obj"));
}

/* Were its line ends changed, or its bytes read as characters (those that are none in UTF-8 became
 * U+FFFD)? Then nothing lies where the file itself says. A viewer finds the objects all the same,
 * but no pictures and no signature. */
static bool was_sent_as_text(struct original_reader *r, uint64_t end)
{
    uint64_t   length, at;
    const bool is_displaced =
        misses_references(r, end) || (find_stated_length(r, &length) && length != r->from.size);
    if (!is_displaced) return false;
    const struct line_ends n = original_line_ends(r, 0, end);
    const bool             is_text =
        n.crlf == 0 || n.crlf == n.lf || original_find(r, 0, end, BYTES_LIT("\xef\xbf\xbd"), &at);
    return is_text && (has_displaced_signature(r) || has_spoilt_stream(r, end));
}

enum cell_defect pdf_end_check(struct original_reader *r)
{
    const uint64_t size = r->from.size;
    uint64_t       end, length;
    if (!has_object(r, 0, BEGIN_SIZE)) return original_is_void(r, size) ? CELL_FILE_CUT : CELL_NONE;
    /* An earlier end is that of the first part of a linearised PDF, or of what was added to. */
    if (!original_find_last(r, 0, size, BYTES_LIT("%%EOF"), &end) || has_object(r, end, size))
        return CELL_FILE_CUT;
    if (was_sent_as_text(r, end)) return CELL_FILE_AS_TEXT;
    const bool is_short = find_stated_length(r, &length) && length > size;
    return is_short || is_shorter_than_signed(r) ? CELL_FILE_CUT : CELL_NONE;
}
