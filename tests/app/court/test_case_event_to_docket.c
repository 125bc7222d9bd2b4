/* What an event of the case system adds to its entry of the docket. */
#include "app/court/case_event_to_docket.h"

#include <stdlib.h>

#include "check.h"
#include "host/json_ref.h"

#define ASIDE(members) "{\"set_aside\":[" members "]}"

static void assert_members(json_t *said, const char *wanted)
{
    DEFER(json_unref) json_t *says = said;
    DEFER(json_unref) json_t *mapping =
        json_pack("{s:{s:s, s:s, s:s}, s:{s:s, s:s}}", "roles", "plaintiff", "YG", "defendant",
                  "BG", "agent", "DL", "results", "民事判决书", "judgment", "简易程序", "simple");
    DEFER(json_unref) json_t *rule = json_pack(
        "{s:s, s:{s:s, s:s, s:s, s:s, s:s, s:s}}", "code", "decision", "members", "party", "who",
        "room", "ft", "result", "kind", "days", "days", "until", "until", "thing", "cc");
    DEFER(json_unref) json_t *participants =
        json_pack("[{s:s, s:s, s:s}, {s:s, s:s}, {s:s, s:s}, {s:s, s:s}, {s:s, s:s}]", "role",
                  "plaintiff", "filed_name", "甲行(云汀)", "name", "甲行", "role", "agent", "name",
                  "张三", "role", "defendant", "name", "张三", "role", "defendant", "name", "李四",
                  "role", "defendant", "name", "李四");
    DEFER(json_unref) json_t *members =
        case_event_to_docket_fields(mapping, rule, says, participants);
    char *text = json_dumps(members, JSON_COMPACT);
    assert_string_equal(text, wanted);
    free(text);
}

static void a_name_becomes_the_place_of_the_one_party_that_has_it(void **)
{
    assert_members(json_pack("{s:s}", "who", "张三"), "{\"party\":3}"); /* and not the agent's */
    assert_members(json_pack("{s:s}", "who", "甲行"), "{\"party\":1}");
    assert_members(json_pack("{s:s}", "who", "李四"), ASIDE("\"party\""));
    assert_members(json_pack("{s:s}", "who", "王五"), ASIDE("\"party\""));
    assert_members(json_pack("{s:s}", "who", "甲行（云汀）"),
                   "{\"party\":1}"); /* as it was filed */
    assert_members(json_pack("{s:s, s:n}", "who", "", "days"), "{}");
}

static void only_what_has_the_form_of_the_docket_is_entered(void **)
{
    assert_members(json_pack("{s:s, s:s, s:i, s:s, s:s}", "ft", "第3法庭", "kind", "民事判决书",
                             "days", 10, "until", "2027-04-07", "clerk", "安然"),
                   "{\"room\":\"第3法庭\",\"result\":\"judgment\",\"days\":10,"
                   "\"until\":\"2027-04-07\"}");
    assert_members(json_pack("{s:i, s:s, s:i, s:s}", "ft", 3, "kind", "支付令", "days", -1, "until",
                             "四月七日"),
                   ASIDE("\"room\",\"result\",\"days\",\"until\""));
    assert_members(json_pack("{s:s, s:s}", "days", "15", "cc", "2"),
                   "{\"days\":15,\"thing\":\"2\"}");
    /* A thing's description may have a name in it; the way of a trial is no kind of decision. */
    assert_members(json_pack("{s:s, s:s}", "kind", "简易程序", "cc", "张三的房屋"),
                   ASIDE("\"result\",\"thing\""));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_name_becomes_the_place_of_the_one_party_that_has_it),
        cmocka_unit_test(only_what_has_the_form_of_the_docket_is_entered)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
