/* What the officer is told about the answer to a court's request for a supplement. */
#include "app/litigation/filing/court_requested_supplement.h"

#include "app/court/quoted_json.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "never_says.h"

static void assert_answer(const char *clause, const char *expected)
{
    DEFER(json_unref) json_t           *reasons = read_quoted("[{'pointer':'/elements/clause'}]");
    DEFER(json_unref) json_t           *before = read_quoted("{'elements':{'clause':'第12条'}}");
    DEFER(json_unref) json_t           *now = json_pack("{s:{s:s}}", "elements", "clause", clause);
    const struct court_status           status = {.supplement.reasons = reasons};
    const struct supplement_build_input input = {&status, NULL, before, now};
    DEFER(json_unref) json_t           *answers = describe_how_supplement_meets_requests(&input);
    assert_string_equal(json_member_str(json_array_get(answers, 0), "answer"), expected);
}

static void blanks_and_deletions_are_no_new_content(void **)
{
    assert_answer("第13条", "new");
    NEVER_SAYS("本项有新内容", assert_answer("第 １２ 条", "none"));
    NEVER_SAYS("本项有新内容", assert_answer("", "none"));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(blanks_and_deletions_are_no_new_content)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
