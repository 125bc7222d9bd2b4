/* A supplement against its request: what came, and all that only looks so. */
#include "app/court/supplement_answer.h"

#include "app/court/filed_value.h"
#include "host/json_ref.h"
#include "quoted_json.h"

static const char policy[] =
    "{'reasons':[{'code':'identity_unclear','slot':'identity','pointer':'/documents'},"
    "{'code':'defendant_unclear','pointer':'/participants'},"
    "{'code':'jurisdiction_unclear','pointer':'/elements/jurisdiction_clause'},"
    "{'code':'evidence_differs','pointer':'/evidence'},{'code':'other','pointer':'/documents'}]}";
static const char suit[] =
    "{'participants':[{'role':'plaintiff','name':'甲','phone':'1'},"
    "{'role':'defendant','name':'乙','address':'某街'},{'role':'defendant','name':'丙'}],"
    "'elements':{'jurisdiction_clause':'第十条'},"
    "'evidence':[{'number':4,'sm3':'old','certificate':'c'}]}";

/* "says note" of the one reason. result: of evidence 4 now. */
static void assert_answer(const char *code, const char *line, const char *result,
                          const char *wanted)
{
    DEFER(json_unref)
    json_t *rules = read_quoted(policy), *before = read_quoted(suit), *answer = read_quoted(line),
           *known = read_quoted("{'old':'2026-12-01T09:12:00+08:00'}"),
           *reasons = json_pack("[s]", code),
           *results = json_pack("[{s:i, s:s}]", "number", 4, "result", result), *out = NULL;
    const struct supplement_input in = {before, answer, known, reasons, results, rules};
    char                          said[256];
    assert_ok(supplement_compare(&in, &out));
    const json_t *item = json_array_get(json_object_get(out, "items"), 0);
    (void)snprintf(said, sizeof said, "%s %s", filed_text(item, "says"), filed_text(item, "note"));
    assert_string_equal(said, wanted);
    assert_string_equal(filed_text(out, "says"), filed_is(item, "result", "came")
                                                     ? "要求 1 项，交来 1 项"
                                                     : "要求 1 项，交来 0 项");
}

static void a_paper_is_new_and_of_its_kind(void **state)
{
    (void)state;
    assert_answer("identity_unclear", "{'documents':[{'slot':'identity','sm3':'new'}]}", "matches",
                  "交来了 ");
    /* never says 「交来了」: the same paper again, and a new one of another kind */
    assert_answer("identity_unclear",
                  "{'documents':[{'slot':'identity','sm3':'old'},{'slot':'other','sm3':'new'}]}",
                  "matches", "没有交来 交来的和 12月1日那份一字不差");
    assert_answer("other", "{'documents':[{'slot':'other','sm3':'new'}]}", "matches",
                  "核对不了 程序不知道这一项该交什么，请您看");
}

static void a_member_has_really_changed(void **state)
{
    (void)state;
    assert_answer("defendant_unclear",
                  "{'participants':[{'role':'defendant','name':'乙','address':'某街7号'}]}",
                  "matches", "交来了 被告的住所地改过了，见起诉状");
    /* never says 「交来了」: another order, a blank more, and the plaintiff's new telephone */
    assert_answer(
        "defendant_unclear",
        "{'participants':[{'role':'plaintiff','name':'甲','phone':'2'},"
        "{'role':'defendant','name':'丙'},{'role':'defendant','name':'乙','address':'某 街'}]}",
        "matches", "没有交来 被告的名称、号码、住址和电话都没有变");
    assert_answer("jurisdiction_unclear", "{'elements':{'principal':'1.00'}}", "matches",
                  "没有交来 “jurisdiction_clause”没有变");
}

static void evidence_has_to_verify(void **state)
{
    static const char other[] = "{'evidence':[{'number':4,'sm3':'new','certificate':'c'}]}";
    (void)state;
    assert_answer("evidence_differs", other, "matches", "交来了 ");
    /* never says 「交来了」: another file that is not the one that was fixed either */
    assert_answer("evidence_differs", other, "differs", "没有交来 证据 4 现在是“文件与存证不符”");
    assert_answer("evidence_differs", "{'evidence':[{'number':4,'sm3':'old'}]}", "uncertified",
                  "没有交来 证据 4 现在是“未附证书”");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_paper_is_new_and_of_its_kind),
        cmocka_unit_test(a_member_has_really_changed),
        cmocka_unit_test(evidence_has_to_verify),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
