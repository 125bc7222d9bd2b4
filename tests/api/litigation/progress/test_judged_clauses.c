/* Clauses of real papers: 100,000 yuan, with 625.98 of interest up to 11 January 2026. */
#include "api/litigation/progress/judged_debt_fixture.h"
#include "app/litigation/history/debt/debt_json.h"

/* The text of today's demand on the borrower, or why none is written. */
static void assert_letter_says(struct judged_desk *d, const char *words)
{
    DEFER(letter_loan_data_fini) struct loan_data_for_letters loan = {0};
    DEFER(json_unref) json_t                                 *letter = NULL;
    const struct litigation_context                           l = litigation_of(d);
    read_debt(d);
    assert_ok(letter_loan_data_load(&l, d->history->id, day_of_text(d->today), &loan));
    const struct letter_compose_request order = {NOTICE_DEMAND, json_array_get(loan.parties, 0),
                                                 "TZ-1", ""};
    const char *text = why_no_letter_is_allowed_for_loan(&loan, NOTICE_DEMAND);
    if (text == NULL) {
        assert_ok(letter_compose(&loan, &order, &letter));
        text = json_string_value(json_path_get(letter, "rows/0/1"));
    }
    if (strstr(text, words) == NULL) fail_msg("%s is not in: %s", words, text);
}

/* Stores a record as the pages do, past the checks of today's forms. */
static void store_entry(struct judged_desk *d, const char *kind, const char *quoted)
{
    DEFER(buf_fini) struct buf      why = {0};
    DEFER(json_unref) json_t       *fields = json_of_quoted(quoted);
    const struct litigation_context l = litigation_of(d);
    const struct permission_request permit =
        account_build_permission_request(&d->officer, ACT_SUIT_ENTER);
    const struct manual_record_context by = {l.bank, l.db, &d->officer, &permit, clock_now()};
    const struct manual_loan_record    a = {
        .loan_id = d->sued.suit.matter_id, .kind = kind, .fields = fields};
    if (enter_loan_record_by_hand(&by, &a, d->record, &why) != GZ_OK)
        fail_msg("%s: %.*s", quoted, (int)why.n, (const char *)why.p);
}

#define ENTRY_2026(code, day, more) "{'code':'" code "','at':'2026-" day "T10:00:00+08:00'" more "}"
#define JUDGED_2026                                                                                \
    DOCKET(ACCEPTED "," ENTRY_2026("decision", "03-16",                                            \
                                   ",'result':'judgment','days':10") "," ENTRY_2026("effective",   \
                                                                                    "04-07", ""))
#define AGREED_2026                                                                                \
    DOCKET(ACCEPTED "," ENTRY_2026("decision", "03-16", ",'result':'mediation'") "," ENTRY_2026(   \
        "effective", "03-16", ""))
#define FEWER(from) "本金 合同 60000 合同罚息利率\\n本金 " from " 合同 合同罚息利率"
#define PART(more)                                                                                 \
    "{'interest':'310','penalty':'315','compound':'0.98','costs':'0','fee':'0',"                   \
    "'counted_until':'2026-01-11'" more "}"
#define SIMPLE ",'runs':'按合同罚息利率，不计复利'"
#define AGAIN  ",'replaces':true,'reason':'更正'"

static void interest_ends_where_the_paper_says(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2026-12-21", JUDGED_2026);
    assert_refused(&d, enter_judgment, PART(",'runs_until':'指定日期'"), "“指定日期”");
    take_step(&d, enter_judgment, PART(SIMPLE ",'runs_until':'履行期限届满之日'"));
    assert_debt(&d, "owed/interest", "2065.98");
    assert_debt(&d, "orders/1", "林晓岚支付利息（含罚息、复利）2,065.98元（计至2026年4月17日）。");
    assert_enforceable_until(&d, "2028-04-17");
    take_step(&d, enter_judgment, PART(AGAIN ",'runs_until':'生效之日'"));
    assert_debt(&d, "owed/interest", "1915.98");
    take_step(&d, enter_judgment,
              PART(AGAIN ",'runs_until':'指定日期','runs_until_day':'2026-01-21'"));
    assert_debt(&d, "owed/interest", "775.98");
}

static void interest_runs_on_the_principal_of_its_time(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2026-12-21", JUDGED_2026);
    record_repayment(d.sued.loan, "2026-03-02", "40000.00", "0.00", "");
    take_step(&d, enter_judgment, PART(SIMPLE ",'principal':'60000','deduction':'deducted'"));
    assert_debt(&d, "owed/interest", "4006.98");
    take_step(&d, enter_judgment,
              PART(AGAIN ",'deduction':'deducted','runs':'按另定的年利率','periods':'" FEWER(
                  "2026-03-02") "'"));
    assert_debt(&d, "owed/interest", "3712.98");
    assert_refused(&d, enter_judgment, PART(AGAIN ",'periods':'" FEWER("2026-01-11") "'"),
                   "须晚于计息截止日");
}

/* Returns by how many fen a sweep of 0.18 on this day lowers the judged debt. */
static int64_t effect_of_sweep(struct judged_desk *d, const char *day)
{
    read_debt(d);
    const int64_t before = d->debt.calculated.sums.total;
    record_repayment(d->sued.loan, day, "0.00", "0.18", "");
    read_debt(d);
    return before - d->debt.calculated.sums.total;
}

static void a_sweep_is_deducted_exactly_once(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-21", DOCKET(JUDGED));
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    assert_int_equal(effect_of_sweep(&d, "2025-03-21"), 18);
    assert_int_equal(effect_of_sweep(&d, "2025-03-01"), 18); /* between draft and filing */
    assert_int_equal(effect_of_sweep(&d, "2025-02-28"), 18); /* recorded after the draft */
    take_step(&d, enter_judgment, "{'penalty':'3000'" AGAIN "}");
    assert_int_equal(effect_of_sweep(&d, "2025-02-27"), 18);
    take_step(&d, enter_judgment, "{'counted_until':'2025-03-21'" AGAIN "}");
    assert_int_equal(effect_of_sweep(&d, "2025-03-20"), 18);
}

static void a_guarantor_owes_no_fee_that_the_borrower_alone_bears(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-06-10", DOCKET(IN_FORCE));
    struct loan_debt                           own;
    take_step(&d, enter_judgment, "{'fee':'2460','fee_bearers':'仅借款人','runs':'不再计息'}");
    assert_debt(&d, "orders/3", "周建对上述债务（诉讼费除外）承担连带清偿责任。");
    for (int64_t left = 10798000; left >= 0; left -= 10798000) {
        read_debt(&d);
        assert_ok(loan_debt_on_day(d.history, (struct debt_suit_and_party_filter){"S", ZHOU},
                                   day_of_text(d.today), &own));
        assert_int_equal(own.sums.total, left);
        assert_int_equal(d.debt.owed.total, left + 246000);
        if (left > 0)
            record_repayment(d.sued.loan, "2025-06-09", "100000.00", "7980.00",
                             ",'party.name':'周建'");
    }
}

static void a_payment_that_the_claim_did_not_count_is_deducted(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-21", DOCKET(JUDGED));
    take_step(&d, enter_judgment,
              "{'interest':'0','penalty':'0','compound':'0','counted_until':''}");
    assert_int_equal(effect_of_sweep(&d, "2025-02-28"), 18);
    take_step(&d, enter_judgment, "{'counted_until':'2025-02-20'" AGAIN "}");
    assert_int_equal(effect_of_sweep(&d, "2025-02-27"), 18);
    const int64_t before = d.debt.recovered;
    record_repayment(d.sued.loan, "2025-02-26", "0.00", "500.00", "");
    read_debt(&d);
    assert_int_equal(d.debt.recovered - before, 50000);
}

/* The fixture's claim has 4,980.00 of interest, which a judgment without sums leaves to the bank.
 */
static void papers_tell_calculated_interest_from_awarded(void **state)
{
#define NO_SUMS "{'interest':'0','penalty':'0','compound':'0','counted_until':''"
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(JUDGED));
    take_step(&d, enter_judgment, NO_SUMS "}");
    assert_debt(&d, "given/total", "103000.00");
    assert_debt(&d, "given/counted_until", "");
    assert_debt(&d, "owed/total", "111499.87");
    assert_debt(&d, "is_less", "false");
    take_step(&d, enter_judgment,
              NO_SUMS AGAIN ",'runs':'按另定的年利率','periods':"
                            "'本金 2025-01-01 合同 3.6%\\n本金 2025-02-01 合同 3.6%上浮50%'}");
    assert_debt(&d, "owed/interest", "1780.00");
    assert_debt(&d, "is_less", "true");
    assert_debt(&d, "orders/1",
                "林晓岚支付利息（含罚息、复利）1,780.00元（暂计至2025年5月9日），此后"
                "以未还本金为基数，按年利率3.6%上浮50%计算至实际清偿之日。");
    take_step(&d, enter_judgment, "{'costs':'0'" AGAIN "}");
    assert_debt(&d, "owed/interest", "1780.00");
}

/* 150,000.00 at 3.6 % fell due on 1 January, and 50,000.00 were repaid before the suit. */
static void the_claim_supplies_what_the_paper_leaves_to_the_contract(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = {
        .sued = draft_suit_saying(
            state,
            "{'notes':[{'no':'JJ-1'}],'claim':{'cutoff':'2025-03-01','notes':[{'annual_rate':'3.6',"
            "'interest_from':'2024-12-22'}]},'result':{'principal':'100000.00','interest':'150.00',"
            "'penalty':'1117.50','total':'101267.50','notes':[{'principal':'100000.00',"
            "'penalty_rate':'5.4'}],'steps':[{'kind':'interest','from':'2024-12-22',"
            "'to':'2025-01-01'},{'kind':'penalty','from':'2025-01-01','to':'2025-03-01'},"
            "{'kind':'payment','date':'2025-02-01','split':{'principal':'50000.00'}}]}}"),
        .officer = {.name = "yu", .branch = "一支行", .role = ROLE_OFFICER},
        .today = "2025-05-10",
        .settings = json_object()};
    add_filing(&d.sued, "S", "{'subject':['JJ-1']," BOTH "}", DOCKET(JUDGED));
    await_trusted_clock(&d);
    record_repayment(d.sued.loan, "2025-02-01", "50000.00", "0.00", ",'transaction_no':'T1'");
    let_draft_know_records(&d);
    /* The books reverse the payment that the draft has counted, and take it anew. */
    record_repayment(d.sued.loan, "2025-03-10", "50000.00", "0.00", ",'reverses':'T1'");
    record_repayment(d.sued.loan, "2025-02-01", "50000.00", "0.00", "");
    take_step(&d, enter_judgment,
              "{'interest':'0','penalty':'0','counted_until':'2024-12-21'" SIMPLE "}");
    assert_debt(&d, "owed/principal", "100000.00");
    assert_int_equal(d.debt.recovered, 0);
    take_step(
        &d, enter_judgment,
        "{'counted_until':'','runs':'按另定的年利率','periods':'本金 2024-12-22 合同 合同'" AGAIN
        "}");
    assert_debt(&d, "owed/interest", "2317.50"); /* the claim's, and 70 days at 15.00 */
}

static void a_rate_is_taken_as_the_paper_writes_it(void **state)
{
    static const char *const cases[][3] = {
        {"4.5％", "年利率4.5%", "12.50"},
        {"16.1‰", "月利率16.1‰", "53.67"},
        {"年利率6.1851855%", "年利率6.1851855%", "17.18"},
        {"万分之五", "日利率万分之五", "50.00"},
        {"五年期LPR上浮50%", "五年期LPR上浮50%", "14.58"},
        {"LPR加60个基点", "LPR加60个基点", "10.00"},
        {"LPR的1.5倍", "LPR的1.5倍", "12.50"},
    };
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-21", DOCKET(JUDGED));
    char                                       typed[256];
    take_step(&d, enter_judgment, "{}");
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        (void)snprintf(typed, sizeof typed,
                       "{'runs':'按另定的年利率','periods':'本金 合同 合同 %s'" AGAIN "}",
                       cases[i][0]);
        take_step(&d, enter_judgment, typed);
        assert_debt(&d, "owed/daily", cases[i][2]);
        assert_non_null(strstr(json_string_value(json_array_get(d.debt.orders, 1)), cases[i][1]));
    }
    assert_debt(&d, "owed/interest", "6025.83"); /* 80 days at 4.65 %, and one at 4.5 % */
    assert_debt(&d, "is_estimate", "");
    d.today = "2080-01-01";
    assert_debt(&d, "is_estimate", "true");
    assert_refused(&d, enter_judgment, "{'periods':'本金 合同 合同 万分之七'" AGAIN "}",
                   "不超过 24");
    assert_refused(&d, enter_judgment, "{'periods':'本金 合同 合同 LPR的若干倍'" AGAIN "}",
                   "“计息分段”的利率");
    assert_refused(&d, enter_judgment, "{'periods':'本金 合同 合同 月利率15%'" AGAIN "}",
                   "“计息分段”的利率");
    take_step(&d, enter_judgment, "{'periods':'本金 合同 合同 年利率27%'" AGAIN "}");
    assert_debt(&d, "owed/daily", "75.00");
}

/* The later rates are invented. With 100,000 yuan, 3.6 % a year is 10.00 a day. */
static void later_quotes_end_the_estimate_of_the_lpr(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2080-03-20", DOCKET(JUDGED));
    take_step(&d, enter_judgment, "{'runs':'按另定的年利率','periods':'本金 合同 合同 LPR'}");
    assert_debt(&d, "is_estimate", "true");
    assert_letter_says(&d, "元（估算，以人民法院核定为准）。");
    static struct reference_data extended;
    extended = *reference_data_built_in();
    extended.quotes[extended.quotes_n++] =
        (struct prime_rate_announcement){{2080, 1, 22}, 36000, 90000};
    extended.quotes[extended.quotes_n++] =
        (struct prime_rate_announcement){{2080, 2, 20}, 72000, 90000};
    extended.last_lpr_day = (struct date){2080, 3, 19};
    reference_data_install(&extended);
    assert_debt(&d, "is_estimate", "");
    assert_debt(&d, "owed/daily", "20.00");
    assert_letter_says(&d, "元。");
    const int64_t later = d.debt.owed.interest;
    d.today = "2080-02-10";
    assert_debt(&d, "owed/daily", "10.00");
    assert_int_equal(later - d.debt.owed.interest, 10 * 1000 + 29 * 2000);
    d.today = "2080-03-21"; /* the rate of 20 March is not known */
    assert_debt(&d, "is_estimate", "true");
    d.today = "2025-06-02";
    assert_debt(&d, "owed/daily", "8.33");
    reference_data_install(reference_data_built_in());
}

/* The fields are those that the release of 27 December 2026 stored, and the sums those it gave. */
static void a_part_of_the_released_version_keeps_its_sums(void **state)
{
    static const char *const cases[][3] = {
        {"'principal':'100000.00','runs':'按合同约定','rate':'5.4','compound_rate':'5.4'",
         "owed/total", "110126.93"},
        {"'principal':'80000.00','runs':'不再计息'", "owed/total", "84097.98"},
        {"'principal':'100000.00','runs':'按另定的年利率','rate':'5.4'", "owed/interest",
         "5770.98"},
        {"'principal':'60000.00','deducted_until':'2026-03-02','rate':'5.4'" SIMPLE,
         "owed/interest", "3712.98"}};
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2026-12-21", JUDGED_2026);
    char                                       fields[1024];
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        (void)snprintf(fields, sizeof fields,
                       "{'event':'part','title':'登记判项','suit':'S','paper':'民事判决书',"
                       "'instance':'一审','day':'2026-03-16','interest':'310.00',"
                       "'penalty':'315.00','compound':'0.98','costs':'0.00','fee':'0.00',"
                       "'counted_until':'2026-01-11','day_base':'360','days':'10',%s}",
                       cases[i][0]);
        if (i == 3) record_repayment(d.sued.loan, "2026-03-02", "40000.00", "0.00", "");
        store_entry(&d, JUDGMENT_KIND, fields);
        assert_debt(&d, cases[i][1], cases[i][2]);
        assert_debt(&d, "is_estimate", "");
        if (i == 2)
            assert_non_null(strstr(json_string_value(json_array_get(d.debt.orders, 1)),
                                   "按年利率5.4%计算至实际清偿之日"));
    }
}

static void nothing_is_requested_against_a_dead_guarantor(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2026-04-10", JUDGED_2026);
    take_step(&d, enter_judgment, PART(""));
    assert_debt(&d, "orders/2", "周建对上述债务承担连带清偿责任。");
    record_on(d.sued.loan, "2026-04-08", "loan.status", "'status':'死亡','party.name':'周建'");
    assert_debt(&d, "orders/2", "");
}

static void a_suit_from_the_counter_adds_its_costs(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = {
        .sued = draft_suit_saying(state, SUIT),
        .officer = {.name = "yu", .branch = "一支行", .role = ROLE_OFFICER},
        .today = "2025-03-10",
        .settings = json_object()};
    await_trusted_clock(&d);
    record_on(d.sued.loan, "2024-03-01", "loan.repayment_plan",
              "'note_no':'JJ-1','instalment':'1','due_date':'2024-06-03','principal':'100000.00',"
              "'interest':'940.00'");
    read_debt(&d);
    const int64_t before = money_fen(debt_total_owed_on_day(d.history, NULL, d.history->day).sum);
    store_entry(&d, ENTERED_KIND,
                "{'event':'filed','title':'已在窗口起诉','suit':'S','occurred_at':'2025-03-03',"
                "'parties':'林晓岚'}");
    read_debt(&d);
    assert_true(before > 0 && loan_history_suit_by_reference(d.history, "S")->is_at_counter);
    assert_int_equal(money_fen(debt_total_owed_on_day(d.history, NULL, d.history->day).sum),
                     before + 300000);
}

static void damages_and_a_limit_on_principal_are_named_so(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2026-04-10", JUDGED_2026);
    take_step(&d, enter_judgment,
              PART(",'runs':'不再计息','damages':'5000','max_principal.2':'50000'"));
    assert_debt(&d, "owed/total", "105625.98");
    assert_debt(&d, "owed/costs", "0.00");
    assert_debt(&d, "orders/2", "林晓岚支付违约金5,000.00元。");
    assert_debt(&d, "orders/3",
                "周建对上述债务在本金最高额50,000.00元及相应的利息、费用范围内承担连带清偿责任。");
    d.today = "2026-04-27";
    assert_debt(&d, "owed/delay", "183.75"); /* ten days on 105,000 */
}

#define SIDE_BY_SIDE(rows)                                                                         \
    "{'principal':'200000','interest':'0','penalty':'0','compound':'0','costs':'0','fee':'0',"     \
    "'counted_until':'2026-01-11','runs':'按另定的年利率','periods':'" rows "'"

/* By 12 April, 90 days have run. The dearer row bears 50.00 a day, and the other 10.00. */
static void rates_side_by_side_are_debts_side_by_side(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2026-04-17", JUDGED_2026);
    take_step(&d, enter_judgment, SIDE_BY_SIDE("本金 合同 100000 3.6%\\n本金 合同 100000 18%") "}");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2026-04-12','amount':'54500','way':'法院执行款'}");
    assert_debt(&d, "owed/principal", "150000.00");
    assert_debt(&d, "owed/interest", "1075.00");
    (void)snprintf(d.record, sizeof d.record, "%s",
                   judgment_current_operative_part(d.history, "S")->record);
    take_step(&d, enter_judgment, SIDE_BY_SIDE("本金 合同 50000 18%") AGAIN "}");
    assert_debt(&d, "owed/total", "147750.00");
    take_step(&d, enter_judgment,
              SIDE_BY_SIDE("本金 合同 100000 LPR\\n本金 合同 100000 五年期LPR") AGAIN "}");
    assert_debt(&d, "owed/principal", "146375.00"); /* 875.00 went to the interest at 3.5 % */
}

static void a_late_settlement_is_not_paid_off(void **state)
{
#define LATE(more)                                                                                 \
    "{'interest':'0','penalty':'0','compound':'0','costs':'0','fee':'0',"                          \
    "'counted_until':'2026-01-11',"                                                                \
    "'runs':'不再计息','instalments':'2026-04-30 40000\\n2026-06-30 60000',"                       \
    "'on_default':'其余各期一并到期','delay':'不计，另有违约责任'" more "}"
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2026-12-21", AGREED_2026);
    take_step(&d, enter_court_settlement, LATE(""));
    record_repayment(d.sued.loan, "2026-04-30", "40000.00", "0.00", "");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2026-09-30','amount':'60000','way':'法院执行款'}");
    assert_debt(&d, "is_paid", "false");
    assert_debt(&d, "is_penalty_open", "true");
    assert_true(has_row(&d, "enforce"));
    assert_letter_says(&d, "违约责任尚未登记");
    (void)snprintf(d.record, sizeof d.record, "%s",
                   judgment_current_operative_part(d.history, "S")->record);
    take_step(&d, enter_court_settlement,
              LATE(AGAIN ",'late_rate':'12%','late_from':'2025-12-23'"));
    /* The transfer has paid 7,326.67 of interest first, so as much principal bears 82 days more. */
    assert_debt(&d, "owed/principal", "7326.67");
    assert_debt(&d, "due", "7526.93");
    take_step(&d, enter_court_settlement, LATE(AGAIN ",'payment_order':'本金、费用、利息'"));
    assert_debt(&d, "due", "7326.67");
    assert_debt(&d, "orders/0", "林晓岚支付调解书约定的逾期违约金（含逾期利息）7,326.67元。");
    take_step(&d, enter_court_settlement,
              LATE(AGAIN ",'late_from':'','late_sum':'1000','payment_order':''"));
    assert_debt(&d, "owed/principal", "1840.00"); /* 92 days on 60,000 */
    assert_debt(&d, "due", "2890.29");
    d.today = "2026-06-30";
    assert_debt(&d, "owed/total", "60000.00");
    d.today = "2026-12-21";
    take_step(&d, enter_court_settlement, LATE(AGAIN ",'late_rate':'','late_sum':'0'"));
    assert_debt(&d, "is_paid", "true");
}

static void money_from_an_auction_counts_from_the_ruling(void **state)
{
#define AUCTION(more) "{'on':'2026-11-16','amount':'80000','way':'法院执行款'" more "}"
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2026-12-21", JUDGED_2026);
    take_step(&d, enter_judgment, PART(""));
    take_step(&d, enter_received_enforcement_money, AUCTION(""));
    assert_debt(&d, "owed/total", "29275.14");
    take_step(&d, revoke_judgment_entry, "{'record':true,'reason':'拍卖款'}");
    assert_refused(&d, enter_received_enforcement_money, AUCTION(",'seized_on':'2026-11-17'"),
                   "之间");
    take_step(&d, enter_received_enforcement_money, AUCTION(",'seized_on':'2026-08-10'"));
    assert_debt(&d, "owed/total", "26826.39");
    assert_debt(&d, "owed/delay", "2566.11");
}

static void two_payments_of_one_amount_are_two(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2026-12-21", JUDGED_2026);
    take_step(&d, enter_judgment, PART(""));
    take_step(
        &d, enter_received_enforcement_money,
        "{'on':'2026-06-10','amount':'5000','way':'法院执行款','party':'林晓岚','voucher_no':'HX0001'}");
    record_repayment(d.sued.loan, "2026-11-20", "5000.00", "0.00",
                     ",'transaction_no':'HX0999','party.name':'周建'");
    assert_debt(&d, "recovered", "10000.00");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(interest_ends_where_the_paper_says),
        INSTALLED_TEST(interest_runs_on_the_principal_of_its_time),
        INSTALLED_TEST(papers_tell_calculated_interest_from_awarded),
        INSTALLED_TEST(the_claim_supplies_what_the_paper_leaves_to_the_contract),
        INSTALLED_TEST(a_rate_is_taken_as_the_paper_writes_it),
        INSTALLED_TEST(later_quotes_end_the_estimate_of_the_lpr),
        INSTALLED_TEST(a_part_of_the_released_version_keeps_its_sums),
        INSTALLED_TEST(nothing_is_requested_against_a_dead_guarantor),
        INSTALLED_TEST(a_suit_from_the_counter_adds_its_costs),
        INSTALLED_TEST(damages_and_a_limit_on_principal_are_named_so),
        INSTALLED_TEST(rates_side_by_side_are_debts_side_by_side),
        INSTALLED_TEST(a_late_settlement_is_not_paid_off),
        INSTALLED_TEST(money_from_an_auction_counts_from_the_ruling),
        INSTALLED_TEST(two_payments_of_one_amount_are_two),
        INSTALLED_TEST(a_sweep_is_deducted_exactly_once),
        INSTALLED_TEST(a_guarantor_owes_no_fee_that_the_borrower_alone_bears),
        INSTALLED_TEST(a_payment_that_the_claim_did_not_count_is_deducted),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
