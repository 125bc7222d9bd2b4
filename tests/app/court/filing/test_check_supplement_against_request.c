/* A supplement against its request: what came, and all that only looks so. */
#include "app/court/filing/check_supplement_against_request.h"

#include "app/court/filing_json_helpers.h"
#include "host/json_ref.h"
#include "app/court/quoted_json.h"
#include "never_says.h"

static const char policy[] =
    "{'reasons':[{'code':'identity_unclear','slot':'identity','pointer':'/documents'},"
    "{'code':'evidence_list_missing','slot':'evidence_list','pointer':'/documents'},"
    "{'code':'defendant_unclear','pointer':'/participants'},"
    "{'code':'jurisdiction_unclear','pointer':'/elements/jurisdiction_clause'},"
    "{'code':'evidence_unreadable','pointer':'/evidence'},"
    "{'code':'evidence_differs','pointer':'/evidence'},{'code':'other','pointer':'/documents'}]}";
static const char suit[] =
    "{'participants':[{'role':'plaintiff','name':'甲','phone':'1'},"
    "{'role':'defendant','name':'乙','address':'某街'},{'role':'defendant','name':'丙'}],"
    "'elements':{'jurisdiction_clause':'第十条',"
    "'other_facts':'约定的诉讼文书送达地址：乙，某街，1；丙，某路，2'},"
    "'documents':[{'slot':'complaint','sm3':'old'},{'slot':'identity','sm3':'old'}],"
    "'evidence':[{'number':4,'sm3':'old','certificate':'c'}]}";

/* "says note" of the one reason. result: of evidence 4 now. */
static void assert_answer(const char *code, const char *line, const char *result,
                          const char *wanted)
{
    DEFER(json_unref)
    json_t *rules = read_quoted(policy),
           *before = read_quoted(suit), *answer = read_quoted(line),
           *known = read_quoted("{'old':'2026-12-01T09:12:00+08:00'}"),
           *reasons = json_pack("[s]", code),
           *status = json_pack("{s:[{s:i, s:s}]}", "evidence", "number", 4, "result", result),
           *out = NULL;
    DEFER(filing_content_fini) struct filing_content     filed = {0}, supplement = {0};
    DEFER(evidence_results_fini) struct evidence_results results = {0};
    assert_ok(filing_content_decode(before, &filed));
    assert_ok(filing_content_decode(answer, &supplement));
    assert_ok(evidence_results_decode(status, &results));
    const struct supplement_comparison_input in = {&filed,  &supplement, known,
                                                   reasons, &results,    rules};
    char                                     said[256];
    assert_ok(supplement_compare_with_request(&in, &out));
    const json_t *item = json_array_get(json_object_get(out, "items"), 0);
    (void)snprintf(said, sizeof said, "%s %s", json_member_str(item, "says"),
                   json_member_str(item, "note"));
    assert_string_equal(said, wanted);
    assert_string_equal(json_member_str(out, "says"), json_member_is(item, "result", "came")
                                                          ? "要求 1 项，已提交 1 项"
                                                          : "要求 1 项，已提交 0 项");
}

static void a_paper_is_new_and_of_its_kind(void **)
{
    assert_answer("identity_unclear", "{'documents':[{'slot':'identity','sm3':'new'}]}", "matches",
                  "已提交 ");
    /* The same paper again, and a new one of another kind. */
    NEVER_SAYS("已提交",
               assert_answer(
                   "identity_unclear",
                   "{'documents':[{'slot':'identity','sm3':'old'},{'slot':'other','sm3':'new'}]}",
                   "matches", "未提交 所提交文件与 12月1日提交的完全相同"));
    assert_answer("other", "{'documents':[{'slot':'other','sm3':'new'}]}", "matches",
                  "无法核对 系统无法判断该项应提交的内容，需人工审查");
}

static void a_member_has_really_changed(void **)
{
    assert_answer("defendant_unclear",
                  "{'participants':[{'role':'defendant','name':'乙','address':'某街7号'}]}",
                  "matches", "已提交 被告的住所地已修改，见起诉状");
    /* Another order, a blank more, and the plaintiff's new telephone. */
    NEVER_SAYS(
        "已提交",
        assert_answer(
            "defendant_unclear",
            "{'participants':[{'role':'plaintiff','name':'甲','phone':'2'},"
            "{'role':'defendant','name':'丙'},{'role':'defendant','name':'乙','address':'某 街'}]}",
            "matches", "未提交 被告的名称、证件号码、住址和电话均未变更"));
    assert_answer("jurisdiction_unclear", "{'elements':{'principal':'1.00'}}", "matches",
                  "未提交 “jurisdiction_clause”未变更");
}

#define REMARKS(text) "{'elements':{'other_facts':'" text "'}}"

static void a_new_address_for_service_answers_the_request(void **)
{
    assert_answer(
        "defendant_unclear",
        REMARKS("其他\\n约定的诉讼文书送达地址：乙，某街，1；丙，新村8号，2（经更正，见合同）"),
        "matches", "已提交 被告的送达地址已修改：丙，新村8号，2（经更正，见合同）");
    /* One defendant fewer, a clause's number, and a sentence that gives no address. */
    NEVER_SAYS("已提交",
               assert_answer("defendant_unclear",
                             REMARKS("第九条约定的诉讼文书送达地址：丙，某 路，2\\n别无送达地址"),
                             "matches", "未提交 被告的名称、证件号码、住址和电话均未变更"));
}

static void a_reply_stands_beside_its_reason_and_supplies_nothing(void **)
{
    DEFER(json_unref)
    json_t *rules = read_quoted(policy),
           *before = read_quoted(suit), *out = NULL,
           *reasons = read_quoted("['identity_unclear','defendant_unclear']"),
           *answer = read_quoted("{'replies':[{'code':'defendant_unclear','text':'地址无误。'}]}");
    DEFER(filing_content_fini) struct filing_content filed = {0}, supplement = {0};
    assert_ok(filing_content_decode(before, &filed));
    assert_ok(filing_content_decode(answer, &supplement));
    assert_ok(supplement_compare_with_request(
        &(struct supplement_comparison_input){&filed, &supplement, .reason_codes = reasons,
                                              .acceptance_rules = rules},
        &out));
    const json_t *items = json_object_get(out, "items");
    assert_string_equal(json_member_str(json_array_get(items, 0), "reply"), "");
    assert_string_equal(json_member_str(json_array_get(items, 1), "reply"), "地址无误。");
    assert_string_equal(json_member_str(out, "says"), "要求 2 项，已提交 0 项");
}

static void evidence_has_to_verify(void **)
{
    static const char other[] = "{'evidence':[{'number':4,'sm3':'new','certificate':'c'}]}";
    assert_answer("evidence_differs", other, "matches", "已提交 ");
    /* Another file that is not the one that was fixed either. */
    NEVER_SAYS("已提交", assert_answer("evidence_differs", other, "differs",
                                       "未提交 证据 4 当前为“文件与存证不符”"));
    assert_answer("evidence_differs", "{'evidence':[{'number':4,'sm3':'old'}]}", "uncertified",
                  "未提交 证据 4 当前为“未附证书”");
}

static void a_regenerated_paper_proves_no_mend(void **)
{
    static const char doubt[] = "无法核对 已收到该文书的新版本，是否已按要求补正，需人工审查";
    NEVER_SAYS("已提交",
               assert_answer("signature_missing",
                             "{'documents':[{'slot':'complaint','sm3':'new'}]}", "matches", doubt));
    assert_answer("evidence_list_missing", "{'documents':[{'slot':'evidence_list','sm3':'new'}]}",
                  "matches", "已提交 ");
}

static void a_regenerated_exhibit_is_no_new_file(void **)
{
    static const char table[] = "{'evidence':[{'number':4,'sm3':'new','records':['r']}]}",
                      doubt[] = "无法核对 新文件均系原告系统重新生成的材料，"
                                "其他证据的文件未更换，需人工审查";
    NEVER_SAYS("已提交", assert_answer("evidence_unreadable", table, "matches", doubt));
    NEVER_SAYS("已提交", assert_answer("evidence_differs", table, "matches", doubt));
    NEVER_SAYS("已提交",
               assert_answer("evidence_differs",
                             "{'evidence':[{'number':4,'sm3':'old','certificate':'d'}]}", "matches",
                             "无法核对 没有新文件，仅更换了存证证书或序号，需人工审查"));
    assert_answer("evidence_unreadable",
                  "{'evidence':[{'number':4,'sm3':'new'},{'number':5,'sm3':'made','records':[]}]}",
                  "matches", "已提交 ");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_paper_is_new_and_of_its_kind),
        cmocka_unit_test(a_member_has_really_changed),
        cmocka_unit_test(a_new_address_for_service_answers_the_request),
        cmocka_unit_test(a_reply_stands_beside_its_reason_and_supplies_nothing),
        cmocka_unit_test(evidence_has_to_verify),
        cmocka_unit_test(a_regenerated_paper_proves_no_mend),
        cmocka_unit_test(a_regenerated_exhibit_is_no_new_file),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
