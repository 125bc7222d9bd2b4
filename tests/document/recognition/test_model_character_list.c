/* The list of characters in the settings that PaddlePaddle gives with a model. */
#include "check.h"

#include "document/recognition/ocr_model_character_list.h"

#define HEAD "PostProcess:\n  name: CTCLabelDecode\n  character_dict:\n"

/* Other parts refer to one another, which our YAML refuses. */
static void the_list_is_taken_as_it_stands(void **)
{
    DEFER(buf_fini) struct buf out = {0};
    const struct bytes         settings =
        bytes_str("Global:\n  model_name: PP-OCRv6_small_rec\nHpi:\n  shapes: &id001\n  - - 1\n"
                  "  others: *id001\n" HEAD "  - '!'\n  - ''''\n  - '\"'\n  - \\\n  - 吉\n"
                  "  - \"\\u3000\"\n  - '-'\n  use_space_char: true\n");
    assert_ok(parse_character_list_from_yaml(settings, &out));
    assert_true(bytes_eq(buf_bytes(&out), bytes_str("!\n'\n\"\n\\\n吉\n\u3000\n-\n")));
}

static void settings_without_a_list_are_refused(void **)
{
    static const struct {
        const char *text;
        enum gz_err e;
    } rows[] = {{"", GZ_MISSING},
                {"PostProcess:\n  name: DBPostProcess\n", GZ_MISSING},
                {HEAD, GZ_MISSING},
                {HEAD "  - a: b\n", GZ_MALFORMED},
                {HEAD "  - ''\n", GZ_MALFORMED}};
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        DEFER(buf_fini) struct buf out = {0};
        assert_err(parse_character_list_from_yaml(bytes_str(rows[i].text), &out), rows[i].e);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_list_is_taken_as_it_stands),
        cmocka_unit_test(settings_without_a_list_are_refused),
    };
    RUN_TESTS(tests);
}
