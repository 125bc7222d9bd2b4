/* Names as they are copied out of a PDF. */
#include "base/twin_character.h"

#include <string.h>

#include "check.h"

static void texts_get_the_usual_characters(void **)
{
    static const char *const rows[][2] = {{"\u2f45\u2f29\u2f5f", "方小玉"},
                                          {"\u2ee2\u2ed3\u2ec9", "马长贝"},
                                          {"个体\u2f2f商\u2f3e", "个体工商户"},
                                          {"\uf9a2\uf90a\U0002f804", "廉金你"},
                                          {"\ufa6c\ufa6c\ufa6c", "𤋮𤋮𤋮"},
                                          {"王\u00ad芳\u00ad", "王芳"},
                                          {"王\ue863", "王䶮"},
                                          {"阿依\u2022买\u30fb提\u2027\u2f45", "阿依·买·提·方"},
                                          {"ABCDEFGHIJK\u2f45", "ABCDEFGHIJK方"},
                                          {"A\u2f45BCDEFGHIJK", "A方BCDEFGHIJK"},
                                          {"（一）、\u2f45", "（一）、方"},
                                          {"\u2022 第一；\u2022第二", "\u2022 第一；\u2022第二"},
                                          {"\ufa0e\ufa11𠮷①㈱Ａ", "\ufa0e\ufa11𠮷①㈱Ａ"},
                                          {"", ""}};
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        uint8_t      room[64];
        struct arena arena = {room, 0, strlen(rows[i][0]) * 4 / 3 + 8};
        struct bytes text = bytes_str(rows[i][0]);
        assert_ok(twin_character_replace(&text, &arena));
        if (!bytes_eq(text, bytes_str(rows[i][1]))) fail_msg("%.*s", (int)text.n, text.p);
    }
}

/* Else a record that is sent again would be another one. */
static void what_is_usual_stays_so(void **)
{
    for (uint32_t r = 1; r < 0x110000; r++) {
        const uint32_t usual = lookalike_to_usual_character(0, r, 0);
        assert_int_equal(lookalike_to_usual_character(0, usual, 0), usual);
        if (r >= 0x2f00 && r <= 0x2fd5) assert_in_range(usual, 0x4e00, 0x9fff);
        if (r >= 0x3400 && r <= 0x9fff) assert_int_equal(usual, r);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(texts_get_the_usual_characters),
        cmocka_unit_test(what_is_usual_stays_so),
    };
    RUN_TESTS(tests);
}
