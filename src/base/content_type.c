#include "base/content_type.h"

#include "base/err.h"

static const char pdf_type[] = "application/pdf";

struct bytes content_skip_to_pdf_header(struct bytes file)
{
    const size_t n = file.n < CONTENT_SNIFF_SIZE ? file.n : CONTENT_SNIFF_SIZE;
    for (size_t at = 0; at < n; at++)
        if (bytes_starts(bytes_slice(file, at, n), BYTES_LIT("%PDF-")))
            return bytes_slice(file, at, file.n);
    return file;
}

const char *content_type_of(struct bytes first_bytes)
{
    /* The table includes archive formats, so that an archive that contains an uncompressed PDF is
     * not mistaken for a PDF. */
    static const struct {
        struct bytes first_bytes;
        const char  *type;
    } rows[] = {{BYTES_LIT("\xff\xd8\xff"), "image/jpeg"},
                {BYTES_LIT("\x89PNG\r\n\x1a\n"), "image/png"},
                {BYTES_LIT("PK\3\4"), ""},
                {BYTES_LIT("Rar!"), ""},
                {BYTES_LIT("7z\xbc\xaf"), ""}};
    for (size_t i = 0; i < COUNT_OF(rows); i++)
        if (bytes_starts(first_bytes, rows[i].first_bytes)) return rows[i].type;
    return bytes_starts(content_skip_to_pdf_header(first_bytes), BYTES_LIT("%PDF-")) ? pdf_type
                                                                                     : "";
}

bool content_is_pdf(struct bytes first_bytes)
{
    return content_type_of(first_bytes) == pdf_type;
}
