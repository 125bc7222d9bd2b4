/* Each result of an appeal, beside each paper. All people are invented. */
#include "litigation/judged/appeal_paper.h"

#include "check.h"

#define HEAD(title, verb) "民事" title "\n（2026）鲁99民终8号\n上诉人：严冬。\n" verb "如下：\n"
#define JUDGMENT          HEAD("判决书", "判决")
#define RULING            HEAD("裁定书", "裁定")
#define FEE               "二审案件受理费4,018元，由严冬负担。\n本判决为终审判决。"
#define FIRST             "青棠区人民法院（2026）鲁9902民初12号民事判决"
#define IS(result)        (UINT64_C(1) << RESULT_##result)

static void a_paper_admits_only_its_own_result(void **)
{
    static const struct {
        const char *text;
        uint64_t    admitted;
    } papers[] = {
        {JUDGMENT "驳回上诉，维持原判。" FEE, IS(UPHELD)},
        {JUDGMENT "一、维持" FIRST "第一项、第二项；二、撤销" FIRST "第三项；"
                  "三、驳回示范银行对严冬的诉讼请求。" FEE,
         IS(CHANGED)},
        {JUDGMENT "一、驳回上诉，维持原判第一项；二、严冬不承担保证责任。" FEE, IS(CHANGED)},
        {JUDGMENT "变更" FIRST "第一项为：偿还罚息4,200元。" FEE, IS(CHANGED)},
        {JUDGMENT "一、撤销原判第二项；二、犯罪线索移送公安机关。" FEE, IS(CHANGED)},
        {JUDGMENT "一、维持" FIRST "的第一、二项；二、驳回对严冬的诉讼请求。" FEE, IS(CHANGED)},
        {JUDGMENT "照准。", IS(UPHELD) | IS(CHANGED)},
        {HEAD("调解书", "协议") "各方另行结算。", IS(SETTLED)},
        {RULING "一、撤销" FIRST "；二、本案发回青棠区人民法院重审。", IS(REMANDED)},
        {RULING "一、撤销" FIRST "；二、驳回示范银行股份有限公司的起诉。", IS(SUIT_DISMISSED)},
        {RULING "一、撤销" FIRST "；二、准许示范银行撤回起诉。", IS(SUIT_WITHDRAWN)},
        {RULING "撤销原判。", IS(REMANDED) | IS(SUIT_DISMISSED) | IS(SUIT_WITHDRAWN)},
        {RULING "准许严冬撤回上诉。", 0},
        {RULING "驳回上诉，维持原裁定。", 0},
        {"民事判决书\n（2026）鲁9902民初12号\n原告：示范银行。判决如下：\n被告偿还本金5元。", 0},
        {"", UINT64_MAX}};
    for (size_t i = 0; i < COUNT_OF(papers); i++) {
        DEFER(pool_fini) struct memory_pool pool = {0};
        DEFER(buf_fini) struct buf          why = {0};
        struct appeal_paper                 paper;
        assert_int_equal(appeal_paper_read(bytes_str(papers[i].text), &pool, &paper), GZ_OK);
        for (enum docket_entry_outcome r = RESULT_REMANDED; r <= RESULT_SUIT_WITHDRAWN; r++) {
            const bool passes = appeal_paper_check(paper.says, r, BYTES_LIT(" "), &why) == GZ_OK;
            if (passes != ((papers[i].admitted >> r & 1) != 0))
                fail_msg("paper %zu beside %s", i, docket_outcome_name(r));
            assert_int_equal(appeal_paper_check(paper.says, r, BYTES_LIT("读错"), &why), GZ_OK);
        }
        assert_false(appeal_paper_contradicts(paper.says, RESULT_ABSENT));
    }
}

static void a_paper_that_decides_the_appeal_is_no_withdrawal(void **)
{
    DEFER(buf_fini) struct buf why = {0};
    assert_int_equal(appeal_paper_check_withdrawal(RESULT_PARTLY, &why), GZ_MALFORMED);
    assert_int_equal(appeal_paper_check_withdrawal(RESULT_UPHELD, &why), GZ_MALFORMED);
    assert_int_equal(appeal_paper_check_withdrawal(RESULT_WITHDRAWN, &why), GZ_OK);
    assert_int_equal(appeal_paper_check_withdrawal(RESULT_ABSENT, &why), GZ_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_paper_admits_only_its_own_result),
        cmocka_unit_test(a_paper_that_decides_the_appeal_is_no_withdrawal),
    };
    RUN_TESTS(tests);
}
