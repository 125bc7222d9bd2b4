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
    static const struct delivery_case cases[] = {
        {"", {tang, 1}, ""},
        {"", {shao, 2}, ""},
        {"", {li, 1}, ""},
        {"", {li, 1}, ""},
        {"(2026) 鲁9902民初第0810号", {wu, 1}, "（2027）鲁9902执77号"},
        {"（2026）鲁9902民初811号", {wu, 1}, ""},
        {"（2026）鲁9902民初811号", {wu, 1}, ""},
        {"", {he, 2}, ""},
        {"", {zhou, 2}, ""}};
    const struct judgment_heading head = judgment_heading_read(bytes_str(text));
    const struct delivery_match match = delivered_paper_match(&head, event, cases, COUNT_OF(cases));
    char said[16] = {"-m?"[match.outcome]};
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        if (match.fits[i]) said[strlen(said)] = (char)('0' + i);
    if (strcmp(said, expected) != 0) fail_msg("%s, not %s: %s", said, expected, text);
}

static void a_new_number_goes_to_the_only_named_case(void **state)
{
    (void)state;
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

static void a_guarantor_does_not_decide(void **state)
{
    (void)state;
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("何川、青棠担保公司"), "m7");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("青棠担保公司、周岚"), "m8");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("何川、周岚、青棠担保公司"), "?78");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("青棠担保公司等"), "?78");
    assert_match(EVENT_ACCEPTED, ACCEPTANCE NEW ABOUT("王五、云汀商贸(集团)有限公司"), "?1");
}

static void an_enforcement_is_told_by_its_number(void **state)
{
    (void)state;
    assert_match(EVENT_ACCEPTED, ACCEPTANCE ENFORCED ABOUT("唐雨"), "-");
    assert_match(EVENT_ENFORCEMENT_NUMBERED, ACCEPTANCE NEW ABOUT("唐雨"), "-");
    assert_match(EVENT_ENFORCEMENT_NUMBERED, ACCEPTANCE "（2027）鲁9902执保3号" ABOUT("唐雨"), "-");
    assert_match(EVENT_ENFORCEMENT_NUMBERED, ACCEPTANCE ENFORCED ABOUT("唐雨"), "m0");
    assert_match(EVENT_ENFORCEMENT_NUMBERED, ACCEPTANCE ENFORCED ABOUT("吴桐"), "?456");
    assert_match(EVENT_ENFORCEMENT_NUMBERED,
                 ACCEPTANCE ENFORCED ABOUT("吴桐") "依据（2026）鲁9902民初811号判决", "m56");
}

static void other_events_need_the_number(void **state)
{
    (void)state;
    assert_match(EVENT_FEE_DUE, COURT "缴费通知书\n〔2026〕鲁9902民初 810 号", "m4");
    assert_match(EVENT_FEE_DUE, COURT "诉讼费用交费通知书\n（2026）鲁9902民初811号", "m56");
    assert_match(EVENT_FEE_DUE, COURT "交纳诉讼费用通知书\n（2026）鲁9902民初81号", "?");
    assert_match(EVENT_FEE_DUE, COURT "交纳诉讼费用通知书\n" NEW ABOUT("唐雨"), "?");
    assert_match(EVENT_HEARING, COURT "传 票\n案号 （2026）鲁9902民初810号", "m4");
    assert_match(EVENT_DECISION_SERVED, COURT "民事判决书\n（2026）鲁9902民初810号", "m4");
}

static void a_ruling_has_the_number_of_the_trial_the_enforcement_or_the_freeze(void **state)
{
    (void)state;
    assert_match(EVENT_PRESERVED, COURT "民事裁定书\n（2026）鲁9902民初810号之一", "m4");
    assert_match(EVENT_PRESERVED, COURT "民事裁定书\n（2027）鲁9902执保3号" ABOUT("唐雨"), "m0");
    assert_match(EVENT_PRESERVED, COURT "民事裁定书\n（2027）鲁9902执保3号" ABOUT("李娜"), "?23");
    assert_match(EVENT_PRESERVED, COURT "民事裁定书\n" NEW ABOUT("唐雨"), "?");
    assert_match(EVENT_ENFORCEMENT_ENDED, COURT "执行裁定书\n（2027）鲁9902执77号之二", "m4");
    assert_match(EVENT_ENFORCEMENT_ENDED, COURT "执行裁定书\n（2027）鲁9902执78号" ABOUT("唐雨"),
                 "?");
}

static void other_titles_are_unused(void **state)
{
    (void)state;
    assert_match(EVENT_FEE_DUE, ACCEPTANCE "（2026）鲁9902民初810号", "-");
    assert_match(EVENT_FEE_DUE, COURT "退还诉讼费用通知书\n（2026）鲁9902民初810号", "-");
    assert_match(EVENT_ACCEPTED, COURT "不予受理通知书\n" NEW ABOUT("唐雨"), "-");
    assert_match(EVENT_ACCEPTED, COURT "诉讼须知\n收到受理案件通知书后，请交费。", "-");
    assert_match(EVENT_ACCEPTED, "", "-");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_new_number_goes_to_the_only_named_case),
        cmocka_unit_test(a_guarantor_does_not_decide),
        cmocka_unit_test(an_enforcement_is_told_by_its_number),
        cmocka_unit_test(other_events_need_the_number),
        cmocka_unit_test(a_ruling_has_the_number_of_the_trial_the_enforcement_or_the_freeze),
        cmocka_unit_test(other_titles_are_unused)};
    RUN_TESTS(tests);
}
