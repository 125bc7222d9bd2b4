/* Makes a one-page PDF whose text layer has these lines. It embeds no font. */
#pragma once
#include <string.h>

#include "base/buf.h"
#include "base/text.h"
#include "check.h"

static inline void add_pdf_content(const char *lines, struct buf *out)
{
    enum { LINE_RUNES = 40 };
    const struct bytes text = bytes_str(lines);
    int                column = 0;
    assert_ok(buf_add_str(out, "BT /F 12 Tf 20 TL 50 780 Td <"));
    for (size_t at = 0; at < text.n;) {
        const uint32_t rune = text_next_rune(text, &at);
        if (rune != '\n') assert_ok(buf_addf(out, "%04X", (unsigned)rune));
        column = rune == '\n' ? 0 : (column + 1) % LINE_RUNES;
        if (column == 0) assert_ok(buf_add_str(out, "> Tj T* <"));
    }
    assert_ok(buf_add_str(out, "> Tj ET"));
}

static inline void text_pdf_make(const char *lines, struct buf *out)
{
    static const char *const objects[] = {
        "<</Type/Catalog/Pages 2 0 R>>", "<</Type/Pages/Kids[3 0 R]/Count 1>>",
        ("<</Type/Page/Parent 2 0 R/MediaBox[0 0 595 842]/Contents 5 0 R"
         "/Resources<</Font<</F 4 0 R>>>>>>"),
        ("<</Type/Font/Subtype/Type0/BaseFont/STSong-Light/Encoding/UniGB-UCS2-H"
         "/DescendantFonts[<</Type/Font/Subtype/CIDFontType0/BaseFont/STSong-Light"
         "/CIDSystemInfo<</Registry(Adobe)/Ordering(GB1)/Supplement 4>>>>]>>")};
    DEFER(buf_fini) struct buf content = {0}, table = {0};
    add_pdf_content(lines, &content);
    assert_ok(buf_add_str(out, "%PDF-1.4\n"));
    for (size_t i = 0; i <= COUNT_OF(objects); i++) {
        assert_ok(buf_addf(&table, "%010zu 00000 n \n", out->n));
        assert_ok(buf_addf(out, "%zu 0 obj\n", i + 1));
        if (i < COUNT_OF(objects)) assert_ok(buf_add_all(out, objects[i], "\nendobj\n"));
    }
    assert_ok(buf_addf(out, "<</Length %zu>>\nstream\n", content.n));
    assert_ok(buf_add(out, buf_bytes(&content)));
    assert_ok(buf_add_str(out, "\nendstream\nendobj\n"));
    const size_t start = out->n;
    assert_ok(buf_add_str(out, "xref\n0 6\n0000000000 65535 f \n"));
    assert_ok(buf_add(out, buf_bytes(&table)));
    assert_ok(buf_addf(out, "trailer\n<</Size 6/Root 1 0 R>>\nstartxref\n%zu\n%%%%EOF\n", start));
}

/* Returns a PDF that opens, and is no decision. */
static inline struct bytes text_pdf_receipt(void)
{
    static uint8_t             file[1024];
    DEFER(buf_fini) struct buf pdf = {0};
    text_pdf_make("送达回证", &pdf);
    assert_true(pdf.n <= sizeof file);
    return (struct bytes){memcpy(file, pdf.p, pdf.n), pdf.n};
}
