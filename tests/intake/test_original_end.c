/* Pictures and OFD that broke off, and what phones and scanners write. */
#include "intake/original_end.h"

#include "original_fixture.h"

#define EXPECT(check, text, want) expect_end(check, BYTES_LIT(text), want)

static void a_jpeg(void **state)
{
    (void)state;
    /* A small picture within its segment, a scan with a byte 0xff and a restart, its end. */
#define JPEG "\xff\xd8\xff\xe1\0\6\xff\xd8\xff\xd9\xff\xda\0\2scan\xff\0\xff\xd0scan"
    EXPECT(jpeg_end_check, JPEG "\xff\xd9", CELL_NONE);
    EXPECT(jpeg_end_check, JPEG "\xff\xff\xd9 and a film of two seconds", CELL_NONE);
    EXPECT(jpeg_end_check, JPEG, CELL_FILE_CUT);
    EXPECT(jpeg_end_check, JPEG "\xff", CELL_FILE_CUT);
    EXPECT(jpeg_end_check, JPEG "\0\0\0\0\0\0\0\0\0", CELL_FILE_CUT);
    EXPECT(jpeg_end_check, "\xff\xd8\xff\xe1\0\6\xff\xd8\xff\xd9\xff\xda\0", CELL_FILE_CUT);
}

static void a_jpeg_sent_as_text(void **)
{
    DEFER(buf_fini) struct buf jpeg = {0};
    assert_ok(buf_add_str(&jpeg, "\xff\xd8\xff\xda"));
    for (int i = 0; i < 100; i++) assert_ok(buf_add_str(&jpeg, "\r\n........"));
    assert_ok(buf_add_str(&jpeg, "\xff\xd9"));
    expect_end(jpeg_end_check, buf_bytes(&jpeg), CELL_FILE_AS_TEXT);
    jpeg.p[jpeg.n / 2 + 20 - jpeg.n / 2 % 10 + 4] = 'x'; /* the CR of one */
    expect_end(jpeg_end_check, buf_bytes(&jpeg), CELL_NONE);
}

/* A scan of nothing but such bytes, without its end, is read once. */
static void a_jpeg_full_of_markers(void **)
{
    static uint8_t jpeg[8 * 1024 * 1024];
    for (size_t i = 0; i < sizeof jpeg; i++) jpeg[i] = i % 2 == 0 ? 0xff : i == 1 ? 0xd8 : 0;
    expect_end(jpeg_end_check, BYTES_OF(jpeg), CELL_FILE_CUT);
}

static void a_png(void **state)
{
    (void)state;
#define PNG "\x89PNG\r\n\x1a\n\0\0\0\4IDAT1234.sum"
    EXPECT(png_end_check, PNG "\0\0\0\0IEND.sum", CELL_NONE);
    EXPECT(png_end_check, PNG "\0\0\0\0IEND.sum and more", CELL_NONE);
    EXPECT(png_end_check, PNG "\0\0\0\0IEND.su", CELL_FILE_CUT);
    EXPECT(png_end_check, PNG, CELL_FILE_CUT);
    EXPECT(png_end_check, PNG "\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0\0", CELL_FILE_CUT);
    EXPECT(png_end_check, "\x89PNG\r\n\x1a\n\0\0\1\0IDAT1234.sum", CELL_FILE_CUT);
}

/* Pages whose pixels lie before their directory, and behind it; both of five bytes in one strip. */
static void a_tiff(void **state)
{
    (void)state;
#define STRIP(at) "\2\0\x11\1\4\0\1\0\0\0" at "\0\0\0\x17\1\3\0\1\0\0\0\5\0\0\0"
#define TIFF      "II*\0\15\0\0\0pixel" STRIP("\10") "\53\0\0\0" STRIP("\111")
    EXPECT(tiff_end_check, TIFF "\0\0\0\0pixel", CELL_NONE);
    EXPECT(tiff_end_check, TIFF "\0\0\0\0pixel and more", CELL_NONE);
    EXPECT(tiff_end_check, TIFF "\0\0\0\0pixe", CELL_FILE_CUT);
    EXPECT(tiff_end_check, TIFF, CELL_FILE_CUT);
    EXPECT(tiff_end_check, "II*\0\15\0\0\0pixel", CELL_FILE_CUT); /* its directory is missing */
    EXPECT(tiff_end_check, "MM\0*\0\0\0\15pixel\0\0\0\0\0\0\0\0\0", CELL_FILE_CUT);
}

/* 2 by 2 pixels of 8 bits, of which a program says that they take 65535 bytes. */
static void a_tiff_with_a_nonsensical_size(void **state)
{
    (void)state;
#define WORD(tag, value) tag "\3\0\1\0\0\0" value "\0\0"
    EXPECT(tiff_end_check,
           "II*\0\14\0\0\0data\6\0" WORD("\0\1", "\2\0") WORD("\1\1", "\2\0") WORD("\2\1", "\10\0")
               WORD("\3\1", "\1\0") WORD("\x11\1", "\10\0") WORD("\x17\1", "\xff\xff") "\0\0\0\0",
           CELL_NONE);
}

/* Its one directory lists a million strips, and is its own next one. */
static void a_tiff_in_a_circle(void **)
{
    enum { STRIPS = 1000000 };
    static uint8_t tiff[13 + 18 + 4 * STRIPS] =
        "II*\0\10\0\0\0\1\0\x11\1\4\0\x40\x42\x0f\0\x1a\0\0\0\10\0\0";
    expect_end(tiff_end_check, BYTES_OF(tiff), CELL_NONE);
}

static void an_ofd(void **state)
{
    (void)state;
#define ZIP_END "PK\5\6\0\0\0\0\1\0\1\0\4\0\0\0"
    EXPECT(ofd_end_check, "PK\3\4filePK\1\2" ZIP_END "\10\0\0\0\0\0", CELL_NONE);
    EXPECT(ofd_end_check, "PK\3\4fileand morePK\1\2" ZIP_END "\10\0\0\0\0\0", CELL_FILE_CUT);
    EXPECT(ofd_end_check, "PK\3\4filePK\1\2" ZIP_END "\10\0\0\0", CELL_FILE_CUT);
    EXPECT(ofd_end_check, "PK\3\4filePK\1\2", CELL_FILE_CUT);
    EXPECT(ofd_end_check, "PK\3\4file", CELL_FILE_CUT);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_jpeg),
        cmocka_unit_test(a_jpeg_sent_as_text),
        cmocka_unit_test(a_jpeg_full_of_markers),
        cmocka_unit_test(a_png),
        cmocka_unit_test(a_tiff),
        cmocka_unit_test(a_tiff_with_a_nonsensical_size),
        cmocka_unit_test(a_tiff_in_a_circle),
        cmocka_unit_test(an_ofd),
    };
    RUN_TESTS(tests);
}
