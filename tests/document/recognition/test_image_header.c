/* Pictures that would not fit into memory are known by their first bytes. */
#include "check.h"

#include "document/recognition/image_header.h"

static const uint8_t png[] = {0x89, 'P', 'N', 'G', '\r', '\n', 0x1a, '\n', 0, 0,
                              0,    13,  'I', 'H', 'D',  'R',  0,    0,    4, 0,
                              0,    0,   3,   0,   8,    2,    0,    0,    0};
/* Two pages: 1000 × 1400, then what page 2 says. */
static const uint8_t tiff[] = {'I',        'I', 42, 0, 8, 0, 0, 0,
                               /* 8 */ 2,  0,   0,  1, 3, 0, 1, 0,    0, 0, 0xe8, 3,  0, 0, 1,
                               1,          3,   0,  1, 0, 0, 0, 0x78, 5, 0, 0,    38, 0, 0, 0,
                               /* 38 */ 2, 0,   0,  1, 4, 0, 1, 0,    0, 0, 100,  0,  0, 0, 1,
                               1,          4,   0,  1, 0, 0, 0, 200,  0, 0, 0,    0,  0, 0, 0};
/* Start, frame of 40 × 30, one scan with an escaped ff and a restart, end. */
static const uint8_t jpeg[] = {0xff, 0xd8, 0xff, 0xc0, 0,    11,   8,    0,    30,   0,   40, 1,
                               1,    0x11, 0,    0xff, 0xda, 0,    8,    1,    1,    0,   0,  0x3f,
                               0,    0x55, 0xff, 0,    0x12, 0xff, 0xd0, 0x34, 0xff, 0xd9};

static void sizes_are_read(void **)
{
    struct image_header h;
    assert_ok(image_header_read(BYTES_OF(png), &h));
    assert_int_equal(h.format, IMAGE_PNG);
    assert_int_equal(h.width, 1024);
    assert_int_equal(h.height, 768);
    assert_int_equal(h.pages, 1);
    assert_ok(image_header_read(BYTES_OF(tiff), &h));
    assert_int_equal(h.format, IMAGE_TIFF);
    assert_int_equal(h.width, 1000);
    assert_int_equal(h.height, 1400);
    assert_int_equal(h.pages, 2);
    assert_ok(image_header_read(BYTES_OF(jpeg), &h));
    assert_int_equal(h.width, 40);
    assert_int_equal(h.height, 30);
    assert_ok(image_header_read(BYTES_LIT("\n%PDF-1.7\n"), &h));
    assert_int_equal(h.format, IMAGE_PDF);
}

static void bombs_are_refused(void **)
{
    struct image_header h = {.pages = 7};
    uint8_t             bomb[sizeof tiff];
    memcpy(bomb, png, sizeof png);
    write_be32(bomb + 16, 12000); /* a telephone's 108 million pixels */
    write_be32(bomb + 20, 9000);
    assert_ok(image_header_read((struct bytes){bomb, sizeof png}, &h));
    h.pages = 7;
    write_be32(bomb + 20, 12000); /* 144 million, each side allowed */
    assert_err(image_header_read((struct bytes){bomb, sizeof png}, &h), GZ_LIMIT);
    write_be32(bomb + 16, 0xffffffff);
    write_be32(bomb + 20, 1);
    assert_err(image_header_read((struct bytes){bomb, sizeof png}, &h), GZ_LIMIT);
    memcpy(bomb, tiff, sizeof tiff);
    bomb[38 + 2 + 8 + 2] = 1; /* the second page is 100 + 65536 wide */
    assert_err(image_header_read(BYTES_OF(bomb), &h), GZ_LIMIT);
    assert_int_equal(h.pages, 7);
}

/* The library that decodes takes the first of two widths. */
static void a_size_that_is_said_twice_is_refused(void **)
{
    static const uint16_t tags[] = {256, 257, 322, 323};
    struct image_header   h;
    for (size_t i = 0; i < COUNT_OF(tags); i++) {
        uint8_t twice[8 + 2 + 4 * 12 + 4] = {'I', 'I', 42, 0, 8, 0, 0, 0, 4, 0};
        for (size_t k = 0; k < 4; k++) {
            const uint16_t tag = k < 2 ? tags[k] : tags[i];
            const uint8_t  entry[] = {(uint8_t)tag, (uint8_t)(tag >> 8), 3, 0, 1, 0, 0, 0, 100};
            memcpy(twice + 10 + 12 * k, entry, sizeof entry);
        }
        assert_err(image_header_read(BYTES_OF(twice), &h), GZ_MALFORMED);
        twice[10 + 12 * 3 + 1] = 2; /* another tag */
        if (i >= 2) assert_ok(image_header_read(BYTES_OF(twice), &h));
    }
}

/* A picture of many scans is small, and takes as many times as long. */
static void scans_are_counted(void **)
{
    struct image_header h;
    uint8_t             many[15 + 10 * (IMAGE_SCANS_MAX + 1)];
    memcpy(many, jpeg, 15);
    for (size_t i = 0; i <= IMAGE_SCANS_MAX; i++) memcpy(many + 15 + 10 * i, jpeg + 15, 10);
    assert_err(image_header_read(BYTES_OF(many), &h), GZ_LIMIT);
    assert_ok(image_header_read((struct bytes){many, sizeof many - 10}, &h));
}

static void what_is_cut_off_is_no_picture(void **)
{
    struct image_header h;
    for (size_t n = 0; n < 26; n++)
        assert_err(image_header_read((struct bytes){png, n}, &h), GZ_MALFORMED);
    for (size_t n = 0; n < 21; n++)
        assert_err(image_header_read((struct bytes){jpeg, n}, &h), GZ_MALFORMED);
    for (size_t n = 0; n < 60; n++)
        assert_err(image_header_read((struct bytes){tiff, n}, &h), GZ_MALFORMED);
    assert_err(image_header_read(BYTES_LIT("PK\3\4 a ZIP file"), &h), GZ_MALFORMED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(sizes_are_read),
        cmocka_unit_test(bombs_are_refused),
        cmocka_unit_test(a_size_that_is_said_twice_is_refused),
        cmocka_unit_test(scans_are_counted),
        cmocka_unit_test(what_is_cut_off_is_no_picture),
    };
    RUN_TESTS(tests);
}
