/* PDFs that broke off, and PDFs that viewers open although something is odd. */
#include "intake/pdf_end.h"

#include "original_fixture.h"

enum { STREAM_SIZE = 200000 };

/* A PDF of one stream, which has nearly every pair of bytes, and its cross-references. gap: bytes
 * by which these miss the objects. */
static void make_pdf(struct buf *out, size_t gap)
{
    assert_ok(buf_addf(out, "%%PDF-1.7\n%%\xe2\xe3\xcf\xd3\n1 0 obj\n<< /Type /Catalog >>\nendobj\n"
                            "2 0 obj\n<< /Length 3 0 R >>\nstream\n"));
    for (size_t i = 0; i < STREAM_SIZE; i++)
        assert_ok(buf_add_byte(out, (uint8_t)(i * (i >> 8 | 1))));
    assert_ok(buf_addf(out, "\nendstream\nendobj\n3 0 obj\n%d\nendobj\n", STREAM_SIZE));
    const size_t at = out->n;
    assert_ok(buf_addf(out,
                       "xref\n0 1\n0000000000 65535 f \ntrailer\n<< /Size 4 /Root 1 0 R >>\n"
                       "startxref\n%zu\n%%%%EOF\n",
                       at + gap));
}

static void expect_part(const struct buf *pdf, size_t n, enum cell_defect want)
{
    expect_end(pdf_end_check, (struct bytes){pdf->p, n}, want);
}

static void a_pdf_is_whole_or_broke_off(void **)
{
    DEFER(buf_fini) struct buf pdf = {0};
    make_pdf(&pdf, 0);
    expect_part(&pdf, pdf.n, CELL_NONE);
    expect_part(&pdf, pdf.n - 1, CELL_NONE); /* the line's end */
    expect_part(&pdf, pdf.n - 3, CELL_FILE_CUT);
    expect_part(&pdf, pdf.n - 100, CELL_FILE_CUT);
    expect_part(&pdf, pdf.n / 2, CELL_FILE_CUT);
    expect_part(&pdf, 100, CELL_FILE_CUT);
    memset(pdf.p + pdf.n / 2, 0, pdf.n - pdf.n / 2);
    expect_part(&pdf, pdf.n, CELL_FILE_CUT);
}

static void what_stands_behind_the_end(void **)
{
    DEFER(buf_fini) struct buf pdf = {0};
    make_pdf(&pdf, 0);
    for (size_t i = 0; i < 70000; i++) assert_ok(buf_add_byte(&pdf, i % 3 == 0 ? '\n' : 0));
    expect_part(&pdf, pdf.n, CELL_NONE);
    /* The beginning of what was added, such as a second signature. */
    assert_ok(buf_add_str(&pdf, "\n4 0 obj\n<< /Type /Sig"));
    expect_part(&pdf, pdf.n, CELL_FILE_CUT);
    assert_ok(buf_add_str(&pdf, " >>\nendobj\nstartxref\n0\n%%EOF"));
    expect_part(&pdf, pdf.n, CELL_NONE);
}

static void references_that_fit_nowhere_are_repaired(void **)
{
    DEFER(buf_fini) struct buf pdf = {0};
    make_pdf(&pdf, 31);
    expect_part(&pdf, pdf.n, CELL_NONE);
}

/* As FTP's text mode on the way to Windows: a CR before each LF. */
static void add_carriage_returns(struct bytes from, struct buf *out)
{
    for (size_t i = 0; i < from.n; i++) {
        if (from.p[i] == '\n' && (i == 0 || from.p[i - 1] != '\r'))
            assert_ok(buf_add_byte(out, '\r'));
        assert_ok(buf_add_byte(out, from.p[i]));
    }
}

/* As on the way back. */
static void drop_carriage_returns(struct bytes from, struct buf *out)
{
    for (size_t i = 0; i < from.n; i++)
        if (from.p[i] != '\r' || i + 1 == from.n || from.p[i + 1] != '\n')
            assert_ok(buf_add_byte(out, from.p[i]));
}

/* As a program that reads bytes as characters and writes them again. */
static void read_as_utf8(struct bytes from, struct buf *out)
{
    for (size_t i = 0; i < from.n; i++)
        if (from.p[i] < 0x80) assert_ok(buf_add_byte(out, from.p[i]));
        else assert_ok(buf_add_str(out, "\xef\xbf\xbd"));
}

static void sent_as_text(void **)
{
    static void (*const ways[])(struct bytes, struct buf *) = {add_carriage_returns,
                                                               drop_carriage_returns, read_as_utf8};
    DEFER(buf_fini) struct buf pdf = {0};
    make_pdf(&pdf, 0);
    for (size_t i = 0; i < COUNT_OF(ways); i++) {
        DEFER(buf_fini) struct buf sent = {0};
        ways[i](buf_bytes(&pdf), &sent);
        assert_int_not_equal(sent.n, pdf.n);
        expect_part(&sent, sent.n, CELL_FILE_AS_TEXT);
    }
}

/* No cross-references, and streams whose length is an object that is missing, or the last one. */
static void streams_of_unknown_length(void **)
{
    for (int last = 0; last < 2; last++) {
        DEFER(buf_fini) struct buf pdf = {0};
        assert_ok(buf_add_str(&pdf, "%PDF-1.7\n1 0 obj\n"));
        for (size_t i = 0; i < 300000; i++)
            assert_ok(buf_add_str(&pdf, "<</Length 9 0 R>>stream\n\nendstream\n"));
        if (last == 1) assert_ok(buf_add_str(&pdf, "\n9 0 obj 0 endobj\n"));
        assert_ok(buf_add_str(&pdf, "startxref\n7\n%%EOF\n"));
        expect_part(&pdf, pdf.n, CELL_NONE);
    }
}

/* A signature of the bytes before and behind its value, to the end. behind: where these begin. */
static void make_signed(struct buf *out, size_t behind, size_t size)
{
    out->n = 0;
    assert_ok(buf_addf(out,
                       "%%PDF-1.7\n1 0 obj\n<< /Type /Sig /Contents <00> /ByteRange [0 %03zu %03zu "
                       "%03zu] >>\nendobj\n",
                       behind - 4, behind, size - behind));
    const size_t at = out->n;
    assert_ok(buf_addf(out, "xref\ntrailer\nstartxref\n%zu\n%%%%EOF\n\n", at));
}

/* All of it is text, so a viewer opens it; but what was signed lies elsewhere, or is not all there.
 */
static void a_signed_pdf_of_text(void **)
{
    DEFER(buf_fini) struct buf pdf = {0}, sent = {0};
    make_signed(&pdf, 100, 200);
    const uint8_t *value = memmem(pdf.p, pdf.n, "<00>", 4);
    make_signed(&pdf, (size_t)(value - pdf.p) + 4, pdf.n);
    expect_part(&pdf, pdf.n, CELL_NONE);
    expect_part(&pdf, pdf.n - 1, CELL_FILE_CUT);
    add_carriage_returns(buf_bytes(&pdf), &sent);
    expect_part(&sent, sent.n, CELL_FILE_AS_TEXT);
}

static void no_pdf_at_all_is_not_judged(void **)
{
    static const uint8_t zeros[5000] = "%PDF-1.7";
    expect_end(pdf_end_check, BYTES_LIT("%PDF-1.7 and no object"), CELL_NONE);
    expect_end(pdf_end_check, BYTES_OF(zeros), CELL_FILE_CUT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_pdf_is_whole_or_broke_off),
        cmocka_unit_test(what_stands_behind_the_end),
        cmocka_unit_test(references_that_fit_nowhere_are_repaired),
        cmocka_unit_test(sent_as_text),
        cmocka_unit_test(streams_of_unknown_length),
        cmocka_unit_test(a_signed_pdf_of_text),
        cmocka_unit_test(no_pdf_at_all_is_not_judged),
    };
    RUN_TESTS(tests);
}
