/* Headings that are held against a step and its case. All people are invented. */
#include "litigation/judged/expected_paper.h"

#include "check.h"

#define OWN   "（2026）鲁9902民初100号"
#define OTHER "（2026）鲁9902民初999号"

enum verdict { PASSES, NEEDS_REASON, REFUSED };
enum source { PRINTED, RECOGNISED };

static enum verdict verdict_on(const char *text, enum source source, enum docket_entry_code code,
                               enum docket_entry_outcome kind)
{
    DEFER(buf_fini) struct buf    why = {0};
    const struct judgment_heading head = judgment_heading_read(bytes_str(text));
    const char                   *names[] = {"张三"};

    struct expected_paper expected = {
        code, kind, OWN, .defendants = names, .defendants_n = 1, .reason = " "};
    bool needs_reason;
    if (expected_paper_check(&expected, &head, source == RECOGNISED, &needs_reason, &why) == GZ_OK)
        return PASSES;
    assert_true(why.n > 0);
    expected.reason = "已核对原件";
    const enum gz_err e =
        expected_paper_check(&expected, &head, source == RECOGNISED, &needs_reason, &why);
    assert_int_equal(e, needs_reason ? GZ_OK : GZ_MALFORMED);
    return needs_reason ? NEEDS_REASON : REFUSED;
}

static enum verdict as_judgment(const char *text, enum source source)
{
    return verdict_on(text, source, DOCKET_DECISION, RESULT_JUDGMENT);
}

static enum verdict as_step(const char *text, enum docket_entry_code code)
{
    return verdict_on(text, PRINTED, code, RESULT_ABSENT);
}

static void a_wrong_heading_is_refused_unless_it_was_recognised(void **)
{
    static const char *const wrong[] = {"草稿\n民事判决书\n" OWN "\n原告",
                                        "民事判决书（送审稿）\n" OWN "\n原告",
                                        "民事判决书\n" OWN "\n原告：【请补充】",
                                        "民事裁定书\n" OWN "\n原告。准许原告撤诉。",
                                        "民事调解书\n" OWN "\n原告",
                                        "青棠区人民法院\n传 票\n" OWN,
                                        "送达回证\n" OWN "\n送达文书：民事判决书\n",
                                        "判决书生效证明\n" OWN,
                                        "民事判决书\n" OTHER "\n原告：示范银行。被告：张三，男",
                                        "送达被告\n民事判决书\n" OTHER "\n原告"};
    static const char *const right[] = {"",
                                        "第 1 页",
                                        "民事判决书\n原告",
                                        "送达被告\n民事判决书\n" OWN "\n原告",
                                        "送达公告\n民事判决书\n" OWN "\n原告",
                                        "民事判决书\n" OWN "之一\n案由：借款合同\n原告"};
    for (size_t i = 0; i < COUNT_OF(wrong); i++) {
        assert_int_equal(as_judgment(wrong[i], PRINTED), REFUSED);
        assert_int_equal(as_judgment(wrong[i], RECOGNISED), NEEDS_REASON);
    }
    for (size_t i = 0; i < COUNT_OF(right); i++) {
        assert_int_equal(as_judgment(right[i], PRINTED), PASSES);
        assert_int_equal(as_judgment(right[i], RECOGNISED), PASSES);
    }
}

static void the_step_says_which_kind_it_takes(void **)
{
    assert_int_equal(as_step("民事裁定书\n" OWN "之一\n判决书有笔误", DOCKET_CORRECTING_RULING),
                     PASSES);
    assert_int_equal(as_step("民事判决书\n" OWN, DOCKET_CORRECTING_RULING), REFUSED);
    assert_int_equal(as_step("民事判决书\n" OWN, DOCKET_DISMISSED), REFUSED);
    assert_int_equal(as_step("民事上诉状\n" OWN, DOCKET_APPEAL_DECISION), REFUSED);
    assert_int_equal(as_step("草稿\n开庭通知书\n" OTHER, DOCKET_NOTICE), PASSES);
    assert_int_equal(as_step("民事判决书\n" OTHER, DOCKET_NOTICE), REFUSED);
    assert_int_equal(verdict_on("决定书\n" OWN, PRINTED, DOCKET_REFUSED, RESULT_UNKNOWN), PASSES);
}

static void a_number_that_the_case_cannot_know_needs_a_tie_or_a_reason(void **state)
{
#define ON_APPEAL "调解书（2026）鲁99民终9号\n上诉人："
    (void)state;
    assert_int_equal(as_step("裁定书（2025）鲁9902执77号\n被告：张三丰，男", DOCKET_DECISION),
                     NEEDS_REASON);
    assert_int_equal(as_step("裁定书（2025）鲁9902执77号\n被告：张三，男", DOCKET_DECISION),
                     PASSES);
    assert_int_equal(as_step(ON_APPEAL "王五。", DOCKET_APPEAL_DECISION), NEEDS_REASON);
    assert_int_equal(as_step(ON_APPEAL "张三。", DOCKET_APPEAL_DECISION), PASSES);
    assert_int_equal(as_step(ON_APPEAL "张三。不服" OTHER, DOCKET_APPEAL_DECISION), NEEDS_REASON);
    assert_int_equal(as_step(ON_APPEAL "王五。不服" OWN, DOCKET_APPEAL_DECISION), PASSES);
    assert_int_equal(as_step(ON_APPEAL "张三。", DOCKET_DECISION), REFUSED);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_wrong_heading_is_refused_unless_it_was_recognised),
        cmocka_unit_test(the_step_says_which_kind_it_takes),
        cmocka_unit_test(a_number_that_the_case_cannot_know_needs_a_tie_or_a_reason),
    };
    RUN_TESTS(tests);
}
