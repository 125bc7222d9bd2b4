#include "check.h"
#include "litigation/judged/judgment_heading.h"

#define NUMBER "（2026）鲁9902民初12号"
#define TITLE  "云汀市青棠区人民法院\n民 事 判 决 书\n"
#define BODY   "\n原告：鲁商示范银行。\n本院在（2025）鲁9902民初7号判决书中认定\n"

static bool is_named(const char *text, const char *number)
{
    const struct judgment_heading head = judgment_heading_read(bytes_str(text));
    return head.number.is_known && case_number_is_same(head.number.printed, number);
}

static void the_number_is_found_in_any_spelling(void **)
{
    static const char *const texts[] = {TITLE NUMBER BODY,
                                        TITLE "(2026)鲁9902民初12号" BODY,
                                        TITLE "（ 2026 ） 鲁 9902\u3000民初\u00a012 号" BODY,
                                        TITLE "〔２０２６〕鲁９９０２民初\n１２号" BODY,
                                        NUMBER "\n" TITLE                              BODY,
                                        "关联案件（2025）鲁9902民初7号\n" TITLE NUMBER BODY,
                                        "\f" TITLE "(2026)\n（盖章）\n" NUMBER         BODY};
    for (size_t i = 0; i < COUNT_OF(texts); i++) {
        assert_true(is_named(texts[i], NUMBER));
        assert_false(is_named(texts[i], "（2025）鲁9902民初7号"));
        assert_false(is_named(texts[i], "（2026）鲁9902民初1号"));
        assert_true(judgment_heading_read(bytes_str(texts[i])).title == TITLE_JUDGMENT);
    }
}

static void other_papers_are_told_apart(void **)
{
    assert_string_equal(judgment_heading_read(BYTES_LIT(TITLE BODY)).number.printed, "");
    assert_false(is_named(TITLE BODY, ""));
    assert_true(is_named(TITLE NUMBER "之一" BODY, NUMBER));
    assert_false(is_named(TITLE "(2026", NUMBER));
    assert_false(is_named("", NUMBER));
    assert_false(judgment_heading_read(BYTES_LIT("民事裁定书" NUMBER BODY)).title ==
                 TITLE_JUDGMENT);
    assert_true(judgment_heading_read(BYTES_LIT("草 稿\n" TITLE NUMBER BODY)).is_draft);
    assert_true(judgment_heading_read(BYTES_LIT(TITLE NUMBER BODY "理由：【请补充】")).is_draft);
    assert_false(judgment_heading_read(BYTES_LIT(TITLE NUMBER BODY "合同草稿")).is_draft);
}

static void the_orders_page_follows_the_last_lead_in(void **state)
{
#define ORDER "一、被告李娜于本判决生效之日起十日内偿还原告鲁商示范银行借款本金300,000.00元；\n"
    (void)state;
    assert_int_equal(
        judgment_first_order_position(BYTES_LIT("本院认为\f判决如\n下：" ORDER "\f附表\f")).page,
        2);
    assert_int_equal(
        judgment_first_order_position(BYTES_LIT("判决如下：\n- 1 -\f" ORDER "\f附表\f")).page, 2);
    assert_int_equal(
        judgment_first_order_position(BYTES_LIT("判决如下：" ORDER "\f判决如下：驳回。\f")).page,
        2);
    assert_int_equal(
        judgment_first_order_position(BYTES_LIT("一\n二\n三\n四\n\f判决如下：\n" ORDER "\f"))
            .percent,
        25);
    assert_int_equal(
        judgment_first_order_position(BYTES_LIT("调解\f达成如下协议：" ORDER "\f附表\f")).page, 2);
    assert_int_equal(judgment_first_order_position(BYTES_LIT("裁定如下\f")).page, 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(the_number_is_found_in_any_spelling),
                                       cmocka_unit_test(other_papers_are_told_apart),
                                       cmocka_unit_test(the_orders_page_follows_the_last_lead_in)};
    RUN_TESTS(tests);
}
