/* A paper finds its case by its number, and by a name only if it brings a new number. */
#include "litigation/judged/delivered_paper.h"

#include <string.h>

#include "check.h"

#define COURT        "云汀市青棠区人民法院\n"
#define NEW          "（2026）鲁9902民初900号\n"
#define ENFORCED     "（2027）鲁9902执15号\n"
#define ACCEPTANCE   COURT "受 理 案 件 通 知 书\n"
#define ABOUT(names) "示范银行：\n你单位与" names "金融借款合同纠纷一案，本院已立案。"
#define CONTACTS     "书记员\n电话\n地址\n邮编\n传真\n窗口\n网址\n邮箱\n"

/* `expected` is the outcome's first letter, and the indexes of the cases that fit. */
static void assert_match(enum loan_event_kind event, const char *text, const char *expected)
{
    static const char *tang[] = {"唐雨"}, *shao[] = {"邵峰", "云汀商贸（集团）有限公司"},
                      *li[] = {"李娜"}, *wu[] = {"吴桐"}, *he[] = {"何川", "青棠担保公司"},
                      *zhou[] = {"周岚", "青棠担保公司"};
    static const char          *others[] = {"甘霖", "林岫"}, *gan[] = {"甘霖", "宋海"};
    static struct delivery_case cases[] = {
        {"", {tang, 1}, ""},
        {"", {shao, 2}, ""},
        {"", {li, 1}, ""},
        {"", {li, 1}, ""},
        {"(2026) 鲁9902民初第0810号", {wu, 1}, "（2027）鲁9902执77号"},
        {"（2026）鲁9902民初811号", {wu, 1}, ""},
        {"（2026）鲁9902民初811号", {wu, 1}, ""},
        {"", {he, 2}, ""},
        {"", {zhou, 2}, ""},
        {"", {gan, 2}, ""}};
    const struct judgment_heading head = judgment_heading_read(bytes_str(text));
    const struct delivery delivery = {event, {cases, COUNT_OF(cases)}, {others, COUNT_OF(others)}};
    const struct delivery_match match = delivered_paper_match(&head, &delivery);
    char                        said[16] = {"-m?+"[match.outcome]};
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        if (match.fits[i]) said[strlen(said)] = (char)('0' + i);
    if (strcmp(said, expected) != 0) fail_msg("%s, not %s: %s", said, expected, text);
}

static void a_new_number_goes_to_the_only_named_case(void **)
{
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("唐雨"), "m0");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW "你诉被告：唐\n雨、王五一案", "m0");
    assert_match(EVENT_ACCEPTED, CONTACTS ACCEPTANCE NEW ABOUT("唐雨"), "m0");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("邵峰等"), "m1");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("唐雨晴"), "?");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("欧唐雨"), "?");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("王五") "联系人：唐雨。", "?");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("李娜"), "?23");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("唐雨、邵峰"), "?01");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("吴桐"), "?");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE ABOUT("唐雨"), "?0");
}

static void a_guarantor_does_not_decide(void **)
{
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("何川、青棠担保公司"), "m7");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("青棠担保公司、周岚"), "m8");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("何川、周岚、青棠担保公司"), "?78");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("青棠担保公司等"), "?78");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("王五、云汀商贸(集团)有限公司"), "?1");
}

static void an_enforcement_is_told_by_its_number(void **)
{
    assert_match(EVENT_ACCEPTED, ACCEPTANCE ENFORCED ABOUT("唐雨"), "-");
    assert_match(EVENT_ENFORCEMENT_NUMBERED, ACCEPTANCE NEW ABOUT("唐雨"), "-");
    assert_match(EVENT_ENFORCEMENT_NUMBERED, ACCEPTANCE "（2027）鲁9902执保3号" ABOUT("唐雨"), "-");
    assert_match(EVENT_ENFORCEMENT_NUMBERED, ACCEPTANCE ENFORCED ABOUT("唐雨"), "m0");
    assert_match(EVENT_ENFORCEMENT_NUMBERED, ACCEPTANCE ENFORCED ABOUT("吴桐"), "?456");
    assert_match(EVENT_ENFORCEMENT_NUMBERED,
                 ACCEPTANCE ENFORCED ABOUT("吴桐") "依据（2026）鲁9902民初811号判决", "m56");
}

static void other_events_need_the_number(void **)
{
    assert_match(EVENT_FEE_DUE, COURT "缴费通知书\n〔2026〕鲁9902民初 810 号", "m4");
    assert_match(EVENT_FEE_DUE, COURT "诉讼费用交费通知书\n（2026）鲁9902民初811号", "m56");
    assert_match(EVENT_FEE_DUE, COURT "交纳诉讼费用通知书\n（2026）鲁9902民初81号", "?");
    assert_match(EVENT_FEE_DUE, COURT "交纳诉讼费用通知书\n" NEW ABOUT("唐雨"), "?");
    assert_match(EVENT_HEARING, COURT "传 票\n案号 （2026）鲁9902民初810号", "m4");
    assert_match(EVENT_DECISION_SERVED, COURT "民事判决书\n（2026）鲁9902民初810号", "m4");
}

static void a_ruling_has_the_number_of_the_trial_the_enforcement_or_the_freeze(void **)
{
    assert_match(EVENT_PRESERVED, COURT "民事裁定书\n（2026）鲁9902民初810号之一", "m4");
    assert_match(EVENT_PRESERVED, COURT "民事裁定书\n（2027）鲁9902执保3号" ABOUT("唐雨"), "m0");
    assert_match(EVENT_PRESERVED, COURT "民事裁定书\n（2027）鲁9902执保3号" ABOUT("李娜"), "?23");
    assert_match(EVENT_PRESERVED, COURT "民事裁定书\n" NEW ABOUT("唐雨"), "?");
    assert_match(EVENT_ENFORCEMENT_ENDED, COURT "执行裁定书\n（2027）鲁9902执77号之二", "m4");
    assert_match(EVENT_ENFORCEMENT_ENDED, COURT "执行裁定书\n（2027）鲁9902执78号" ABOUT("唐雨"),
                 "?");
}

static void other_titles_are_unused(void **)
{
    assert_match(EVENT_FEE_DUE, ACCEPTANCE "（2026）鲁9902民初810号", "-");
    assert_match(EVENT_FEE_DUE, COURT "退还诉讼费用通知书\n（2026）鲁9902民初810号", "-");
    assert_match(EVENT_ACCEPTED, COURT "不予受理通知书\n" NEW ABOUT("唐雨"), "-");
    assert_match(EVENT_ACCEPTED, COURT "诉讼须知\n收到受理案件通知书后，请交费。", "-");
    assert_match(EVENT_ACCEPTED, "", "-");
}

static void a_case_that_is_not_ticked_may_be_meant(void **)
{
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("甘霖"), "?9");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("甘霖、宋海"), "?9");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("林岫、唐雨"), "?0");
    assert_match(EVENT_PRESERVED, COURT "民事裁定书\n（2027）鲁9902执保3号" ABOUT("甘霖"), "?9");
    assert_match(EVENT_HEARING, COURT "传票\n（2026）鲁9902民初810号" ABOUT("甘霖"), "m4");
}

static void a_range_or_another_procedure_is_left_to_a_person(void **)
{
    assert_match(EVENT_ACCEPTED, ACCEPTANCE "（2026）鲁9902民初900-902号" ABOUT("唐雨等"), "?0");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE "（2026）鲁9902民初900号、901号" ABOUT("唐雨"), "?0");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE "（2026）鲁9902诉前调9号" ABOUT("唐雨"), "?0");
    assert_match(EVENT_HEARING, COURT "传票\n（2026）鲁9902民初8-10号", "?");
}

#define OWN      "（2026）鲁9902民初810号\n"
#define JUDGMENT COURT "民 事 判 决 书\n" OWN "原告：示范银行。\n被告：吴桐。\n本院认为：\n"

static void a_file_with_several_cases_finds_none(void **)
{
    assert_match(EVENT_ACCEPTED, ACCEPTANCE OWN ABOUT("王五") "\f" ACCEPTANCE NEW ABOUT("唐雨"),
                 "+");
    assert_match(EVENT_DECIDED, JUDGMENT "\f" COURT "民事判决书\n" NEW, "+");
    assert_match(EVENT_DECIDED, JUDGMENT COURT "民事判决书" NEW, "+");
    assert_match(EVENT_DECIDED, JUDGMENT "\f" NEW COURT "民事裁定书\n", "+");
    assert_match(EVENT_DECIDED, JUDGMENT "\f" ACCEPTANCE ENFORCED, "+");
    assert_match(EVENT_DECIDED, JUDGMENT "\f传票（存根）\n案号：（2026）鲁9902民初9号 案由 借款",
                 "+");
    assert_match(EVENT_ACCEPTED, "诉讼须知\n原告应当交费。\f" ACCEPTANCE OWN "\f" ACCEPTANCE NEW,
                 "+");
}

static void one_case_may_have_several_papers_and_cite_others(void **)
{
    assert_match(EVENT_DECIDED, JUDGMENT "\f法律文书生效证明\n" OWN, "m4");
    assert_match(EVENT_DECIDED, JUDGMENT "\f民事裁定书\n（2026）鲁9902民初810号之一\n", "m4");
    assert_match(EVENT_DECIDED, JUDGMENT "\f执行裁定书\n（2026）鲁9902执保3号\n", "m4");
    assert_match(EVENT_DECIDED,
                 JUDGMENT "另案，本院已作出\f民事判决书\n（2026）鲁9902民初9号，已生效。", "m4");
    assert_match(EVENT_DECIDED, JUDGMENT "经查，本院作出民事判决书\n" NEW "认定", "m4");
    assert_match(EVENT_DECIDED, JUDGMENT "\f（2026）鲁9902民初9号民事判决书\n", "m4");
    assert_match(EVENT_DECIDED, JUDGMENT "\f借款合同\n（2026）青棠支行12号\n", "m4");
    assert_match(EVENT_ENFORCEMENT_NUMBERED,
                 ACCEPTANCE ENFORCED ABOUT("唐雨") "\n执行依据\n民事判决书\n" NEW, "m0");
    assert_match(EVENT_SERVED, "公告\n" OWN "吴桐：本院受理\n公告\n" NEW, "m4");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_number_goes_to_the_only_named_case),
        cmocka_unit_test(a_guarantor_does_not_decide),
        cmocka_unit_test(an_enforcement_is_told_by_its_number),
        cmocka_unit_test(other_events_need_the_number),
        cmocka_unit_test(a_ruling_has_the_number_of_the_trial_the_enforcement_or_the_freeze),
        cmocka_unit_test(other_titles_are_unused),
        cmocka_unit_test(a_case_that_is_not_ticked_may_be_meant),
        cmocka_unit_test(a_range_or_another_procedure_is_left_to_a_person),
        cmocka_unit_test(a_file_with_several_cases_finds_none),
        cmocka_unit_test(one_case_may_have_several_papers_and_cite_others)};
    RUN_TESTS(tests);
}
