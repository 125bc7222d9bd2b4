/* From a docket, what staff enter and the loan's repayments to what is owed under a judgment. */
#include "api/litigation/progress/deduction_fixture.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/state/case_property.h"

static const char *suit_fact(struct judged_desk *d, const char *member)
{
    read_debt(d);
    static char               text[64];
    DEFER(json_unref) json_t *kept = loan_history_encode(d->history);
    (void)snprintf(text, sizeof text, "%s",
                   json_member_str(json_path_get(kept, "suits/S"), member));
    return text;
}

static void no_sum_is_judged_before_somebody_enters_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(ACCEPTED));
    read_debt(&d);
    assert_null(d.debt.suit);
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(JUDGED));
    assert_debt(&d, "asked/total", "107980.00");
    assert_debt(&d, "owed/total", "");
    assert_string_equal(suit_fact(&d, "part_due_on"), "2025-05-06");
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    assert_string_equal(suit_fact(&d, "part_due_on"), "");
    assert_debt(&d, "is_less", "false");
    assert_debt(&d, "liable/1/part", "joint");
    assert_debt(&d, "pay_by", "");
    assert_debt(&d, "owed/total", "111499.87"); /* with the fee, and 70 days */
    assert_refused(&d, enter_judgment, "{}", "请刷新页面");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(IN_FORCE));
    d.today = "2025-06-23";
    assert_debt(&d, "pay_by", "2025-06-13");
    assert_debt(&d, "owed/delay", "180.25");
    assert_debt(&d, "orders/0", "林晓岚偿还借款本金100,000.00元。");
    assert_debt(&d, "orders/4", "周建对上述债务承担连带清偿责任。");
    assert_string_equal(suit_fact(&d, "enforce_from"), "2025-06-14");
}

#define AMENDED(principal, day)                                                                    \
    "{'text':{'line':{'elements':{'principal':'" principal "','interest_until':'2025-" day "'}}}}"

static void an_amendment_counts_however_it_went_to_the_court(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    add_amendment(&d, "A1", MOTION_COUNTER, AMENDED("90000.00", "03-31"));
    add_amendment(&d, "A2", MOTION_DROPPED, AMENDED("1.00", "04-01"));
    assert_debt(&d, "asked/total", "90000.00");
    add_amendment(&d, "A3", MOTION_SENDING, AMENDED("80000.00", "04-10"));
    add_filing(&d.sued, "A3", "{'application':{}}", STATUS("received", "04-11", ""));
    add_amendment(&d, "A4", MOTION_SENDING, "{'text':{'line':{'participants':[]}}}");
    add_filing(&d.sued, "A4", "{}", STATUS("received", "04-12", ""));
    assert_debt(&d, "asked/total", "80000.00");
    assert_debt(&d, "asked/is_unsure", "");
}

static void what_was_asked_is_what_the_court_last_had(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    add_filing(&d.sued, "A1", "{'elements':{'principal':'90000.00','interest_until':'2025-03-31'}}",
               STATUS("accepted", "04-01", ""));
    add_filing(&d.sued, "A2", "{'elements':{'principal':'1.00'}}", STATUS("refused", "04-02", ""));
    add_filing(&d.sued, "A3", "{'elements':{'principal':'2.00'}}", "");
    assert_debt(&d, "asked/total", "90000.00");
    assert_debt(&d, "asked/counted_until", "2025-03-31");
    add_filing(&d.sued, "A4", "{}", STATUS("received", "04-03", ""));
    assert_debt(&d, "asked/is_unsure", "true");
    assert_false(offers_statement(&d));
}

static void a_wrong_part_is_refused_and_an_entered_one_corrected(void **state)
{
    static const char *const cases[][2] = {
        {"{'principal':''}", "“本金”未填写"},
        {"{'costs':'1,2'}", "“律师费等费用”金额格式有误"},
        {"{'costs':0}", "须为文本"},
        {"{'principal':'1000000','reason.principal':''}", "本金多于诉讼请求"},
        {"{'counted_until':'2025-05-07'}", "晚于判决日"},
        {"{'counted_until':'2024-02-28'}", "早于放款日"},
        {"{'costs':'0','deduction':''}", "“已扣除的还款”未填写"},
        {"{'days':'-1'}", "0 至 1200"},
        {"{'runs':'按另定的年利率'}", "“计息分段”未填写"},
        {"{'runs':'按另定的年利率','periods':''}", "“计息分段”未填写"},
        {"{'runs':'按另定的年利率','periods':'本金 合同 合同 43.5'}", "不超过 24"},
        {"{'periods':'本金 合同 合同 4.35'}", "不适用"},
        {"{'liable.2':'也许'}", "“周建”不是有效选项"},
        {"{'liable.1':'不承担责任','liable.2':'不承担责任'}", "无任何被告"}};
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    for (size_t i = 0; i < COUNT_OF(cases); i++)
        assert_refused(&d, enter_judgment, cases[i][0], cases[i][1]);
    assert_debt(&d, "is_entered", "false");
    take_step(&d, enter_judgment, "{'liable.2':'不承担责任','other':'第一行。\\n第二行'}");
    assert_debt(&d, "is_less", "true");
    assert_debt(&d, "orders/3", "第一行；第二行。");
    assert_refused(&d, enter_judgment, "{'reason':'错了'}", "请刷新页面");
    assert_refused(&d, enter_judgment, "{'replaces':true,'reason':'　'}", "“理由”未填写");
    take_step(&d, enter_judgment,
              "{'replaces':true,'reason':'错了','costs':' １,０００ ','runs':'按另定的年利率',"
              "'periods':'本金 合同 合同 3.6%'}");
    assert_debt(&d, "given/total", "105980.00");
    assert_debt(&d, "owed/daily", "10.00");
    assert_debt(&d, "liable/1/part", "none");
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'不是这一件'}");
    assert_debt(&d, "is_entered", "false");
}

static void a_second_instance_takes_the_place_of_the_first(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-09-10", DOCKET(JUDGED));
    take_step(&d, enter_judgment, "{'costs':'0'}");
    assert_refused(&d, enter_judgment_upheld_on_appeal, "{}", "二审");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(JUDGED "," ENTRY("appeal_decision", "09-01", "")));
    assert_debt(&d, "is_entered", "true");
    assert_true(debt_stop_has_cause(d.debt.suit, STOP_APPEAL_UNSTATED));
    assert_true(debt_stop_all_spare_paid_debt(d.debt.suit));
    take_step(&d, enter_judgment_upheld_on_appeal, "{}");
    assert_debt(&d, "given/total", "104980.00");
    assert_null(d.debt.calculated.stop);
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'改判了'}");
    take_step(&d, enter_judgment, "{'costs':'2000'}");
    assert_debt(&d, "given/total", "106980.00");
    set_status(&d.sued, COURT_KNOWS_ALL,
               DOCKET(JUDGED "," ENTRY("appeal_decision", "09-01", "") "," ENTRY("decision",
                                                                                 "09-09", "")));
    assert_debt(&d, "given/total", ""); /* it was remanded */
    take_step(&d, enter_judgment, "{'costs':'1000','days':'10'}");
    assert_debt(&d, "given/total", "105980.00");
}

#define AGREED                                                                                     \
    ACCEPTED "," ENTRY("decision", "05-06", ",'result':'mediation'") "," ENTRY("effective",        \
                                                                               "05-06", "")

static void a_settlement_falls_due_by_instalments(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-07-10", DOCKET(AGREED));
    assert_debt(&d, "paper", "民事调解书");
    assert_false(offers_statement(&d));
    assert_refused(&d, enter_court_settlement, PLAN("2025-06-30 50000"), "合计50,000.00元");
    assert_refused(&d, enter_court_settlement, PLAN("2025-06-30 1\\n下月 2"),
                   "“分期”第 2 行的“日期”日期格式有误");
    assert_refused(&d, enter_court_settlement, PLAN("2025-06-30 1\\n2025-06-30 2"), "先后");
    take_step(&d, enter_court_settlement, PLAN("2025-06-30 50,000\\r\\n\\r\\n2025-12-31　57980"));
    assert_debt(&d, "due", "50078.79"); /* ten days on what of it is no interest */
    record_repayment(d.sued.loan, "2025-06-30", "45020.00", "4980.00", "");
    assert_debt(&d, "due", "0.00");
    assert_string_equal(suit_fact(&d, "enforce_from"), "2026-01-01");
}

static void the_time_to_enforce_follows_the_days_of_the_operative_part(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-08-20", DOCKET(IN_FORCE));
    assert_enforceable_until(&d, "2027-06-14");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(UNTIMED));
    take_step(&d, enter_judgment, "{'days':'20'}");
    assert_enforceable_until(&d, "2027-06-23");
}

static void the_time_to_enforce_runs_from_the_last_instalment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-07-10", DOCKET(AGREED));
    assert_enforceable_until(&d, ""); /* the time to pay is not yet known */
    take_step(&d, enter_court_settlement, PLAN("2027-06-30 50000\\n2029-06-29 57980"));
    assert_enforceable_until(&d, "2031-06-30");
}

static void instalments_count_where_a_settlement_fixes_the_interest_ahead(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-07-10", DOCKET(AGREED));
    take_step(
        &d, enter_court_settlement,
        "{'counted_until':'2025-12-31','fee':'0','delay':'照计','on_default':'其余各期一并到期',"
        "'instalments':'2025-06-30 50000\\n2025-12-31 57980'}");
    assert_debt(&d, "due", "108160.25");
    record_repayment(d.sued.loan, "2025-04-01", "1000.00", "0.00", "");
    answer(&d, "d");
    record_repayment(d.sued.loan, "2025-06-30", "45020.00", "4980.00", "");
    assert_debt(&d, "due", "0.00");
    assert_debt(&d, "owed/total", "57980.00");
}

static void the_borrowers_bankruptcy_stops_all_interest(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-08-20", DOCKET(IN_FORCE));
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    record_on(d.sued.loan, "2025-06-20", "loan.status", "'status':'破产受理','party.name':'周建'");
    assert_debt(&d, "liable/1/bankrupt_on", "2025-06-20");
    assert_debt(&d, "owed/daily", "33.17");
    record_on(d.sued.loan, "2025-06-24", "loan.status", "'status':'破产受理'");
    assert_debt(&d, "liable/0/bankrupt_on", "2025-06-24");
    assert_debt(&d, "owed/daily", "0.00");
    assert_debt(&d, "owed/delay", "180.25");     /* 10 days */
    assert_debt(&d, "owed/interest", "6721.22"); /* 115 days */
    assert_debt(
        &d, "orders/1",
        "林晓岚支付利息（含罚息、复利）6,721.22元（借款人破产，自2025年6月24日起停止计算）。");
}

static void what_a_guarantor_pays_uses_up_his_limit(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-10", DOCKET(IN_FORCE));
    take_step(&d, enter_judgment, "{'max.2':'30000'}");
    record_repayment(d.sued.loan, "2025-06-09", "5000.00", "0.00", "");
    assert_debt(&d, "liable/1/max_left", "");
    record_repayment(d.sued.loan, "2025-06-10", "20000.00", "0.00", ",'party.name':'周建'");
    assert_debt(&d, "orders/1",
                "林晓岚支付自2025年6月10日起的利息，以未还本金为基数，"
                "按合同约定的利率（年利率5.4%）计算至实际清偿之日。");
    assert_debt(
        &d, "orders/2",
        "周建对上述债务在最高额30,000.00元内承担连带清偿责任，扣除其已经支付的，尚余10,000.00元。");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-06-10','amount':'12000','way':'" COSTS_FROM_PAYER "','party':'周建'}");
    assert_debt(&d, "recovered", "37000.00");
    assert_debt(&d, "liable/1/max_left", "0.00");
    assert_debt(&d, "orders/2", "");
}

static void money_counts_once_and_ends_the_debt(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-08-20", DOCKET(UNTIMED));
    take_step(&d, enter_judgment, "{'runs':'不再计息','days':'1200'}");
    record_repayment(d.sued.loan, "2025-02-20", "2.00", "0.00", "");
    let_draft_know_records(&d);
    record_repayment(d.sued.loan, "2025-04-01", "1000.00", "0.00", ",'party.name':'周建'");
    record_repayment(d.sued.loan, "2025-04-02", "20.00", "0.00",
                     ",'channel':'减免','transaction_no':'W1'");
    assert_debt(&d, "remitted", "20.00");
    record_repayment(d.sued.loan, "2025-04-02", "20.00", "0.00", ",'reverses':'W1'");
    record_repayment(d.sued.loan, "2025-04-03", "300.00", "0.00", ",'transaction_no':'T1'");
    record_repayment(d.sued.loan, "2025-04-04", "300.00", "0.00", ",'reverses':'T1'");
    assert_debt(&d, "recovered", "1000.00");
    assert_debt(&d, "came_in/0/by", "周建");
    assert_refused(&d, enter_received_enforcement_money,
                   "{'on':'2025-08-21','amount':'1','way':'法院执行款'}", "晚于今日");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-08-01','amount':'50000','way':'法院执行款'}");
    assert_refused(&d, enter_received_enforcement_money,
                   "{'on':'2025-08-01','amount':'50000','way':'法院执行款'}", "一笔相同的款项");
    record_repayment(d.sued.loan, "2025-08-04", "44000.00", "540.00", "");
    assert_debt(&d, "recovered", "51000.00");
    (void)snprintf(d.record, sizeof d.record, "%s",
                   d.debt.received.all[1].doubtful_repayments.all[0].record);
    take_step(&d, mark_repayment_not_duplicate, "{'record':true}");
    assert_debt(&d, "owed/total", "14900.00");
    assert_true(has_row(&d, "enforce"));
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-08-20','amount':'15000','way':'法院执行款'}");
    assert_debt(&d, "paid_on", "2025-08-20");
    assert_debt(&d, "overpaid", "100.00");
    assert_string_equal(suit_fact(&d, "paid_on"), "2025-08-20");
    assert_false(has_row(&d, "enforce"));
    assert_string_equal(suit_fact(&d, "enforce_from"), "");
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'别的案子的'}");
    assert_true(has_row(&d, "enforce"));
    set_status(&d.sued, COURT_KNOWS_ALL,
               DOCKET(UNTIMED "," ENTRY("enforcement_ended", "08-19", ",'result':'paid'")));
    assert_debt(&d, "owed/total", "14900.00");
    assert_debt(&d, "unaccounted", "14900.00");
}

static void a_loan_that_the_books_have_settled_is_not_pressed_for_the_fee(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-08-20", DOCKET(IN_FORCE));
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    record_repayment(d.sued.loan, "2025-08-01", "100000.00", "7400.00", ",'balance':'0.00'");
    assert_debt(&d, "is_paid", "false");
    assert_string_equal(suit_fact(&d, "enforce_from"), "");
}

static const char *first_lead(struct judged_desk *d)
{
    read_debt(d);
    const struct properties rows = case_property_rows(d->history);
    POOL_EACH(row, rows)
        if (row->is_lead) return row->name;
    return "";
}

static void leads_are_added_and_struck(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-08-20", DOCKET(IN_FORCE));
    take_step(&d, enter_judgment, "{'liable.2':'不承担责任'}");
    assert_refused(&d, enter_tip_on_debtor_assets, "{'party':'周建','lead':'一辆车'}",
                   "“财产所有人”");
    take_step(&d, enter_tip_on_debtor_assets, "{'party':'林晓岚','lead':'一辆车'}");
    assert_refused(&d, enter_tip_on_debtor_assets, "{'party':'林晓岚','lead':'一辆车 '}",
                   "该线索已登记");
    assert_string_equal(first_lead(&d), "一辆车");
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'卖了'}");
    assert_refused(&d, revoke_judgment_entry, "{'record':true,'reason':'卖了'}", "请刷新页面");
    record_on(d.sued.loan, "2025-08-01", JUDGMENT_KIND,
              "'event':'lead','title':'线索','suit':'S','lead':'别的系统送来的'");
    assert_string_equal(first_lead(&d), "");
}

static void no_system_sends_in_the_name_of_the_pages(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-08-20", DOCKET(IN_FORCE));
    DEFER(buf_fini) struct buf                 text = {0};
    struct installed_bank                     *b = d.sued.loan.b;
    struct intake_item                         item;
    set_quoted(&text, "{'event_number':'P1','source':'page','kind':'case.judgment','matter':'HT-1',"
                      "'fields':{'contract_no':'HT-1','occurred_at':'2025-08-01 10:00:00',"
                      "'event':'lead','title':'线索','suit':'S','lead':'一辆车'}}");
    assert_ok(json_item_read(b->reader, buf_bytes(&text), 0, clock_now(), NULL, &item));
    assert_ok(db_begin(b->f.db));
    assert_ok(record_make(&b->f.bank, b->f.db, &item, 0, clock_now(), &b->answer));
    assert_ok(db_commit(b->f.db));
    assert_string_equal(first_lead(&d), "");
    assert_string_equal(b->answer.code, "source");
}

static bool has_changes(const struct judged_desk *d, uint64_t seq)
{
    DEFER(suit_changes_fini) struct suit_changes c = {0};
    const struct litigation_context              l = litigation_of(d);
    DEFER(loaded_suit_fini) struct loaded_suit   s = loaded_suit_init(l.bank, l.db, &d->sued.suit);
    assert_ok(suit_changes_find_since_record(&l, &s, seq, &c));
    return c.rows != NULL;
}

static void a_repayment_after_the_judgment_asks_for_no_amendment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-08-20", DOCKET(ACCEPTED));
    record_repayment(d.sued.loan, "2025-08-01", "50000.00", "940.00", "");
    assert_true(has_changes(&d, 3));
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(JUDGED));
    assert_false(has_changes(&d, 3));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(no_sum_is_judged_before_somebody_enters_it),
        INSTALLED_TEST(an_amendment_counts_however_it_went_to_the_court),
        INSTALLED_TEST(what_was_asked_is_what_the_court_last_had),
        INSTALLED_TEST(a_wrong_part_is_refused_and_an_entered_one_corrected),
        INSTALLED_TEST(a_second_instance_takes_the_place_of_the_first),
        INSTALLED_TEST(a_settlement_falls_due_by_instalments),
        INSTALLED_TEST(the_time_to_enforce_follows_the_days_of_the_operative_part),
        INSTALLED_TEST(the_time_to_enforce_runs_from_the_last_instalment),
        INSTALLED_TEST(instalments_count_where_a_settlement_fixes_the_interest_ahead),
        INSTALLED_TEST(the_borrowers_bankruptcy_stops_all_interest),
        INSTALLED_TEST(what_a_guarantor_pays_uses_up_his_limit),
        INSTALLED_TEST(money_counts_once_and_ends_the_debt),
        INSTALLED_TEST(a_loan_that_the_books_have_settled_is_not_pressed_for_the_fee),
        INSTALLED_TEST(leads_are_added_and_struck),
        INSTALLED_TEST(no_system_sends_in_the_name_of_the_pages),
        INSTALLED_TEST(a_repayment_after_the_judgment_asks_for_no_amendment),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
