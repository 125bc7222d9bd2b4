/* Characters that stood in the private use area: what the C library's table of GB 18030 makes of
 * the bytes that older systems have for them. */
#include "base/old_character.h"

#include <iconv.h>
#include <string.h>

#include "base/text.h"
#include "check.h"

static uint32_t decode(iconv_t cd, const uint8_t *two)
{
    char   pair[] = {(char)two[0], (char)two[1]}, made[8];
    char  *from = pair, *to = made;
    size_t left = sizeof pair, room = sizeof made, at = 0;
    assert_int_equal(iconv(cd, &from, &left, &to, &room), 0);
    return text_next_rune((struct bytes){(const uint8_t *)made, sizeof made - room}, &at);
}

/* Rows A6, A8, A9 and FE are where GBK had no code points of Unicode for its characters; Microsoft
 * gave them numbers in the order of their bytes. */
static void successors_are_those_of_the_standard(void **)
{
    static const struct {
        uint8_t  row, first, last;
        uint32_t old;
    } runs[] = {
        {0xa2, 0xe3, 0xe3, 0xe76c}, {0xa6, 0xd9, 0xdf, 0xe78d}, {0xa6, 0xec, 0xed, 0xe794},
        {0xa6, 0xf3, 0xf3, 0xe796}, {0xa8, 0xbc, 0xbc, 0xe7c7}, {0xa8, 0xbf, 0xbf, 0xe7c8},
        {0xa9, 0x89, 0x95, 0xe7e7}, {0xfe, 0x50, 0x7e, 0xe815}, {0xfe, 0x80, 0xa0, 0xe844},
    };
    size_t  n = 0;
    iconv_t cd = iconv_open("UTF-8", "GB18030");
    for (size_t i = 0; i < COUNT_OF(runs); i++)
        for (uint8_t c = runs[i].first; c <= runs[i].last; c++, n++) {
            const uint8_t  two[] = {runs[i].row, c};
            const uint32_t old = runs[i].old + c - runs[i].first;
            const uint32_t decoded = decode(cd, two);
            /* Newer C libraries follow the edition of 2022, which leaves six of them private. */
            if (decoded != old) assert_int_equal(obsolete_code_point_replacement(old), decoded);
            assert_true(old_character_is_private(old));
            assert_false(old_character_is_private(obsolete_code_point_replacement(old)));
        }
    iconv_close(cd);
    for (uint32_t r = 0; r < 0x110000; r++) n -= obsolete_code_point_replacement(r) != 0;
    assert_int_equal(n, 0);
}

static void texts_get_the_characters_of_today(void **)
{
    static const char *const rows[][2] = {{"王\ue863", "王䶮"},
                                          {"\ue816\ue817x", "𠂇𠂉x"},
                                          {"\ue000", "\ue000"},
                                          {"王䶮", "王䶮"},
                                          {"", ""}};
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        uint8_t      room[40];
        struct arena arena = {room, 0, strlen(rows[i][0]) * 4 / 3 + 8};
        struct bytes text = bytes_str(rows[i][0]);
        assert_ok(old_character_replace(&text, &arena));
        assert_true(bytes_eq(text, bytes_str(rows[i][1])));
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(successors_are_those_of_the_standard),
        cmocka_unit_test(texts_get_the_characters_of_today),
    };
    RUN_TESTS(tests);
}
