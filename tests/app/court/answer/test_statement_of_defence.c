/* A defendant's answer and its questions. The people are invented. */
#include "app/court/answer/statement_of_defence.h"

#include "app/court/answer/defence_questionnaire.h"
#include "check.h"
#include "host/json_ref.h"

static const struct date today = {2026, 12, 26};

/* JSON with ' for ". */
static json_t *parse(const char *text)
{
    char copy[2048] = {0};
    for (size_t i = 0; text[i] != 0; i++) copy[i] = (char)(text[i] == '\'' ? '"' : text[i]);
    json_t *json = json_loads(copy, 0, NULL);
    assert_non_null(json);
    return json;
}

static const char line[] =
    "{'amount':'190238.15','participants':[{'role':'plaintiff','name':'甲银行'},"
    "{'role':'defendant','type':'organisation','name':'王丙商店'},"
    "{'role':'defendant','type':'person','name':'王丙'},"
    "{'role':'defendant','type':'person','name':'李丁'}],"
    "'elements':{'borrower':'赵戊、王丙商店','guarantor':'孙己','guarantor.2':'王丙',"
    "'principal_paid':'60000.00','interest_paid':'12.00','other_claims':'无'}}";

static void typed_answer_is_stored_in_normal_form(void **)
{
    DEFER(defence_fini) struct statement_of_defence d = {0}, again = {0};
    DEFER(buf_fini) struct buf                      why = {0};
    DEFER(json_unref) json_t                       *typed =
        parse("{'rows':{'D1':{'agrees':true,'text':''},'D2':{'agrees':null},"
              "'D8':{'agrees':false,'text':' 转账 ',"
              "'paid':[{'on':'2026-10-28','amount':'５,０００'}]}},"
              "'other':{'agrees':false},'mediation':'unsure'}");
    DEFER(json_unref) json_t *normal =
        parse("{'rows':{'D1':{'agrees':true},'D8':{'agrees':false,'text':'转账',"
              "'paid':[{'on':'2026-10-28','amount':'5000.00'}]}},"
              "'other':{'agrees':false},'mediation':'unsure'}");
    assert_ok(defence_parse_input(typed, today, FORM_BY_PARTY, &d, &why));
    DEFER(json_unref) json_t *stored = defence_encode(&d);
    assert_true(json_equal(stored, normal));
    assert_ok(defence_decode(stored, &again));
    assert_int_equal(again.row_replies[defence_find_complaint_row_index("D2")].stance,
                     DEFENCE_SILENT);
    assert_int_equal(money_fen(again.alleged_repayments[0].amount), 500000);
}

static void wrong_answers_name_their_cause(void **)
{
    static const char *const cases[][2] = {
        {"[]", "无法识别"},
        {"{'rows':{'B6':{'agrees':true}}}", "起诉状中没有"},
        {"{'rows':{'B1':{'agrees':'no'}}}", "“本金”的意见无法识别"},
        {"{'rows':{'B1':{'agrees':true,'text':'不对'}}}", "请选择有异议"},
        {"{'rows':{'B1':{'agrees':false,'paid':[{'on':'2026-10-28','amount':'1'}]}}}", "还款情况"},
        {"{'rows':{'D8':{'agrees':false,'paid':[{'on':'2026-12-27','amount':'1'}]}}}", "晚于今日"},
        {"{'rows':{'D8':{'agrees':false,'paid':[{'on':'2026-10-28','amount':'0'}]}}}", "还款金额"},
        {"{'mediation':'maybe'}", "调解意愿"}};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        DEFER(defence_fini) struct statement_of_defence d = {0};
        DEFER(buf_fini) struct buf                      why = {0};
        DEFER(json_unref) json_t                       *typed = parse(cases[i][0]);
        assert_int_equal(defence_parse_input(typed, today, FORM_BY_PARTY, &d, &why), GZ_MALFORMED);
        assert_ok(buf_add_byte(&why, 0));
        assert_non_null(strstr((const char *)why.p, cases[i][1]));
    }
}

static void role_needs_the_whole_name(void **state)
{
    static const char *const  roles[] = {"borrower", "guarantor", "other"};
    DEFER(json_unref) json_t *filing = parse(line);
    (void)state;
    for (int i = 0; i < 3; i++) {
        const struct filed_suit_defendant_view suit = {.filing_json = filing,
                                                       .defendant_position = i + 2};
        assert_string_equal(filed_suit_defendant_role(&suit), roles[i]);
    }
#define NAMESAKE(number) "{'role':'defendant','name':'李娜','id_number':'" number "'}"
    static const char *const  by_place[] = {"borrower", "guarantor", "owner"};
    DEFER(json_unref) json_t *shared = parse(
        "{'elements':{'borrower':'李娜','guarantor':'李娜','collateral_provider':'李娜（尾号3333）'},"
        "'participants':[" NAMESAKE("91111") "," NAMESAKE("92222") "," NAMESAKE("93333") "]}");
    for (int i = 0; i < 3; i++)
        assert_string_equal(filed_suit_defendant_role(&(struct filed_suit_defendant_view){
                                .filing_json = shared, .defendant_position = i + 1}),
                            by_place[i]);
}

static void assert_asked(const json_t *filing, const char *expected)
{
    DEFER(defence_questionnaire_fini) struct defence_questionnaire asked = {0};
    DEFER(buf_fini) struct buf                                     rows = {0};
    assert_ok(defence_questionnaire_build(
        &(struct filed_suit_defendant_view){filing, "某法院", NULL, 3}, "您", &asked));
    for (const struct defence_question *q = asked.list; q < asked.list + asked.n; q++) {
        for (size_t i = 0; i < q->rows_n; i++)
            assert_ok(buf_add_str(&rows, defence_rows[q->rows[i]].key));
        assert_ok(buf_add_byte(&rows, '|'));
    }
    assert_ok(buf_add_byte(&rows, 0));
    assert_string_equal((const char *)rows.p, expected);
}

static void only_rows_that_occur_are_asked(void **)
{
    DEFER(json_unref) json_t *filing = parse(line);
    assert_asked(filing, "D1D2|D3|D4|D8|D14|B1B2B8|||");
    json_object_update_new(
        json_object_get(filing, "elements"),
        parse(
            "{'drawdown_date':'2025-09-10','repayment_method':'等额本息','early_maturity':'是',"
            "'annual_rate':'4.35','overdue_from':'2026-07-21','guarantee_mode':'一般保证',"
            "'collateral':'房屋','collateral.2':'货车','collateral_limit.2':'1.00',"
            "'other_security':'保证金','security_claim':'清偿','costs':'1.00','other_claims':'有'}"));
    assert_asked(filing, "D1D2|D3D6|D4D7|D5|D8|D9||D14|D15|D10D11D12D13D16|B3|B5|B1B2B8|B4|B7|||");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(typed_answer_is_stored_in_normal_form),
        cmocka_unit_test(wrong_answers_name_their_cause),
        cmocka_unit_test(role_needs_the_whole_name),
        cmocka_unit_test(only_rows_that_occur_are_asked),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
