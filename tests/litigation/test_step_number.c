/* The server reads a case number as the pages do: both are held to the same vectors. */
#include "litigation/step_number.h"

#include <jansson.h>
#include <stdio.h>

#include "check.h"
#include "host/json_ref.h"

static const char *folder;

static json_t *json_of_number(const struct case_number *n)
{
    static const char *const types[] = {"other",       "trial",      "appeal",
                                        "enforcement", "resumption", "freeze"};
    if (!n->is_known) return json_null();
    return json_pack("{s:i, s:s, s:s, s:s, s:s, s:b, s:s}", "year", n->year, "court", n->court,
                     "code", n->code, "type", types[n->type], "serial", n->serial, "is_several",
                     n->is_several, "printed", n->printed);
}

static json_t *steps_of_type(enum case_type type)
{
    static const struct {
        enum loan_event_kind kind;
        const char          *name;
    } steps[] = {{EVENT_ACCEPTED, "accepted"},
                 {EVENT_HEARING, "hearing"},
                 {EVENT_APPEAL_DECIDED, "appeal_decided"},
                 {EVENT_ENFORCEMENT_NUMBERED, "enforcement_numbered"}};
    json_t *names = json_array();
    for (size_t i = 0; i < COUNT_OF(steps); i++)
        if (step_number_has_type(steps[i].kind, type))
            json_array_append_new(names, json_string(steps[i].name));
    return names;
}

static void numbers_are_read_as_in_the_vectors(void **)
{
    char   path[1024], line[1024];
    size_t n = 0;
    (void)snprintf(path, sizeof path, "%s/case-numbers.jsonl", folder);
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    for (; fgets(line, sizeof line, file) != NULL; n++) {
        DEFER(json_unref) json_t *row = json_loads(line, 0, NULL);
        const char               *text = json_string_value(json_object_get(row, "text"));
        const struct case_number  number = case_number_read(bytes_str(text));
        DEFER(json_unref) json_t *read =
            json_pack("{s:s, s:o, s:o}", "text", text, "number", json_of_number(&number), "steps",
                      steps_of_type(number.type));
        if (!json_equal(read, row)) fail_msg("%s, not %s", json_dumps(read, 0), line);
    }
    (void)fclose(file);
    assert_true(n >= 75);
}

static void assert_found(const char *text, const char *number)
{
    if (!bytes_eq(case_number_find(bytes_str(text)), bytes_str(number))) fail_msg("%s", text);
}

static void a_running_text_gives_its_first_number(void **)
{
    assert_found("（盖章）案号(2026) 鲁99民终 3 号之一，1号法庭", "(2026) 鲁99民终 3 号");
    assert_found("（2026）借字第1号合同，见〔2026〕鲁9902执5号", "〔2026〕鲁9902执5号");
    assert_found("（2026）鲁9902民初1号、2号两案", "（2026）鲁9902民初1号、2号");
    assert_found("（2026）鲁9902民初1号、2026年1号令", "（2026）鲁9902民初1号");
    assert_found("（2026）鲁9902民初\xff", "");
    assert_true(case_number_is_cited("2026鲁9902执05", "（2026）鲁99民终3号，（2026）鲁9902执5号"));
    assert_false(case_number_is_cited("", "（2026）鲁99民终3号"));
    assert_false(case_number_type_is_cited(CASE_TYPE_APPEAL, "终本；（2026）鲁9902执5号"));
}

static void stored_texts_keep_their_keys_and_types(void **)
{
    assert_string_equal(case_number_key(BYTES_LIT("（2026）京0105民初第0810号")).text,
                        "2026京105民初810");
    assert_string_equal(case_number_key(BYTES_LIT("案号：２０２６年 鲁99o2民初8号")).text,
                        "2026鲁99O2民初8");
    assert_true(case_number_is_same("（2026）鲁9902民初8号之一", "2026 鲁9902 民初 08"));
    assert_false(case_number_is_same("（2026）鲁9902民初1-2号", "（2026）鲁9902民初12号"));
    assert_int_equal(case_number_type("执保12号"), CASE_TYPE_FREEZE);
}

static void assert_doubt(enum loan_event_kind step, const char *text, int month, const char *word)
{
    DEFER(buf_fini) struct buf doubts = {0};
    assert_ok(
        step_number_add_doubt(step, bytes_str(text), (struct date){2026, month, 20}, &doubts));
    assert_ok(buf_add_byte(&doubts, 0));
    if (word == NULL ? doubts.n > 1 : strstr((const char *)doubts.p, word) == NULL)
        fail_msg("%s: %s", text, doubts.p);
}

static void a_step_doubts_what_it_cannot_give(void **)
{
    assert_doubt(EVENT_ACCEPTED, "（2026）鲁9902财保14号", 6, "保全");
    assert_doubt(EVENT_ACCEPTED, "（2026）鲁9902民初101-105号", 6, "多个");
    assert_doubt(EVENT_ACCEPTED, "（2062）鲁9902民初17号", 12, "2062");
    assert_doubt(EVENT_ACCEPTED, "（2027）鲁9902民初17号", 11, "2027");
    assert_doubt(EVENT_ACCEPTED, "（2027）鲁9902民初17号", 12, NULL);
    assert_doubt(EVENT_ACCEPTED, "民初17号", 6, "不完整");
    assert_doubt(EVENT_ENFORCEMENT_NUMBERED, "（2026）鲁9902执保12号", 6, "保全");
    assert_doubt(EVENT_ENFORCEMENT_NUMBERED, "（2026）鲁99民终13号", 6, "二审");
    assert_doubt(EVENT_ENFORCEMENT_NUMBERED, "（2026）鲁9902执恢12号", 6, NULL);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(numbers_are_read_as_in_the_vectors),
                                       cmocka_unit_test(a_running_text_gives_its_first_number),
                                       cmocka_unit_test(stored_texts_keep_their_keys_and_types),
                                       cmocka_unit_test(a_step_doubts_what_it_cannot_give)};
    assert(argc > 1);
    folder = argv[1];
    RUN_TESTS(tests);
}
