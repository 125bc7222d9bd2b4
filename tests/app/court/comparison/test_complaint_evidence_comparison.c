/* A complaint beside its evidence: what is forged differs, what is not disclosed never matches. */
#include "app/court/comparison/comparison_fixture.h"

static void an_honest_suit_matches(void **)
{
    assert_rows("differs", "");
    assert_rows("unchecked", "名称、号码（被告二） 借款人本人签署 还款记录完整性 ");
}

/* "unchecked warn": result and tone of the row with this name. "": there is none. */
static void add_check(int seq, const char *number, const char *result)
{
    char text[512];
    (void)snprintf(
        text, sizeof text,
        "{'id':'k%d','seq':%d,'kind':'identity.check','fields':{'subject.id_number':'%s',"
        "'occasion':'签署借款合同','result':'%s'}}",
        seq, seq, number, result);
    json_array_append_new(cited_records(), read_quoted(text));
}

static void who_signed_always_has_a_row(void **)
{
    assert_row("借款人本人签署", "unchecked wait");
    add_check(10, "37", "通过");
    assert_row("借款人本人签署", "unchecked wait");
    add_check(11, "11", "通过");
    assert_row("借款人本人签署", "matches ok");
    add_check(12, "11", "不通过");
    assert_row("借款人本人签署", "unchecked warn");
    assert_row("其他签署人的身份核验", "");
    add_check(13, "37", "不通过");
    assert_row("其他签署人的身份核验", "unchecked warn");
}

static void add_call(int number, const char *id, const char *file, const char *delivery)
{
    char text[512];
    (void)snprintf(text, sizeof text,
                   "{'number':%d,'id':'%s','seq':9,'file':'%s','kind':'loan.notice','fields':{"
                   "'notice_kind':'宣布提前到期','delivery':'%s',"
                   "'delivered_at':'2026-05-06T10:00:00+08:00'}}",
                   number, id, file, delivery);
    json_array_append_new(evidence, read_quoted(text));
}

static void a_delivery_matches_only_with_its_receipt(void **)
{
    static const char what[] = "提前到期通知的送达";
    assert_row(what, "");
    set_element("early_maturity", "是");
    set_element("facts_text", "原告宣布借款提前到期，通知于2026年5月6日送达。");
    assert_row(what, "unchecked wait");
    add_call(4, "n", "file/1", "已签收");
    assert_row(what, "unchecked wait");
    add_call(5, "n", "file/2", "已签收");
    assert_row(what, "matches ok");
    add_call(6, "m", "file/1", "未送达");
    assert_row(what, "unchecked warn");
    set_element("facts_text", "提前到期通知于2026年4月6日送达。");
    assert_row(what, "differs bad");
}

static json_t *fields_of_item(size_t place)
{
    return json_object_get(json_array_get(evidence, place), "fields");
}

static void a_guarantors_receipt_is_not_the_borrowers(void **)
{
    set_element("early_maturity", "是");
    set_element("facts_text", "提前到期通知于2026年5月6日送达。");
    add_call(4, "g", "file/2", "已签收");
    set_text(fields_of_item(3), "party.name", "罗春燕");
    assert_row("提前到期通知的送达", "unchecked wait");
    add_call(5, "n", "file/2", "已签收");
    set_text(fields_of_item(4), "party.name", "恒润五金店");
    assert_row("提前到期通知的送达", "matches ok");
}

static void replace_time_by_day(json_t *fields, const char *time, const char *name, const char *day)
{
    assert_int_equal(json_object_del(fields, time), 0);
    set_text(fields, name, day);
}

static void records_with_a_day_alone_are_compared(void **state)
{
    replace_time_by_day(fields_of_item(1), "occurred_at", "occurred_on", "2026-01-01");
    for (size_t i = 0; i < 2; i++)
        replace_time_by_day(json_object_get(json_array_get(cited_records(), i), "fields"),
                            "occurred_at", "occurred_on", "2026-01-01");
    an_honest_suit_matches(state);
    set_element("contract_date", "2026-01-02");
    assert_rows("differs", "签订日期 ");
    set_element("early_maturity", "是");
    set_element("facts_text", "提前到期通知于2026年5月6日送达。");
    add_call(4, "n", "file/2", "已签收");
    replace_time_by_day(fields_of_item(3), "delivered_at", "delivered_on", "2026-05-06");
    assert_row("提前到期通知的送达", "matches ok");
}

static void another_shop_differs(void **)
{
    json_t *shop = json_array_get(json_object_get(line, "participants"), 0);
    set_text(shop, "id_number", "92Y");
    /* A defendant with the name of the licence and another shop's number. */
    NEVER_SAYS("相符", assert_rows("differs", "名称、号码（被告一） 借款人是否列为被告 "));
    set_text(shop, "name", "鑫源便利店");
    assert_rows("differs", "名称、号码（被告一） 借款人是否列为被告 ");
}

static void forged_terms_and_sums_differ(void **)
{
    set_element("penalty_interest", "20575.00");
    set_element("penalty_rate.2", "36");
    set_element("term_until", "2026-06-01");
    /* Penalty interest that is 20,000 higher than the records give. */
    NEVER_SAYS("本院重算", assert_rows("differs", "罚息 到期日 罚息年利率（%） "));
}

/* The complaint's costs are what the repayment has left of them, so it must not count twice. */
static void a_repayment_may_have_gone_to_the_costs(void **)
{
    json_array_append_new(
        cited_records(),
        read_quoted("{'id':'r','seq':4,'kind':'loan.repayment','fields':{'contract_no':'HT-1',"
                    "'note_no':'JJ-1','principal':'0.00','interest':'1000.00','penalty':'0.00',"
                    "'occurred_at':'2026-07-10T10:00:00+08:00'}}"));
    set_text(line, "amount", "109901.08");
    set_element("costs", "7000.00");
    assert_rows("differs", "期内利息 复利 ");
    set_element("costs_detail", "律师费7,500.00元、2026年的公证费500.00元");
    assert_rows("differs", "");
}

static void a_repayment_and_a_correction_count(void **)
{
    json_array_append_new(
        cited_records(),
        read_quoted("{'id':'x','seq':5,'kind':'evidence.correction','corrects':'c','fields':{"
                    "'contract_no':'HT-1','field':'合同金额','value':'120000.00'}}"));
    assert_rows("differs", "合同金额 ");
    set_element("agreed_amount", "120000.00");
    json_array_append_new(
        cited_records(),
        read_quoted("{'id':'r','seq':4,'kind':'loan.repayment','fields':{'contract_no':'HT-1',"
                    "'note_no':'JJ-1','principal':'5000.00','interest':'2312.78','penalty':'0.00',"
                    "'occurred_at':'2026-07-01T10:00:00+08:00'}}"));
    assert_rows("differs", "本金 期内利息 罚息 复利 ");
}

/* By hand: after two days of grace 183 days at 4 %, then 28 days at 6 % of 99,000. */
static void the_court_counts_by_the_banks_rules(void **)
{
    static const char *const more[] = {
        "{'id':'s','seq':4,'kind':'loan.contract','fields':{'contract_no':'ht 1','rate':'4',"
        "'amount':'120000.00','term.start':'2026-01-01','term.end':'2026-07-01',"
        "'occurred_at':'2026-01-01T09:00:00+08:00'}}",
        "{'id':'z','seq':5,'kind':'evidence.correction','corrects':'d','fields':{"
        "'contract_no':'HT-1','field':'rate','value':'4'}}",
        "{'id':'r','seq':6,'kind':'loan.repayment','fields':{'contract_no':'HT-1','note_no':'JJ01',"
        "'principal':'1000.00','interest':'2033.33','penalty':'0.00',"
        "'occurred_at':'2026-07-03T10:00:00+08:00'}}",
        "{'id':'t','seq':7,'kind':'case.exhibit','fields':{'contract_no':'HT-1',"
        "'title':'利息计算表','terms':'rest_days=不顺延 grace_days=2'}}"};
    static const char *const filed[][2] = {
        {"agreed_amount", "120000.00"}, {"annual_rate", "4"},      {"penalty_rate", "6"},
        {"principal", "99000.00"},      {"term_interest", "0.00"}, {"penalty_interest", "462.00"},
        {"compound_interest", "0.00"}};
    json_object_set_new(line, "subject", read_quoted("['JJ-1']"));
    for (size_t i = 0; i < COUNT_OF(more); i++)
        json_array_append_new(cited_records(), read_quoted(more[i]));
    for (size_t i = 0; i < COUNT_OF(filed); i++) set_element(filed[i][0], filed[i][1]);
    assert_rows("differs", "");
    assert_rows("unchecked", "名称、号码（被告二） 借款人本人签署 还款记录完整性 ");
    json_array_remove(cited_records(), json_array_size(cited_records()) - 1);
    assert_rows("differs", "本金 罚息 ");
}

static void what_is_not_disclosed_is_unchecked(void **)
{
    json_object_del(json_object_get(json_array_get(evidence, 1), "fields"), "penalty_rate");
    /* The contract discloses no penalty rate, and the usual one would fit. */
    NEVER_SAYS("本院重算", assert_rows("unchecked", "名称、号码（被告二） 借款人本人签署 罚息 复利 "
                                                    "还款记录完整性 罚息年利率（%） "));
    json_object_del(json_array_get(evidence, 2), "fixing");
    /* Not all records that the paper cites were brought. */
    NEVER_SAYS("本院重算",
               assert_rows("unchecked", "名称、号码（被告二） 借款人本人签署 放款金额 "
                                        "本金 利息、罚息、复利 还款记录完整性 罚息年利率（%） "));
    json_array_clear(evidence);
    /* No evidence has passed the gate. */
    NEVER_SAYS("相符", assert_rows("matches", ""));
}

/* --- values that occur in the evidence, but do not govern this claim -------------------------- */

static void cite(const char *quoted)
{
    json_array_append_new(cited_records(), read_quoted(quoted));
}

static void superseded_terms_do_not_match(void **)
{
    cite("{'id':'s','seq':4,'kind':'loan.contract','fields':{'contract_no':'HT-1','rate':'4',"
         "'penalty_rate':'6','amount':'120000.00','term.start':'2026-01-01',"
         "'term.end':'2026-07-10','occurred_at':'2026-03-01T09:00:00+08:00'}}");
    NEVER_SAYS("相符", assert_row("到期日", "unchecked warn"));
    NEVER_SAYS("相符", assert_row("合同金额", "unchecked warn"));
    NEVER_SAYS("相符", assert_row("罚息年利率（%）", "unchecked warn"));
    assert_row("签订日期", "matches ok");
    set_element("term_until", "2026-07-10");
    set_element("penalty_rate", "6");
    assert_row("到期日", "matches ok");
    assert_row("罚息年利率（%）", "matches ok");
}

static void one_notes_penalty_rate_is_not_every_notes(void **)
{
    cite("{'id':'e','seq':4,'kind':'loan.drawdown','fields':{'contract_no':'HT-1','rate':'4',"
         "'note_no':'JJ-2','amount':'50000.00','term.end':'2026-07-01',"
         "'occurred_at':'2026-02-01T10:00:00+08:00'}}");
    NEVER_SAYS("相符", assert_row("罚息年利率（%）", "unchecked warn"));
    set_element("penalty_rate.2", "6");
    assert_row("罚息年利率（%）", "matches ok");
}

static void another_contracts_rate_does_not_match(void **)
{
    cite("{'id':'o','seq':4,'kind':'loan.rate','fields':{'contract_no':'HT-9','rate':'18'}}");
    set_element("annual_rate", "18");
    NEVER_SAYS("相符", assert_row("年利率（%）", "differs bad"));
}

static void another_contracts_signing_does_not_match(void **)
{
    add_check(10, "11", "通过");
    set_text(json_object_get(json_array_get(cited_records(), 2), "fields"), "contract_no", "HT-9");
    NEVER_SAYS("相符", assert_row("借款人本人签署", "unchecked wait"));
}

static void another_contracts_notice_does_not_match(void **)
{
    set_element("early_maturity", "是");
    set_element("facts_text", "通知于2026年5月6日送达。");
    add_call(4, "n", "file/2", "已签收");
    set_text(fields_of_item(3), "contract_no", "HT-9");
    NEVER_SAYS("相符", assert_row("提前到期通知的送达", "unchecked wait"));
}

static void a_second_contract_is_not_proved_by_the_first(void **)
{
    set_element("contract_number.2", "HT-2");
    set_element("agreed_amount.3", "900000.00");
    NEVER_SAYS("相符", assert_row("合同编号", "unchecked wait"));
    NEVER_SAYS("相符", assert_row("合同金额", "unchecked wait"));
    set_text(fields_of_item(0), "contract_no", "ht 2");
    assert_row("证据所属合同", "");
    set_text(fields_of_item(0), "contract_no", "HT-9");
    assert_row("证据所属合同", "differs bad");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(superseded_terms_do_not_match, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(one_notes_penalty_rate_is_not_every_notes, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(another_contracts_rate_does_not_match, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(another_contracts_signing_does_not_match, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(another_contracts_notice_does_not_match, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_second_contract_is_not_proved_by_the_first, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(an_honest_suit_matches, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(who_signed_always_has_a_row, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_delivery_matches_only_with_its_receipt, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_guarantors_receipt_is_not_the_borrowers, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(records_with_a_day_alone_are_compared, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(another_shop_differs, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(forged_terms_and_sums_differ, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(a_repayment_may_have_gone_to_the_costs, read_suit,
                                        free_suit),
        cmocka_unit_test_setup_teardown(a_repayment_and_a_correction_count, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(the_court_counts_by_the_banks_rules, read_suit, free_suit),
        cmocka_unit_test_setup_teardown(what_is_not_disclosed_is_unchecked, read_suit, free_suit),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
