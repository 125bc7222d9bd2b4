/* The court's operative part fills in the officer's form, and counts once he has accepted it. The
 * suit claims 308,778.04 through 30 September 2026. */
#include "app/litigation/history/debt/filed_claim.h"
#include "app/litigation/history/debt/loan_debt.h"

#include "api/litigation/progress/deduction_fixture.h"
#include "api/litigation/progress/post_judgment_stage_views.h"
#include "app/litigation/deadline/enter_deadline_event.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/judged/balance_entry.h"
#include "app/litigation/judged/enter_judgment_details.h"
#include "app/litigation/history_fixture.h"
#include "app/litigation/judged_fixture.h"
#include "app/litigation/upgrade_fixture.h"
#include "base/text.h"
#include "host/json_type_conversions.h"

#define CLAIM_WITH(more)                                                                           \
    "{" more                                                                                       \
    "'notes':[{'no':'JJ-1'}],'claim':{'cutoff':'2026-10-01'},'result':{'principal':'300000.00',"   \
    "'interest':'3697.50','penalty':'5002.50','compound':'78.04','costs':'0.00',"                  \
    "'total':'308778.04','notes':[{'principal':'300000.00','interest':'3697.50',"                  \
    "'penalty_rate':'6.525','compound_rate':'6.525'}]}}"
#define CASE_NUMBER "'case_number':'（2026）鲁9902民初1234号'"
#define FIRST_EXAMPLE                                                                              \
    "{'type':'guzheng/operative/v1'," CASE_NUMBER ",'judgment':'ab',"                              \
    "'principal':'300000.00','interest':'3697.50','penalty':'5002.50','compound':'78.04',"         \
    "'costs':'0.00','counted_until':'2026-09-30','day_base':360,'days':10,"                        \
    "'accrues':[{'on':'principal','base':'300000.00','rate':'6.525'},"                             \
    "{'on':'interest','base':'3697.50','rate':'6.525'}],"                                          \
    "'fee':{'total':'2965.84','defendants':'2965.84','direct':false},"                             \
    "'liable':[{'party':2,'part':'debtor'}],'other':'','compared':true}"
#define STEP(code, day, more) "{'code':'" code "','at':'2026-" day "T10:00:00+08:00'" more "}"

#define REGISTERED    STEP("accepted", "10-12", ",'result':'simple'")
#define JUDGMENT_STEP STEP("decision", "12-17", ",'result':'judgment','files':[{'sm3':'ab'}]")
#define BANK_SERVED   STEP("decision_served", "12-18", ",'party':1")
#define DEBTOR_SERVED STEP("decision_served", "12-21", ",'party':2")
#define SERVED_JUDGMENT                                                                            \
    "{'state':'accepted'," CASE_NUMBER ",'fee':{'amount':'2965.84','paid':'2965.84'},"             \
    "'received_at':'2026-10-09T10:00:00+08:00',"                                                   \
    "'docket':[" REGISTERED "," JUDGMENT_STEP "," BANK_SERVED "," DEBTOR_SERVED "]}"

static struct judged_desk open_against(void **state, const char *claim, const char *filing)
{
    struct judged_desk d = {.sued = draft_suit_saying(state, claim),
                            .officer = {.name = "yu", .branch = "一支行", .role = ROLE_OFFICER},
                            .today = "2027-03-01",
                            .settings = json_object()};
    add_filing(&d.sued, "S", filing, SERVED_JUDGMENT);
    await_trusted_clock(&d);
    return d;
}

static struct judged_desk open_claiming(void **state, const char *claim)
{
    return open_against(state, claim, "{'subject':['JJ-1']," AGAINST(PERSON("林晓岚", LIN)) "}");
}

static struct judged_desk open_judged(void **state)
{
    return open_claiming(state, CLAIM_WITH(""));
}

/* Takes the entry over. */
static void add_to_docket(const struct judged_desk *d, json_t *entry)
{
    DEFER(filing_fini) struct filing f = {0};
    assert_ok(filing_get(d->sued.loan.b->f.db, BYTES_LIT("S"), &f));
    DEFER(json_unref) json_t *status = json_parse(buf_bytes(&f.status));
    assert_ok(json_append(json_object_get(status, "docket"), entry));
    char *text = json_dumps(status, 0);
    set_status(&d->sued, COURT_KNOWS_ALL, text);
    free(text);
}

/* The judge confirms the first example with these changes at this hour, and the bank fetches it. */
static void confirm(const struct judged_desk *d, int hour, const char *changes)
{
    DEFER(filing_fini) struct filing                 f = {0};
    DEFER(court_document_fini) struct court_document paper = {.slot = "operative_part",
                                                              .name = "a.json"};
    DEFER(json_unref) json_t                        *part = json_of_quoted(FIRST_EXAMPLE);
    const struct litigation_context                  l = litigation_of(d);
    assert_int_equal(json_object_update_new(part, json_of_quoted(changes)), 0);
    char *text = json_dumps(part, 0);
    assert_ok(filing_get(l.db, BYTES_LIT("S"), &f));
    assert_ok(court_issued_document_encrypt(l.bank, l.db, &f, bytes_str(text), &paper));
    free(text);
    assert_ok(db_begin(l.db));
    assert_ok(court_document_add(l.db, &paper));
    assert_ok(db_commit(l.db));
    add_to_docket(d, json_pack("{s:s, s:o, s:i, s:[{s:o}]}", "code", "operative", "at",
                               json_sprintf("2026-12-22T%d:00:00+08:00", hour), "days", 10, "files",
                               "sm3", json_of_hash(paper.sm3)));
}

/* A new array, with the newest stage first. */
static json_t *all_stages(struct judged_desk *d)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    DEFER(json_unref) json_t                        *stages = json_array();
    const struct litigation_context                  l = litigation_of(d);
    const struct permission_request                  permit =
        account_build_permission_request(&d->officer, ACT_SUIT_READ);
    const struct date today = day_of_text(d->today);
    read_debt(d);
    assert_ok(loan_deadlines_read(&l, &permit, d->sued.suit.matter_id, today, &loan));
    assert_ok(post_judgment_append_stages(
        &(struct post_judgment_context){suit_of(d), &loan, &d->officer, l.db}, stages));
    return json_incref(stages);
}

/* A new reference. */
static json_t *judgment_stage(struct judged_desk *d)
{
    DEFER(json_unref) json_t *stages = all_stages(d);
    return json_incref(json_array_get(stages, json_array_size(stages) - 1));
}

/* Takes the JSON over. */
static void assert_json_has(json_t *json, const char *words)
{
    char *text = json_dumps(json, JSON_COMPACT);
    if (strstr(text, words) == NULL) fail_msg("%s is not in %s", words, text);
    free(text);
    json_decref(json);
}

static void assert_stage_has(struct judged_desk *d, const char *words)
{
    assert_json_has(judgment_stage(d), words);
}

static bool is_due(struct judged_desk *d)
{
    read_debt(d);
    return d->debt.suit->part_due_on.year != 0;
}

static void the_accepted_judgment_gives_the_debt_of_the_specification(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    confirm(&d, 10, "{}");
    assert_stage_has(&d, "\"name\":\"采用法院判项\"");
    assert_true(is_due(&d));
    assert_int_equal(d.debt.calculated.basis, DEBT_UNKNOWN);
    take_step(&d, enter_judgment, "{}");
    assert_false(is_due(&d));
    assert_int_equal(days_since_1970_or_zero(d.debt.calculated.effective_on),
                     days_since_1970_or_zero(day_of_text("2027-01-06")));
    assert_int_equal(days_since_1970_or_zero(d.debt.calculated.pay_by),
                     days_since_1970_or_zero(day_of_text("2027-01-18")));
    assert_int_equal(d.debt.owed.total, 31929486);
    assert_int_equal(d.debt.owed.interest - 369750 - 500250 - 7804, 831182);
    assert_int_equal(d.debt.owed.delay_interest, 220500);
    assert_false(d.debt.is_less_than_claimed);
    assert_int_equal(d.history->checks.n, 0);

    confirm(&d, 11, "{'fee':{'total':'2965.84','defendants':'2965.84','direct':true}}");
    assert_true(is_due(&d));
    assert_int_equal(d.debt.calculated.stop->cause, STOP_NEWER_DATA);
    assert_int_equal(d.history->checks.n, 0); /* Accepting the data is the only task. */
    assert_stage_has(&d, "被告向本行支付的诉讼费：法院为 2,965.84 元，本行登记为 0.00 元。");
    assert_int_equal(try_step(&d, enter_judgment, "{'replaces':true,'operative':'cd'}"),
                     GZ_CONFLICT);
    take_step(&d, enter_judgment, "{'replaces':true}");
    assert_false(is_due(&d));
    assert_int_equal(d.debt.owed.total, 32226070);

    add_to_docket(
        &d, json_of_quoted(STEP("struck", "12-23",
                                ",'result':'operative','strikes':'2026-12-22T11:00:00+08:00'")));
    assert_true(is_due(&d));
    assert_int_equal(d.debt.calculated.stop->cause, STOP_NEWER_DATA);
    assert_stage_has(&d, "被告向本行支付的诉讼费：法院为 0.00 元");
}

/* In 151 days, 300,000.00 bear 30,200.00 at 24 %, and 15,300.00 bear 1,540.20. */
static void unpaid_interest_bears_its_own_named_rate(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    confirm(&d, 10,
            "{'interest':'15300.00','penalty':'18400.00','compound':'1218.98','accrues':["
            "{'on':'principal','base':'300000.00','rate':'24'},"
            "{'on':'interest','base':'15300.00','rate':'24'}]}");
    take_step(&d, enter_judgment, "{}");
    read_debt(&d);
    assert_int_equal(d.debt.owed.interest, 1530000 + 1840000 + 121898 + 3020000 + 154020);
    assert_string_equal(json_string_value(json_array_get(d.debt.orders, 1)),
                        "林晓岚支付利息（含罚息、复利）66,659.18元（暂计至2027年2月28日），"
                        "此后以未还本金为基数，按年利率24%，并以欠付的期内利息为基数，"
                        "按年利率24%计算至实际清偿之日。");
    take_step(&d, enter_judgment,
              "{'replaces':true,'reason':'看错',"
              "'periods':'本金 合同 100000 24%\\n本金 合同 200000 6%'}");
    read_debt(&d);
    assert_int_equal(d.debt.owed.interest, 1530000 + 1840000 + 121898 + 3020000 / 2);
}

static void a_difference_that_remains_goes_to_the_reviewer(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    take_step(&d, enter_judgment, "{'fee':'0','days':'10'}");
    confirm(&d, 10, "{}");
    assert_false(is_due(&d));
    confirm(&d, 11, "{'compound':'0.00','liable':[{'party':2,'part':'joint'}]}");
    assert_true(is_due(&d));
    assert_int_equal(d.history->checks.n, 0);
    take_step(&d, enter_judgment,
              "{'replaces':true,'compound':'78.04','periods':'本金 合同 合同 6.525%'}");
    assert_false(is_due(&d));
    const struct discrepancy_to_verify *check =
        discrepancy_find_in_history(d.history, CHECK_OPERATIVE_PART, d.record);
    assert_non_null(check);
    assert_string_equal(check->says,
                        "复利：法院为 0.00 元，本行登记为 78.04 元。后续利息与法院的判项不同。");
}

#define MEDIATION_STEP STEP("decision", "11-20", ",'result':'mediation'")
#define STRUCK_MEDIATION                                                                           \
    STEP("struck", "11-23", ",'result':'decision','strikes':'2026-11-20T10:00:00+08:00'")

static void a_struck_settlement_gives_no_terms_to_a_later_judgment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    set_status(&d.sued, COURT_KNOWS_ALL,
               "{'state':'accepted'," CASE_NUMBER ",'received_at':'2026-10-09T10:00:00+08:00',"
               "'docket':[" REGISTERED "," MEDIATION_STEP "]}");
    take_step(&d, enter_court_settlement, "{'penalty':'0','days':'30','delay':'照计'}");
    assert_false(is_due(&d));
    add_to_docket(&d, json_of_quoted(STRUCK_MEDIATION));
    add_to_docket(&d, json_of_quoted(JUDGMENT_STEP));
    assert_true(is_due(&d));
    assert_int_equal(d.debt.calculated.basis, DEBT_UNKNOWN);
    assert_true(offers_statement(&d));
    confirm(&d, 10, "{}");
    take_step(&d, enter_judgment, "{}");
    assert_false(is_due(&d));
    assert_int_equal(d.debt.operative_part->sums.penalty, 500250);
}

static void foreign_data_fill_in_no_form(void **state)
{
    static const char *const cases[][2] = {
        {"{'type':'guzheng/operative/v5'}", "格式版本无法识别"},
        {"{'principal':'很多'}", "内容无法读取"},
        {"{'case_number':'（2026）鲁9902民初1235号'}", "案号与本案不符"},
        {"{'judgment':'cd'}", "不是本案现有的裁判文书"},
        {"{'kind':'settlement'}", "文书类型"},
        {"{'liable':[{'party':3,'part':'debtor'}]}", "无法对应到本案被告"},
        {"{'liable':[{'party':1,'part':'debtor'}]}", "无法对应到本案被告"}};
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        confirm(&d, 10 + (int)i, cases[i][0]);
        assert_stage_has(&d, cases[i][1]);
        assert_stage_has(&d, "\"name\":\"登记判项\"");
    }
    take_step(&d, enter_judgment, "{}");
    assert_false(is_due(&d));
}

/* --- what the paper orders beside the sums ---------------------------------------------------- */

#define SECURED(liability)                                                                         \
    "{'text_compared':true,'liable':[{'party':2,'part':'debtor'},{'party':3," liability "}],"
#define JOINT SECURED("'part':'joint'")
#define PRIORITIES(second)                                                                         \
    "'priorities':[{'item':1,'granted':true},{'item':2,'granted':" #second "}]"

static struct judged_desk open_secured(void **state)
{
    return open_against(state,
                        CLAIM_WITH("'collateral':[{'object':'房屋','owner':'林晓岚、周建'},"
                                   "{'object':'货车'}],"),
                        "{'subject':['JJ-1']," BOTH "}");
}

/* The form asks about each security on which the court's data are silent. Older releases did not.
 */
static void adopt_without_priorities(struct judged_desk *d)
{
    assert_int_equal(try_step(d, enter_judgment, "{'replaces':true}"), GZ_MALFORMED);
    take_step(d, enter_judgment, "{'replaces':true,'priority.1':'支持','priority.2':'支持'}");
    take_step(d, enter_as_older_release, "{'priorities':null,'check':{'mark':'equal'}}");
}

static void what_the_court_refuses_is_not_green_and_not_enforced(void **state)
{
    static const struct {
        const char *part, *state, *requested, *not_requested;
    } rows[] = {
        {JOINT PRIORITIES(true) "}", "全部支持", "担保物为房屋、货车", "不足的部分"},
        {JOINT PRIORITIES(false) "}", "部分支持", "担保物为房屋", "货车"},
        {JOINT "'other':'原告不享有优先受偿权'}", "部分支持", "连带", "担保物为"},
        {JOINT PRIORITIES(true) ",'other':'原告对房屋、货车折价或者拍卖、变卖所得的价款优先受偿'}",
         "全部支持", "担保物为房屋、货车", "原告对"},
        {JOINT PRIORITIES(true) ",'other':'原告就林晓岚提供的担保物优先受偿'}", "全部支持",
         "担保物为房屋、货车", "原告就"},
        {JOINT PRIORITIES(true) ",'other':'原告对租金亦优先受偿'}", "全部支持",
         "优先受偿；准予受偿的担保物为房屋", "申请人在"},
        {JOINT "'other':''}", "判项已登记", "连带", "优先"},
        {JOINT PRIORITIES(true) ",'collateral_first':true}", "部分支持",
         "担保物清偿后仍不足的部分承担连带", "债务承担连带"},
        {SECURED("'part':'none'") PRIORITIES(true) "}", "部分支持", "房屋中林晓岚享有的份额、货车",
         "连带"},
        {JOINT PRIORITIES(true) ",'fee':{'total':'8.00','defendants':'8.00','direct':true,"
                                "'debtors_only':true}}",
         "全部支持", "债务（诉讼费除外）承担", "债务承担连带"},
        {SECURED("'part':'joint','max':'900.00'") PRIORITIES(true) "}", "部分支持",
         "最高额900.00元内", "债务承担连带"},
        {SECURED("'part':'thing','max':'900.00'") PRIORITIES(true) "}", "部分支持",
         "最高额900.00元内", "连带"},
        {JOINT PRIORITIES(true) ",'accrues_until':'2027-01-06'}", "部分支持",
         "（计至2027年1月6日）", "实际清偿"},
        {JOINT PRIORITIES(true) ",'dismisses_rest':true}", "部分支持", "连带", "驳回"},
        {JOINT PRIORITIES(true) ",'fee':{'total':'9.00','defendants':'8.00','direct':true}}",
         "部分支持", "诉讼费8.00元", "诉讼费9"}};
    DEFER(judged_desk_fini) struct judged_desk d = open_secured(state);
    size_t                                     wrong = 0;
    for (size_t i = 0; i < COUNT_OF(rows); i++) {
        confirm(&d, 8 + (int)i, rows[i].part);
        assert_true(is_due(&d));
        if (strstr(rows[i].part, "priorities") == NULL) adopt_without_priorities(&d);
        else take_step(&d, enter_judgment, i == 0 ? "{}" : "{'replaces':true}");
        DEFER(json_unref) json_t *stage = judgment_stage(&d);
        char                     *requests = json_dumps(d.debt.orders, 0);
        if (!json_member_is(stage, "state", rows[i].state) ||
            json_member_is(stage, "tone", "ok") != (strcmp(rows[i].state, "全部支持") == 0) ||
            d.history->checks.n > 0 || strstr(requests, rows[i].requested) == NULL ||
            strstr(requests, rows[i].not_requested) != NULL) {
            print_error("error in row %zu: %s %s\n", i, json_member_str(stage, "state"), requests);
            wrong++;
        }
        free(requests);
    }
    assert_int_equal(wrong, 0);
}

static void only_a_compared_judgment_for_the_whole_claim_is_a_full_win(void **state)
{
#define PRIORITY "'other':'原告就林晓岚提供的担保物优先受偿"
    static const char *const parts[] = {
        JOINT PRIORITIES(true) ",'text_compared':false}",
        JOINT PRIORITIES(false) "}",
        JOINT PRIORITIES(true) ",'compared':false}",
        JOINT PRIORITIES(true) ",'compound':'0.00'}",
        SECURED("'part':'general'") PRIORITIES(true) "}",
        JOINT PRIORITIES(true) ",'days':365}",
        JOINT PRIORITIES(true) "," PRIORITY "；原告退还服务费9,000元'}",
        JOINT PRIORITIES(true) "," PRIORITY "'}",
    };

    DEFER(judged_desk_fini) struct judged_desk d = open_secured(state);
    unsigned                                   wins = 0;
    for (size_t i = 0; i < COUNT_OF(parts); i++) {
        confirm(&d, 10 + (int)i, parts[i]);
        read_debt(&d);
        if (judgment_debt_summary_full_win(&d.debt) != NULL) wins |= 1U << i;
    }
    assert_int_equal(wins, 1U << (COUNT_OF(parts) - 1));
    take_step(&d, enter_judgment, "{'fee':'1'}");
    read_debt(&d);
    assert_null(judgment_debt_summary_full_win(&d.debt));
}

#define HE "379902198503120021"

static void a_mortgagor_may_owe_up_to_the_maximum_that_was_claimed(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_against(
        state,
        CLAIM_WITH("'defendants':[{'name':'何静','role':'owner'}],"
                   "'collateral':[{'object':'商铺','owner':'何静','max':'540000.00'}],"),
        "{'subject':['JJ-1']," AGAINST(PERSON("林晓岚", LIN) "," PERSON("何静", HE)) "}");
    record_on(d.sued.loan, "2024-03-01", "loan.party",
              "'role':'抵押人','name':'何静','id_type':'居民身份证','id_number':'" HE "'");
#define UP_TO(max)                                                                                 \
    SECURED("'part':'thing','max':'" max "'") "'priorities':[{'item':1,'granted':true}]}"
    confirm(&d, 10, UP_TO("540000.00"));
    read_debt(&d);
    assert_non_null(judgment_debt_summary_full_win(&d.debt));
    confirm(&d, 11, UP_TO("539999.99"));
    read_debt(&d);
    assert_null(judgment_debt_summary_full_win(&d.debt));
}

/* The draft dismisses the rest of a claim whose sums a repayment has lowered. */
static void a_claim_that_is_granted_less_a_repayment_is_a_full_win(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    confirm(&d, 10,
            "{'text_compared':true,'dismisses_rest':true,'principal':'295000.00',"
            "'accrues':[{'on':'principal','base':'295000.00','rate':'6.525'},"
            "{'on':'interest','base':'3697.50','rate':'6.525'}],"
            "'repayments':[{'on':'2026-11-16','amount':'5000.00'}]}");
    read_debt(&d);
    assert_null(judgment_debt_summary_full_win(&d.debt));
    record_repayment(d.sued.loan, "2026-11-16", "5000.00", "0.00", "");
    read_debt(&d);
    assert_non_null(judgment_debt_summary_full_win(&d.debt));
}

static void a_declined_payment_is_called_deducted_once_it_is(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    record_repayment(d.sued.loan, "2026-12-17", "5000.00", "0.00", "");
    confirm(&d, 10,
            "{'counted_until':'2026-12-17','all_repayments':true,"
            "'declined':[{'on':'2026-12-17','amount':'5000.00'}]}");
    take_step(&d, enter_judgment, "{}");
    d.today = "2026-12-17";
    assert_json_has(all_stages(&d), "自2026年12月18日起从欠款中扣除");
    assert_int_equal(d.debt.owed.total, 30877804);
    assert_json_has(debt_full_json(d.history, "S", d.history->day), "自次日起扣除");
    d.today = "2026-12-18";
    assert_json_has(all_stages(&d), "已从欠款中扣除");
    assert_int_equal(d.debt.owed.total, 30377804);
}

static void a_correction_puts_the_waived_appeal_in_doubt(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    d.today = "2026-12-28";
    confirm(&d, 10, "{}");
    add_to_docket(&d, json_of_quoted(STEP("correcting_ruling", "12-24", "")));
    for (int day = 23; day <= 25; day += 2) {
        DEFER(json_unref) json_t *stages = json_array();
        read_debt(&d);
        loan_event_list_add(&d.history->events, (struct loan_event){EVENT_WAIVED,
                                                                    {2026, 12, day},
                                                                    .suit = BYTES_LIT("S"),
                                                                    .code = BYTES_LIT("appeal")});
        assert_ok(post_judgment_append_stages(
            &(struct post_judgment_context){suit_of(&d),
                                            &(struct loan_deadlines){.history = d.history},
                                            &d.officer, litigation_of(&d).db},
            stages));
        const json_t *appeal = json_array_get(stages, json_array_size(stages) - 2);
        assert_string_equal(json_member_str(appeal, "tone"), day == 23 ? "warn" : "ok");
    }
}

static void the_officer_enters_a_refused_priority_by_hand(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_secured(state);
    take_step(&d, enter_judgment, "{'fee':'0','days':'10'}");
    assert_stage_has(&d, "\"state\":\"全部支持\"");
    assert_int_equal(
        try_step(&d, enter_judgment, "{'replaces':true,'reason':'看错','priority.2':'不予支持'}"),
        GZ_MALFORMED);
    take_step(
        &d, enter_judgment,
        "{'replaces':true,'reason':'看错','other':'','priority.1':'支持','priority.2':'不予支持'}");
    assert_stage_has(&d, "货车：不予支持");
    confirm(&d, 10, JOINT PRIORITIES(false) "}");
    assert_false(is_due(&d));
    confirm(&d, 11, JOINT PRIORITIES(true) ",'collateral_first':true}");
    assert_stage_has(&d, "优先受偿权与法院的判项不同。实现担保的顺序与法院的判项不同。");
}

static void a_security_without_an_answer_is_shown_as_unknown(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_secured(state);
    take_step(&d, enter_judgment, "{'fee':'0','days':'10','other':''}");
    take_step(&d, enter_as_older_release, "{'priorities':[{'item':1,'granted':true}]}");
    assert_stage_has(&d, "货车：未登记");
    assert_stage_has(&d, "\"state\":\"判项已登记\"");
    assert_false(d.debt.is_less_than_claimed);
}

static const char *tone_if_service_is_unknown(struct judged_desk *d)
{
    DEFER(json_unref) json_t *stages = json_array();
    read_debt(d);
    d->debt.claim.penalty_from = LOAN_NEVER;
    d->debt.claim.lowest_rate = 43500 * (int64_t)PPM;
    assert_ok(post_judgment_append_stages(
        &(struct post_judgment_context){suit_of(d), &(struct loan_deadlines){.history = d->history},
                                        &d->officer, litigation_of(d).db},
        stages));
    const json_t *stage = json_array_get(stages, json_array_size(stages) - 1);
    const bool    is_full = json_member_is(stage, "state", "全部支持");
    assert_int_equal(judgment_debt_summary_full_win(&d->debt) != NULL, is_full);
    assert_int_equal(json_member_is(stage, "tone", "ok"), is_full);
    return is_full ? "ok" : "warn";
}

static void a_late_penalty_is_no_full_win_while_the_service_is_unknown(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    confirm(&d, 10, "{'text_compared':true}");
    take_step(&d, enter_judgment, "{}");
    assert_string_equal(tone_if_service_is_unknown(&d), "ok");
    /* The sums go on for two months, with more than the contract's interest. */
    confirm(&d, 11, "{'text_compared':true,'counted_until':'2026-11-30','penalty':'8400.00'}");
    take_step(&d, enter_judgment, "{'replaces':true}");
    assert_string_equal(tone_if_service_is_unknown(&d), "warn");
}

static void words_on_one_of_two_securities_do_not_answer_for_the_other(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_secured(state);
    take_step(&d, enter_judgment, "{'fee':'0','days':'10','other':'原告对房屋优先受偿'}");
    take_step(&d, enter_as_older_release, "{'priorities':null}");
    assert_stage_has(&d, "货车：未登记");
    assert_true(filed_claim_loses_priority(&d.debt.claim, d.debt.operative_part));
}

static void a_settlement_has_an_answer_for_each_security(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_secured(state);
    take_step(&d, enter_court_settlement,
              "{'runs':'不再计息','delay':'照计','other':'','priority.1':'支持',"
              "'priority.2':'不予支持'}");
    assert_stage_has(&d, "房屋：支持");
}

static void further_orders_stay_with_the_entry_and_nothing_is_green(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    take_step(&d, enter_judgment, "{'fee':'0','days':'10'}");
    confirm(&d, 10,
            "{'compared':false,'text_compared':true,'further_orders':'四、支付评估费600元。'}");
    assert_true(is_due(&d));
    take_step(&d, enter_judgment, "{'replaces':true}");
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'删去','further_orders':''}");
    assert_stage_has(&d, "\"state\":\"另有判项\"");
    assert_stage_has(&d, "\"tone\":\"warn\"");
    assert_stage_has(&d, "\"says\":\"四、支付评估费600元。\"");
    DEFER(json_unref) json_t *replacing = json_sprintf("{'replaces':'%s'}", d.record);
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2027-03-01','amount':'319294.86','way':'法院执行款'}");
    read_debt(&d);
    assert_true(d.debt.owed.total == 0 && !d.debt.is_paid);
    confirm(&d, 11, "{}");
    take_step(&d, enter_judgment, json_string_value(replacing));
    read_debt(&d);
    assert_true(d.debt.is_paid);
}

static void the_page_says_what_the_court_has_compared(void **state)
{
    static const char *const cases[][2] = {
        {"{}", "未比对主文的文字"},
        {"{'text_compared':true}", "逐字比对，两者一致"},
        {"{'text_compared':true,'compared':false,'reason':'扫描件'}", "法院的理由：扫描件"},
        {"{'text_compared':true,'compared':false,'differences':"
         "[{'kind':'wording','sentence':0,'data':'偿还','paper':'归还'}]}",
         "\"data\":\"偿还\",\"paper\":\"归还\""}};
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        confirm(&d, 10 + (int)i, cases[i][0]);
        assert_stage_has(&d, cases[i][1]);
    }
}

/* --- what the court does after staff have made their entries ---------------------------------- */

#define AFTERWARDS(code, day, more)                                                                \
    "{'code':'" code "','at':'2090-01-02T10:00:00+08:00','when':" AT(day) more "}"
#define DECISION(result, more) ENTRY("decision", "05-06", ",'result':'" result "'" more)
#define STRIKE                 AFTERWARDS("struck", "05-06", ",'result':'decision'")
#define WITH_PDF(hash)         DECISION("judgment", ",'files':[{'sm3':'" hash "'}]")

static void replace_decision(struct judged_desk *d, const char *decision)
{
    add_to_docket(d, json_of_quoted(STRIKE));
    add_to_docket(d, json_of_quoted(decision));
    read_debt(d);
}

static void act_on_days(struct judged_desk *d, struct account                             *who,
                        enum gz_err (*step)(struct deadline_action_request *), const char *typed)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines days = {0};
    DEFER(buf_fini) struct buf                       why = {0};
    DEFER(json_unref) json_t                        *said = json_of_quoted(typed);
    const struct litigation_context                  l = litigation_of(d);
    assert_ok(db_begin(l.db));
    who->person[0] = 'x';
    if (who->id == 0) assert_ok(account_add(l.db, who));
    assert_ok(db_commit(l.db));
    const struct permission_request permit = account_build_permission_request(who, ACT_SUIT_READ);
    assert_ok(
        loan_deadlines_read(&l, &permit, d->sued.suit.matter_id, day_of_text(d->today), &days));
    if (who != &d->officer) json_member_set(said, "record", bytes_str(d->record));
    DEFER(deadline_action_request_fini) struct deadline_action_request x = {
        .context = {&d->sued.loan.b->f.bank, l.db, who, &permit, clock_now()},
        .deadlines = &days,
        .input = said,
        .why = &why};
    if (step(&x) != GZ_OK) fail_msg("%s: %.*s", typed, (int)why.n, (const char *)why.p);
    memcpy(d->record, x.record, sizeof d->record);
}

static void a_struck_settlement_leaves_no_terms_and_no_days(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-07-01", DOCKET(ACCEPTED "," DECISION("mediation", "")));
    take_step(&d, enter_court_settlement, "{'penalty':'0','days':'30','delay':'照计'}");
    act_on_days(
        &d, &d.officer, enter_manual_loan_event,
        "{'event':'settlement_served','on':'2025-05-07','suit':'S','party':'bank','reason':'见回证'}");
    replace_decision(&d, DECISION("mediation", ""));
    assert_true(is_due(&d));
    assert_int_equal(d.debt.calculated.basis, DEBT_UNKNOWN);
    assert_non_null(discrepancy_find_in_history(d.history, CHECK_DATE_CONFLICT, d.record));
}

#define ADOPTED(day, amount) "{'on':'2026-" day "','amount':'" amount "'}"
#define ADOPTED_BOTH                                                                               \
    "'repayments':[" ADOPTED("10-20", "3000.00") "," ADOPTED("11-16", "5000.00") "],'accrues':[]"

static void the_judges_repayments_answer_for_the_officer(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    record_repayment(d.sued.loan, "2026-10-20", "3000.00", "0.00", "");
    record_repayment(d.sued.loan, "2026-11-02", "60.00", "0.00", "");
    record_repayment(d.sued.loan, "2026-11-16", "4000.00", "0.00", "");
    record_repayment(d.sued.loan, "2026-11-16", "1000.00", "0.00", "");
    record_repayment(d.sued.loan, "2026-12-01", "40.00", "0.00", "");
    confirm(&d, 10, "{'principal':'290000.00','deducted_until':'2026-11-16'," ADOPTED_BOTH "}");
    take_step(&d, enter_judgment, "{'deduction':''}");
    d.today = "2026-12-30";
    assert_asked(&d, "");
    assert_int_equal(d.debt.owed.total, 29877804 - 10000);
    assert_stage_has(&d, "2026年10月20日 3,000.00 元、2026年11月16日 5,000.00 元");

    /* They explain only his own sums. */
    assert_refused(&d, enter_judgment,
                   "{'replaces':true,'reason':'更正','principal':'289000','deduction':''}",
                   "“已扣除的还款”未填写");
}

static void an_adopted_repayment_of_another_day_is_asked_about(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    record_repayment(d.sued.loan, "2026-10-20", "3000.00", "0.00", "");
    confirm(&d, 10, "{'principal':'292000.00','deducted_until':'2026-11-16'," ADOPTED_BOTH "}");
    take_step(&d, enter_judgment, "{'deduction':''}");
    assert_asked(&d, ""); /* The books only lack one. */
    record_repayment(d.sued.loan, "2026-11-18", "5000.00", "0.00", "");
    assert_asked(&d, "11-18");
    answer(&d, "1");
    assert_int_equal(question_for(&d, "").open.n, 0);
}

#define PROVED_EARLIER ADOPTED("08-10", "3000.00") "," ADOPTED("09-10", "2000.00")

static void proved_repayments_are_booked_one_by_one_or_all_at_once(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    confirm(&d, 10,
            "{'principal':'291000.00','deducted_until':'2026-10-20','accrues':[],"
            "'repayments':[" PROVED_EARLIER "," ADOPTED("10-20", "4000.00") "]}");
    take_step(&d, enter_judgment, "{}");
    record_repayment(d.sued.loan, "2026-08-10", "2500.00", "0.00", "");
    record_repayment(d.sued.loan, "2026-08-10", "0.00", "500.00", "");
    assert_asked(&d, "");
    record_repayment(d.sued.loan, "2026-12-21", "6000.00", "0.00", "");
    d.today = "2026-12-30";
    answer(&d, "a");
    read_debt(&d);
    assert_int_equal(d.debt.owed.total, 29977804);
}

/* The court's draft counts its sums up to the last adopted repayment. */
static void sums_of_a_later_day_do_not_swallow_an_unadopted_repayment(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    record_repayment(d.sued.loan, "2026-10-20", "3000.00", "0.00", "");
    record_repayment(d.sued.loan, "2026-11-16", "5000.00", "0.00", "");
    confirm(&d, 10, "{'principal':'292000.00','counted_until':'2026-11-16'," ADOPTED_BOTH "}");
    take_step(&d, enter_judgment, "{}");
    assert_asked(&d, "");
    record_repayment(d.sued.loan, "2026-11-02", "700.00", "0.00", "");
    answer(&d, "n");
    d.today = "2026-12-30";
    assert_asked(&d, "");
    assert_int_equal(d.debt.owed.total, 30077804 - 70000);
}

/* The court's file names its bases, so a deducted repayment of principal does not raise them. */
static void the_judges_day_deducts_a_repayment_once(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    record_repayment(d.sued.loan, "2026-11-16", "100000.00", "0.00", "");
    confirm(&d, 10,
            "{'principal':'200000.00','deducted_until':'2026-11-16',"
            "'accrues':[{'on':'principal','base':'200000.00','rate':'3.6'}]}");
    take_step(&d, enter_judgment, "{'deduction':'deducted'}");
    d.today = "2026-12-30";
    read_debt(&d);
    assert_null(d.debt.calculated.stop);
    assert_int_equal(d.debt.owed.total, 20877804 + 90 * 2000);
}

static void a_struck_judgment_without_a_pdf_leaves_no_sum(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-07-01", DOCKET(JUDGED "," DECISION("judgment", "")));
    take_step(&d, enter_judgment, "{'days':'10'}");
    add_to_docket(&d, json_of_quoted(STRIKE)); /* That entry only repeated the first. */
    assert_false(is_due(&d));
    replace_decision(&d, DECISION("judgment", ""));
    assert_true(is_due(&d));
    assert_int_equal(d.debt.calculated.basis, DEBT_UNKNOWN);
}

static bool keeps_part_on_upgrade(void **state, const char *payment)
{
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-07-01", DOCKET(ACCEPTED "," WITH_PDF("ab")));
    take_step(&d, enter_judgment, "{'fee':'0','runs':'不再计息','days':'10'}");
    act_on_days(&d, &d.officer, enter_manual_loan_event,
                "{'event':'effective','on':'2025-06-03','suit':'S','reason':'见证明'}");
    take_step(&d, enter_received_enforcement_money, payment);
    upgrade_bank(&d);
    replace_decision(&d, WITH_PDF("cd"));
    assert_int_equal(d.debt.is_paid, d.debt.suit->part != NULL);
    assert_int_equal(d.debt.is_paid, d.debt.calculated.effective_on.year != 0);
    return !is_due(&d);
}

static void the_upgrade_leaves_a_paid_case_its_part(void **state)
{
    assert_true(
        keeps_part_on_upgrade(state, "{'on':'2025-06-04','amount':'107980','way':'法院执行款'}"));
}

static void the_upgrade_does_not_spare_an_unpaid_case(void **state)
{
    assert_false(
        keeps_part_on_upgrade(state, "{'on':'2025-06-04','amount':'100','way':'法院执行款'}"));
}

static void a_restart_brings_the_waived_appeal_back(void **state)
{
#define SERVED_ON(day) ENTRY("decision_served", day, ",'party':1")
#define WAIVER         "{'code':'appeal','suit':'S','party':'bank','reason':'服判'}"
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-05-12", DOCKET(JUDGED "," SERVED_ON("05-07")));
    struct account reviewer = {.name = "feng", .branch = "一支行", .role = ROLE_REVIEWER};
    act_on_days(&d, &d.officer, request_waiver_of_right, WAIVER);
    act_on_days(&d, &reviewer, approve_waiver_or_loan_status_change, "{}");
    add_to_docket(&d,
                  json_of_quoted(AFTERWARDS("correcting_ruling", "05-12", ",'result':'restarts'")));
    add_to_docket(&d, json_of_quoted(SERVED_ON("05-12")));
    d.today = "2025-05-27"; /* the new last day; only a listed deadline can be waived */
    act_on_days(&d, &d.officer, request_waiver_of_right, WAIVER);
}

/* --- correcting rulings ----------------------------------------------------------------------- */

#define RULING(day, hash) STEP("correcting_ruling", day, ",'files':[{'sm3':'" hash "'}]")
#define STRUCK_RULING(day)                                                                         \
    STEP("struck", "12-28", ",'result':'correcting_ruling','strikes':'2026-" day "T10:00:00+08:00'")

static enum debt_stop_cause stop_after(struct judged_desk *d, const char *entry)
{
    if (entry != NULL) add_to_docket(d, json_of_quoted(entry));
    read_debt(d);
    return d->debt.calculated.stop == NULL ? STOP_NONE : d->debt.calculated.stop->cause;
}

/* Enters the operative part as the page's first button does. */
static void press_first_button(struct judged_desk *d, const char *name, const char *typed)
{
    DEFER(json_unref) json_t *stage = judgment_stage(d), *said = json_of_quoted(typed);
    const json_t             *act = json_array_get(json_object_get(stage, "acts"), 0);
    assert_string_equal(json_member_str(act, "name"), name);
    assert_int_equal(json_object_update(said, json_object_get(act, "with")), 0);
    char *text = json_dumps(said, 0);
    take_step(d, enter_judgment, text);
    free(text);
}

static void a_ruling_stops_the_sum_until_data_cover_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    confirm(&d, 10, "{}");
    take_step(&d, enter_judgment, "{}");
    assert_int_equal(stop_after(&d, STEP("decision", "12-23", ",'result':'ruling'")), STOP_NONE);
    const int32_t pay_by = days_since_1970_or_zero(d.debt.calculated.pay_by);
    assert_int_equal(stop_after(&d, RULING("12-24", "cd")), STOP_CORRECTION);
    assert_int_equal(days_since_1970_or_zero(d.debt.calculated.pay_by), pay_by);
    assert_int_equal(d.history->checks.all->kind, CHECK_SUM_STOPPED);
    assert_stage_has(&d, "\"state\":\"判项待重新核对\"");
    assert_stage_has(&d, "\"tone\":\"warn\"");
    assert_int_equal(stop_after(&d, STRUCK_RULING("12-24")), STOP_NONE);

    /* This ruling is reported late. The judge's data follow its day, but do not cover it. */
    assert_int_equal(stop_after(&d, RULING("12-21", "ef")), STOP_CORRECTION);
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'未见裁定'}");
    assert_int_equal(stop_after(&d, NULL), STOP_CORRECTION);
    assert_int_equal(try_step(&d, enter_judgment, "{'replaces':true,'reason':'旧','rulings':'x'}"),
                     GZ_CONFLICT);
    press_first_button(&d, "按补正裁定核对", "{'reason':'见裁定','penalty':'3002.50'}");
    assert_int_equal(stop_after(&d, NULL), STOP_NONE);
    assert_int_equal(d.debt.owed.total, 31929486 - 200000);

    assert_int_equal(stop_after(&d, RULING("12-25", "12")), STOP_CORRECTION);
    confirm(&d, 11, "{'penalty':'2002.50'}");
    assert_int_equal(stop_after(&d, NULL), STOP_NEWER_DATA);
    press_first_button(&d, "采用法院判项", "{}");
    assert_int_equal(stop_after(&d, NULL), STOP_NONE);
    assert_int_equal(d.debt.owed.total, 31929486 - 300000);
    assert_int_equal(stop_after(&d, STEP("appeal_decision", "12-25", "")), STOP_APPEAL_UNSTATED);
    take_step(&d, enter_judgment_upheld_on_appeal, "{}");
    assert_int_equal(stop_after(&d, NULL), STOP_NONE);
}

static void data_that_rest_on_a_struck_ruling_stop_the_sum(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    confirm(&d, 10, "{}");
    take_step(&d, enter_judgment, "{}");
    assert_int_equal(stop_after(&d, RULING("12-24", "cd")), STOP_CORRECTION);
    press_first_button(&d, "按补正裁定核对", "{'reason':'见裁定','penalty':'3002.50'}");
    assert_int_equal(stop_after(&d, STRUCK_RULING("12-24")), STOP_CORRECTION);
    take_step(&d, enter_judgment, "{'replaces':true,'reason':'裁定已撤销','penalty':'5002.50'}");
    assert_int_equal(stop_after(&d, NULL), STOP_NONE);
}

static void accepting_data_from_before_a_ruling_does_not_answer_it(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    confirm(&d, 10, "{}");
    add_to_docket(&d, json_of_quoted(RULING("12-24", "cd")));
    press_first_button(&d, "采用法院判项", "{}");
    assert_int_equal(stop_after(&d, NULL), STOP_CORRECTION);
}

static void the_upgrade_lists_unpaid_cases_and_spares_paid_ones(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_judged(state);
    confirm(&d, 10, "{}");
    take_step(&d, enter_judgment, "{}");
    add_to_docket(&d, json_of_quoted(RULING("12-24", "cd")));
    upgrade_from_release_without_stops(&d, NULL);
    assert_int_equal(stop_after(&d, NULL), STOP_CORRECTION);
    assert_int_equal(d.history->checks.all->kind, CHECK_UPGRADE_STOP);
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2027-03-01','amount':'319294.86','way':'法院执行款'}");
    upgrade_from_release_without_stops(&d, "2027-03-01");
    assert_int_equal(stop_after(&d, NULL), STOP_NONE);
    assert_true(d.debt.is_paid);
    d.today = "2027-03-02";
    assert_int_equal(
        stop_after(&d, "{'code':'correcting_ruling','at':'2027-03-02T10:00:00+08:00'}"),
        STOP_CORRECTION);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_struck_settlement_leaves_no_terms_and_no_days),
        INSTALLED_TEST(the_judges_day_deducts_a_repayment_once),
        INSTALLED_TEST(the_judges_repayments_answer_for_the_officer),
        INSTALLED_TEST(proved_repayments_are_booked_one_by_one_or_all_at_once),
        INSTALLED_TEST(sums_of_a_later_day_do_not_swallow_an_unadopted_repayment),
        INSTALLED_TEST(an_adopted_repayment_of_another_day_is_asked_about),
        INSTALLED_TEST(a_struck_judgment_without_a_pdf_leaves_no_sum),
        INSTALLED_TEST(the_upgrade_leaves_a_paid_case_its_part),
        INSTALLED_TEST(the_upgrade_does_not_spare_an_unpaid_case),
        INSTALLED_TEST(a_ruling_stops_the_sum_until_data_cover_it),
        INSTALLED_TEST(data_that_rest_on_a_struck_ruling_stop_the_sum),
        INSTALLED_TEST(accepting_data_from_before_a_ruling_does_not_answer_it),
        INSTALLED_TEST(the_upgrade_lists_unpaid_cases_and_spares_paid_ones),
        INSTALLED_TEST(a_restart_brings_the_waived_appeal_back),
        INSTALLED_TEST(the_accepted_judgment_gives_the_debt_of_the_specification),
        INSTALLED_TEST(unpaid_interest_bears_its_own_named_rate),
        INSTALLED_TEST(a_difference_that_remains_goes_to_the_reviewer),
        INSTALLED_TEST(a_struck_settlement_gives_no_terms_to_a_later_judgment),
        INSTALLED_TEST(what_the_court_refuses_is_not_green_and_not_enforced),
        INSTALLED_TEST(only_a_compared_judgment_for_the_whole_claim_is_a_full_win),
        INSTALLED_TEST(a_correction_puts_the_waived_appeal_in_doubt),
        INSTALLED_TEST(the_officer_enters_a_refused_priority_by_hand),
        INSTALLED_TEST(a_security_without_an_answer_is_shown_as_unknown),
        INSTALLED_TEST(a_late_penalty_is_no_full_win_while_the_service_is_unknown),
        INSTALLED_TEST(words_on_one_of_two_securities_do_not_answer_for_the_other),
        INSTALLED_TEST(a_settlement_has_an_answer_for_each_security),
        INSTALLED_TEST(further_orders_stay_with_the_entry_and_nothing_is_green),
        INSTALLED_TEST(the_page_says_what_the_court_has_compared),
        INSTALLED_TEST(a_mortgagor_may_owe_up_to_the_maximum_that_was_claimed),
        INSTALLED_TEST(a_claim_that_is_granted_less_a_repayment_is_a_full_win),
        INSTALLED_TEST(a_declined_payment_is_called_deducted_once_it_is),
        INSTALLED_TEST(foreign_data_fill_in_no_form)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
