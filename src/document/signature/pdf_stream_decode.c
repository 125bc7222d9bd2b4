#include "document/signature/pdf_stream_decode.h"

#include <stdlib.h>
#include <zlib.h>

#include "document/signature/pdf_value_parser.h"

enum { STEP = 64 * 1024, PNG_FIRST = 10, ROW_MAX = 1024 };

static enum gz_err decompress_zlib_stream(z_stream *z, size_t max, struct buf *out)
{
    int          status = Z_OK;
    const size_t before = out->n;
    while (status == Z_OK) {
        if (out->n - before > max) return GZ_LIMIT;
        TRY(buf_reserve(out, STEP));
        z->next_out = out->p + out->n;
        z->avail_out = STEP;
        status = inflate(z, Z_NO_FLUSH);
        out->n += STEP - z->avail_out;
    }
    /* Z_BUF_ERROR is accepted too: some PDF writers omit zlib's final checksum, and viewers allow
     * that. */
    return status == Z_STREAM_END || status == Z_BUF_ERROR ? GZ_OK : GZ_MALFORMED;
}

static uint8_t paeth_predictor(int left, int up, int corner)
{
    const int p = left + up - corner, a = abs(p - left), b = abs(p - up), c = abs(p - corner);
    return (uint8_t)(a <= b && a <= c ? left : b <= c ? up : corner);
}

/* Reverses PNG row filters (PNG specification, section 9) in place. Each row starts with a byte
 * that names its filter. */
static enum gz_err undo_png_predictor(struct buf *b, size_t from, size_t columns)
{
    const uint8_t *up = NULL;
    uint8_t       *to = b->p + from;
    for (size_t at = from; b->n - at > columns; at += columns + 1) {
        const uint8_t filter = b->p[at], *row = b->p + at + 1;
        if (filter > 4) return GZ_MALFORMED;
        for (size_t i = 0; i < columns; i++) {
            const uint8_t left = i == 0 ? 0 : to[i - 1], above = up == NULL ? 0 : up[i];
            const uint8_t corner = i == 0 || up == NULL ? 0 : up[i - 1];
            const uint8_t guesses[] = {0, left, above, (uint8_t)((left + above) / 2),
                                       paeth_predictor(left, above, corner)};
            to[i] = (uint8_t)(row[i] + guesses[filter]);
        }
        up = to;
        to += columns;
    }
    b->n = (size_t)(to - b->p);
    return GZ_OK;
}

/* Looks up `key` and unwraps a one-element array, which many writers put around a single value. */
static enum gz_err get_entry_unwrapping_array(struct bytes dictionary, const char *key,
                                              struct pdf_value *out)
{
    size_t           at = 0;
    struct pdf_value more;
    TRY(pdf_dict_get(dictionary, key, out));
    if (out->type != PDF_ARRAY) return GZ_OK;
    const struct bytes list = out->text;
    const enum gz_err  e = pdf_parse_next_value(list, &at, out);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    return pdf_parse_next_value(list, &at, &more) == GZ_MISSING ? GZ_OK : GZ_MALFORMED;
}

/* Reads the row width of the PNG predictor, or 0 if there is no predictor. */
static enum gz_err read_png_predictor_row_width(struct bytes dictionary, uint32_t *out)
{
    struct pdf_value parameters, predictor, columns;
    uint32_t         kind = 0;
    *out = 0;
    TRY(get_entry_unwrapping_array(dictionary, "DecodeParms", &parameters));
    if (parameters.type != PDF_DICTIONARY)
        return parameters.type == PDF_NOTHING ? GZ_OK : GZ_MALFORMED;
    TRY(pdf_dict_get(parameters.text, "Predictor", &predictor));
    TRY(pdf_dict_get(parameters.text, "Columns", &columns));
    if (!pdf_value_to_u32(&predictor, &kind) || kind < 2) return GZ_OK;
    *out = 1;
    if (columns.type != PDF_NOTHING && !pdf_value_to_u32(&columns, out)) return GZ_MALFORMED;
    return kind >= PNG_FIRST && *out > 0 && *out <= ROW_MAX ? GZ_OK : GZ_MALFORMED;
}

enum gz_err pdf_stream_decode(struct bytes dictionary, struct bytes packed, size_t max,
                              struct buf *out)
{
    struct pdf_value filter;
    uint32_t         columns;
    const size_t     from = out->n;
    z_stream         z = {.next_in = (Bytef *)(uintptr_t)packed.p, .avail_in = (uInt)packed.n};
    TRY(get_entry_unwrapping_array(dictionary, "Filter", &filter));
    if (filter.type == PDF_NOTHING) return packed.n > max ? GZ_LIMIT : buf_add(out, packed);
    if (!pdf_name_is(&filter, "FlateDecode")) return GZ_MALFORMED;
    TRY(read_png_predictor_row_width(dictionary, &columns));
    if (inflateInit(&z) != Z_OK) return GZ_MEMORY;
    const enum gz_err e = decompress_zlib_stream(&z, max, out);
    inflateEnd(&z);
    return e == GZ_OK && columns > 0 ? undo_png_predictor(out, from, columns) : e;
}
