/* From the records of a loan to the events of the list of last days. */
#include "app/litigation/history/build/loan_history.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/debt/debt_json.h"
#include "app/litigation/history/state/loan_party_lookup.h"

#include "app/litigation/history_fixture.h"
#include "app/litigation/life_fixture.h"
#include "app/litigation/suit/suit_manual_edits.h"

#define LENT "lent 2024-03-01 JJ-1 2024-06-03;"

static struct loan_history *read_life(struct test_loan x, const char *today, const char *settings)
{
    DEFER(json_unref) json_t       *set = json_of_quoted(settings);
    const struct litigation_context l = {.bank = &x.b->f.bank, .db = x.b->f.db, .settings = set};
    struct loan_history            *history = NULL;
    assert_ok(loan_history_read(&l, id_of_loan(x), day_of_text(today), &history));
    return history;
}

/* Each event as its values; one that is no text stands behind its name. */
static void assert_events_with(struct test_loan x, const char *today, const char *settings,
                               const char *expected)
{
    DEFER(json_unref) json_t  *json = json_of_history(read_life(x, today, settings));
    DEFER(buf_fini) struct buf said = {0};
    json_t                    *event, *value;
    const char                *name;
    size_t                     i;
    json_array_foreach(json_object_get(json, "events"), i, event) {
        json_object_foreach(event, name, value) {
            if (json_is_string(value)) assert_ok(buf_addf(&said, "%s ", json_string_value(value)));
            else
                assert_ok(buf_addf(&said, "%s=%d ", name,
                                   json_is_true(value) + (int)json_integer_value(value)));
        }
        said.p[said.n - 1] = ';';
    }
    assert_ok(buf_add_byte(&said, 0));
    assert_string_equal((const char *)said.p, expected);
}

static void assert_events(struct test_loan x, const char *today, const char *expected)
{
    assert_events_with(x, today, "{}", expected);
}

/* 94 days, which bear 940.00. */
static struct test_loan lend_once(void **state, const char *no)
{
    const struct test_loan x = {*state, no};
    record_contract(x, "2024-03-01", "2024-06-03", "一支行");
    record_drawdown(x, "2024-03-01", "JJ-1", "2024-06-03");
    return x;
}

static void record_plan_row(struct test_loan x, const char *day, const char *due,
                            const char *principal, const char *interest)
{
    record_on(x, day, "loan.repayment_plan",
              "'note_no':'JJ-1','instalment':'%u','due_date':'%s','principal':'%s','interest':'%s'",
              life_events_sent, due, principal, interest);
}

static void a_due_day_is_missed_once_it_is_over(void **state)
{
    const struct test_loan    x = lend_once(state, "HT-1");
    DEFER(json_unref) json_t *early = json_of_history(read_life(x, "2024-04-01", "{}"));
    DEFER(json_unref) json_t *late = json_of_history(read_life(x, "2024-06-04", "{}"));
    assert_string_equal(json_member_str(early, "look_again"), "2024-06-04");
    DEFER(loan_history_free) struct loan_history *before = NULL, *after = NULL;
    assert_ok(loan_history_decode(early, &before));
    assert_ok(loan_history_decode(late, &after));
    assert_int_equal(money_fen(debt_total_owed_on_day(before, NULL, before->day).sum), 0);
    assert_int_equal(money_fen(debt_total_owed_on_day(after, NULL, after->day).sum), 10095514);
    assert_string_equal(json_member_str(late, "borrower"), "林晓岚");
    assert_events(x, "2024-06-03", LENT);
    assert_events(x, "2024-06-04", LENT "missed 2024-06-03 JJ-1;");
    record_repayment(x, "2024-07-01", "100000.00", "940.00", "");
    assert_events(x, "2024-06-30", LENT "missed 2024-06-03 JJ-1;");
    assert_events(x, "2024-07-01", LENT "settled 2024-07-01 JJ-1;paid 2024-07-01 JJ-1;");
}

static void a_notice_with_a_strangers_number_is_a_question(void **state)
{
    const struct test_loan x = lend_once(state, "HT-1");
    record_guarantor(x, "2024-03-01", "");
    record_notice(x, "2024-07-01", "短信催收", "已送达",
                  ",'party.name':'周建','party.id_number':'999999198001010011'");
    record_notice(x, "2024-07-02", "短信催收", "已送达",
                  ",'party.name':'周建','party.id_number':'" ZHOU "'");
    DEFER(loan_history_free) struct loan_history *h = read_life(x, "2024-07-10", "{}");
    size_t                                        demands_n = 0;
    POOL_EACH(e, h->events) demands_n += e->kind == EVENT_DEMAND;
    assert_int_equal(demands_n, 1);
    assert_int_equal(h->built->ambiguous_party_records.n, 1);
    assert_int_equal(h->unclear_on.day, 1);
}

static void who_has_caught_up_has_neither_missed_nor_settled(void **state)
{
    const struct test_loan x = lend_once(state, "HT-1");
    record_plan_row(x, "2024-03-01", "2024-04-01", "0.00", "310.00");
    record_plan_row(x, "2024-03-01", "2024-06-03", "100000.00", "630.00");
    assert_events(x, "2024-04-10", LENT "missed 2024-04-01 JJ-1;");
    record_repayment(x, "2024-04-10", "0.00", "310.00", "");
    assert_events(x, "2024-04-10", LENT "paid 2024-04-10 JJ-1;");
}

/* The 68 days up to the call bear 680.00; those behind it bear a penalty, and no interest. */
static void who_pays_all_after_a_call_stays_settled(void **state)
{
    const struct test_loan x = lend_once(state, "HT-1"), y = lend_once(state, "HT-2");
    record_plan_row(x, "2024-03-01", "2024-06-03", "100000.00", "940.00");
    record_notice(x, "2024-05-08", "宣布提前到期", "已签收", "");
    record_repayment(x, "2024-05-13", "100000.00", "680.00", "");
    assert_events(x, "2024-07-01",
                  LENT "called 2024-05-08 JJ-1;settled 2024-05-13 JJ-1;"
                       "demand 2024-05-08 sure=1;paid 2024-05-13 JJ-1;");
    record_plan_row(y, "2024-03-01", "2024-06-03", "100000.00", "940.00");
    record_notice(y, "2024-05-08", "宣布提前到期", "已签收", "");
    record_repayment(y, "2024-05-13", "100000.00", "670.00", "");
    assert_events(y, "2024-07-01",
                  LENT "called 2024-05-08 JJ-1;missed 2024-06-03 JJ-1;"
                       "demand 2024-05-08 sure=1;paid 2024-05-13 JJ-1;");
}

static void plans_and_agreements_move_the_maturity(void **state)
{
    const struct test_loan x = lend_once(state, "HT-1"), y = lend_once(state, "HT-2");
    record_plan_row(x, "2024-03-01", "2024-06-03", "100000.00", "940.00");
    record_plan_row(x, "2024-05-20", "2024-09-03", "100000.00", "1860.00");
    assert_events(x, "2024-07-01", LENT "extended 2024-05-20 JJ-1 2024-09-03;");
    record_contract(y, "2024-05-20", "2024-12-03", "一支行");
    record_notice(y, "2024-08-01", "宣布提前到期", "已签收", "");
    assert_events(y, "2024-09-01",
                  LENT "extended 2024-05-20 JJ-1 2024-12-03;called 2024-08-01 JJ-1;"
                       "missed 2024-06-03 JJ-1;demand 2024-08-01 sure=1;");
}

static void notices_and_repayments_name_their_party(void **state)
{
    const struct test_loan x = lend_once(state, "HT-1");
    record_guarantor(x, "2024-03-01", "");
    const unsigned guarantor = life_events_sent;
    record_notice(x, "2024-05-06", "宣布提前到期", "已送达",
                  ",'delivered_at':'2024-05-08 09:00:00'");
    record_notice(x, "2024-06-10", "催收函", "拒收", ",'party.name':'周建','note_no':'jj 1'");
    record_notice(x, "2024-06-11", "电话催收", "无人接听", "");
    record_notice(x, "2024-06-12", "催收函", "已签收", ",'party.name':'路人甲'");
    record_repayment(x, "2024-06-13", "10.00", "0.00", ",'party.name':'周建','channel':'代偿'");
    record_repayment(x, "2024-06-14", "20.00", "0.00", ",'channel':'减免'");
    record_repayment(x, "2024-06-15", "30.00", "0.00", ",'transaction_no':'T1'");
    record_repayment(x, "2024-06-16", "30.00", "0.00", ",'reverses':'T1'");
    record_on(x, "2024-06-17", "loan.status", "'status':'破产受理','party.name':'周健'");
    record_on(x, "2024-06-18", "evidence.correction",
              "'corrects':'E%u','field':'name','value':'周健','reason':'录错'", guarantor);
    assert_events(x, "2024-07-01",
                  "guarantee 2024-03-01 " ZHOU ";" LENT
                  "called 2024-05-08 JJ-1;missed 2024-05-08 JJ-1;demand 2024-05-08 sure=1;"
                  "demand 2024-06-10 JJ-1 " ZHOU " sure=0;paid 2024-06-13 JJ-1 " ZHOU
                  ";bankruptcy 2024-06-17 " ZHOU ";");
    DEFER(loan_history_free) struct loan_history *history = read_life(x, "2024-07-01", "{}");
    assert_string_equal(loan_history_find_party_key(history, BYTES_LIT("林晓岚")), LIN);
    assert_null(loan_history_find_party_key(history, BYTES_LIT("路人甲")));
}

static void a_guarantee_has_what_was_said_and_no_more(void **state)
{
    const struct test_loan x = lend_once(state, "HT-1");
    record_guarantor(x, "2024-03-01", ",'guarantee.months':'0','guarantee.each':'是'");
    assert_events(x, "2024-04-01", "guarantee 2024-03-01 " ZHOU " months=0 each=1;" LENT);
    assert_events_with(x, "2024-04-01",
                       "{'matters':[{'contract_no':'HT-1','defendants':[{'id_number':'" ZHOU "',"
                       "'sued':false,'guarantee':{'mode':'general','months':24,'max':'9.00'}}]}]}",
                       "guarantee 2024-03-01 " ZHOU " general months=24 each=1 max=1;" LENT);
    assert_events_with(x, "2024-04-01",
                       "{'matters':[{'contract_no':'HT-1','defendants':[7,{'id_number':'" ZHOU "',"
                       "'guarantee':{'mode':'?','months':-5,'demanded_on':'1900-01-01'}}]}]}",
                       "guarantee 2024-03-01 " ZHOU " each=1;" LENT);
}

static void things_stay_when_a_suit_leaves_them_out(void **state)
{
    const struct test_loan x = lend_once(state, "HT-1");
    struct account         by = {
        .role = ROLE_OFFICER, .name = "li", .person = "李", .branch = "x", .password = "x"};
    DEFER(loan_facts_fini) struct loan_facts f = {0};
    DEFER(json_unref) json_t                *mending = json_of_quoted(
        "{'topic':'thing','steps':[{'list':'collateral','add':{'kind':'抵押','object':'厂房'}},"
        "{'list':'collateral','add':{'kind':'质押','object':'金条'}},"
        "{'list':'collateral','add':{'kind':'质押','object':'股权','registered':'正式'}},"
        "{'list':'collateral','drop':{'kind':'抵押','object':'厂房'}}]}");
    record_on(x, "2024-03-01", "loan.party",
              "'role':'抵押人','name':'周建','id_type':'居民身份证','id_number':'" ZHOU "'");
    assert_ok(loan_facts_read_contract(&x.b->f.bank, x.b->f.db, true, BYTES_LIT("HT-1"), &f));
    assert_ok(db_begin(x.b->f.db));
    assert_ok(account_add(x.b->f.db, &by));
    assert_ok(db_commit(x.b->f.db));
    assert_ok(suit_manual_edits_add(&x.b->f.bank, x.b->f.db, &f, &by, clock_now(), mending));
    assert_events(x, "2024-04-01",
                  "mortgage 2024-03-01 厂房;mortgage 2024-03-01 股权;"
                  "mortgage 2024-03-01 周建提供的抵押物;" LENT);
}

static void a_long_name_makes_a_key_of_its_own(void **state)
{
    (void)state;
#define TEN "一二三四五六七八九十"
    DEFER(json_unref) json_t *a = json_string(
        note_asset_or_party_key_from_name(BYTES_LIT(TEN TEN TEN TEN TEN TEN "一二三四甲")).text);
    DEFER(json_unref) json_t *b = json_string(
        note_asset_or_party_key_from_name(BYTES_LIT(TEN TEN TEN TEN TEN TEN "一二三四乙")).text);
    DEFER(json_unref) json_t *whole = json_string(
        note_asset_or_party_key_from_name(BYTES_LIT(TEN TEN TEN TEN TEN TEN "一二三四")).text);
    assert_false(json_equal(a, b));
    assert_int_equal(json_string_length(a), 55 * 3 + 9);
    assert_int_equal(json_string_length(whole), 64 * 3);
}

static void records_that_lack_stop_nothing(void **state)
{
    const struct test_loan undrawn = {*state, "HT-1"}, unsigned_loan = {*state, "HT-2"};
    record_contract(undrawn, "2024-03-01", "2024-06-03", "一支行");
    assert_events(undrawn, "2024-07-01", "lent 2024-03-01 HT-1 2024-06-03;missed 2024-06-03 HT-1;");
    record_notice(undrawn, "2024-05-06", "催收函", "已签收",
                  ",'note_no':'JJ-9','overdue_since':'2024-04-21'");
    record_on(undrawn, "2024-06-20", "loan.status", "'status':'结清'");
    assert_events(undrawn, "2024-07-01",
                  "lent 2024-03-01 HT-1 2024-06-03;missed 2024-04-21 HT-1;settled 2024-06-20 HT-1;"
                  "demand 2024-05-06 sure=1;");
    record_drawdown(unsigned_loan, "2024-03-01", "JJ-1", "2024-06-03");
    assert_events(unsigned_loan, "2024-07-01", LENT "missed 2024-06-03 JJ-1;");
}

static void a_loan_too_large_for_a_claim_has_its_events(void **state)
{
    const struct test_loan x = lend_once(state, "HT-1");
    for (int i = 2; i <= LOAN_NOTES_MAX + 1; i++) {
        char note[16];
        (void)snprintf(note, sizeof note, "JJ-%d", i);
        record_drawdown(x, "2024-03-01", note, "2024-06-03");
    }
    DEFER(loan_history_free) struct loan_history *history = read_life(x, "2024-07-01", "{}");
    assert_int_equal(history->events.n, 2 * (LOAN_NOTES_MAX + 1));
    assert_int_equal(money_fen(debt_total_owed_on_day(history, NULL, history->day).sum), 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_due_day_is_missed_once_it_is_over),
        INSTALLED_TEST(who_has_caught_up_has_neither_missed_nor_settled),
        INSTALLED_TEST(a_notice_with_a_strangers_number_is_a_question),
        INSTALLED_TEST(who_pays_all_after_a_call_stays_settled),
        INSTALLED_TEST(plans_and_agreements_move_the_maturity),
        INSTALLED_TEST(notices_and_repayments_name_their_party),
        INSTALLED_TEST(a_guarantee_has_what_was_said_and_no_more),
        INSTALLED_TEST(things_stay_when_a_suit_leaves_them_out),
        cmocka_unit_test(a_long_name_makes_a_key_of_its_own),
        INSTALLED_TEST(records_that_lack_stop_nothing),
        INSTALLED_TEST(a_loan_too_large_for_a_claim_has_its_events),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
