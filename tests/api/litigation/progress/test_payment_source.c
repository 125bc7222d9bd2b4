/* What a court's payment takes from its source, and what stored payments and freezes keep. */
#include "app/litigation/judged/payment_source.h"

#include "api/litigation/progress/judged_debt_fixture.h"
#include "app/litigation/event_fixture.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/debt/loan_debt.h"
#include "app/litigation/history/state/case_property.h"

#define DESK        DEFER(judged_desk_fini) struct judged_desk d = open_enforced(state)
#define MONEY(more) "{'on':'2025-07-10','amount':'20000','way':'法院执行款'" more "}"
#define SEIZE(more) enter_step(&d, "{'event':'measure','on':'2025-06-20','measure':'扣划'" more "}")

/* 周建 guarantees up to 50,000, and has also mortgaged his shop. */
static struct judged_desk open_enforced(void **state)
{
    struct judged_desk d =
        open_desk(state, "2025-07-11", DOCKET(IN_FORCE "," ENTRY("enforcement", "06-16", "")));
    record_on(d.sued.loan, "2024-01-10", "loan.party",
              "'role':'抵押人','name':'周建','id_type':'居民身份证','id_number':'" ZHOU "',"
              "'security.object':'商铺'");
    take_step(&d, enter_judgment, "{" AS_STATED ",'max.2':'50000'}");
    return d;
}

/* The lists read the same from the cache. */
static int64_t limit_left(struct judged_desk *d)
{
    DEFER(loan_history_free) struct loan_history *cached = NULL;
    const struct debt_suit_and_party_filter       scope = {"S", ZHOU};
    struct loan_debt                              debt, listed;
    read_debt(d);
    DEFER(json_unref) json_t *kept = loan_history_encode(d->history);
    assert_ok(loan_history_decode(kept, &cached));
    assert_ok(loan_debt_on_day(d->history, scope, d->history->day, &debt));
    assert_ok(loan_debt_on_day(cached, scope, cached->day, &listed));
    assert_int_equal(listed.liability_cap_left, debt.liability_cap_left);
    return debt.liability_cap_left;
}

static const char *day_of_interest(struct judged_desk *d)
{
    static struct iso_date_text day;
    read_debt(d);
    day = iso_date_text_of(d->debt.received.all->seized_on);
    return day.text;
}

static size_t checks(struct judged_desk *d, enum discrepancy_kind kind)
{
    size_t n = 0;
    read_debt(d);
    POOL_EACH(check, d->history->checks) n += check->kind == kind;
    return n;
}

static void a_guarantors_seized_money_uses_up_his_limit(void **state)
{
    DESK;
    char typed[256], seizure[sizeof d.record];
    SEIZE(",'thing':'存款','party':'周建'");
    memcpy(seizure, d.record, sizeof seizure);
    assert_refused(&d, enter_received_enforcement_money, MONEY(""), "“款项来源”未选择");
    assert_refused(&d, enter_received_enforcement_money,
                   MONEY(",'source':'扣划 2025-06-20 周建：存款','party':'林晓岚'"), "周建的财产");
    take_step(&d, enter_received_enforcement_money,
              MONEY(",'source':'扣划 2025-06-20 周建：存款'"));
    assert_int_equal(limit_left(&d), 3000000);
    assert_string_equal(day_of_interest(&d), "2025-06-20");
    (void)snprintf(typed, sizeof typed,
                   "{'event':'measure','on':'2025-06-25','measure':'扣划','thing':'存款',"
                   "'party':'林晓岚','replaces':'%s'}",
                   seizure);
    enter_step(&d, typed);
    assert_string_equal(day_of_interest(&d), "2025-06-25");
    assert_int_equal(limit_left(&d), 5000000);
}

static void his_own_security_spares_the_limit_unless_the_paper_joins_them(void **state)
{
    DESK;
    take_step(&d, enter_received_enforcement_money,
              MONEY(",'source':'ruling','thing':'商铺','seized_on':'2025-06-30','extent':'部分'"));
    assert_int_equal(limit_left(&d), 5000000);
    assert_string_equal(d.debt.received.all->payer, "周建");
    take_step(&d, enter_received_enforcement_money,
              MONEY(",'source':'成交 2025-06-30 周建：商铺','one_limit':'计入','voucher_no':'2'"));
    assert_int_equal(limit_left(&d), 3000000);
    assert_int_equal(case_property_rows(d.history).all->cash_fen, 4000000);
}

/* Records an entry as an earlier release did. */
static void store(struct judged_desk *d, const char *kind, const char *quoted)
{
    DEFER(buf_fini) struct buf      why = {0};
    DEFER(json_unref) json_t       *fields = json_of_quoted(quoted);
    const struct litigation_context l = litigation_of(d);
    json_object_update_new(fields, json_of_quoted("{'title':'登记','suit':'S'}"));
    assert_ok(enter_loan_record_by_hand(
        &(struct manual_record_context){l.bank, l.db, &d->officer, .now = clock_now()},
        &(struct manual_loan_record){d->sued.suit.matter_id, kind, .fields = fields}, d->record,
        &why));
}

static void a_stored_payment_keeps_its_sum_and_joins_the_list_to_check(void **state)
{
    DESK;
    store(&d, ENTERED_KIND,
          "{'event':'measure','occurred_at':'2025-06-20','measure':'扣划','thing':'存款',"
          "'party':'" ZHOU "'}");
    assert_int_equal(checks(&d, CHECK_MONEY_EXPECTED), 1);
    store(&d, JUDGMENT_KIND,
          "{'event':'transfer','day':'2025-07-10','amount':'20000','way':'法院执行款'}");
    assert_true(checks(&d, CHECK_MONEY_EXPECTED) == 0 && checks(&d, CHECK_OLD_PROPERTY) == 1);
    assert_int_equal(limit_left(&d), 5000000);
    assert_string_equal(day_of_interest(&d), "");
    SEIZE(",'thing':'工资'");
    assert_int_equal(checks(&d, CHECK_MONEY_EXPECTED), 1);
    assert_int_equal(case_property_rows(d.history).all[1].cash_fen, 2000000);
}

static struct date end_of_reminder(struct judged_desk *d, size_t *n)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = {0};
    read_debt(d);
    assert_ok(deadline_rows_calculate(d->history, d->history->day, NULL, &rows));
    *n = 0;
    POOL_EACH(row, rows) *n += row->code == LAST_DAY_RENEW;
    return deadline_rows_find(&rows, LAST_DAY_RENEW, NULL)->latest;
}

static void a_correction_parts_two_stored_accounts_of_one_name(void **state)
{
    DESK;
    char   typed[256];
    size_t n;
#define STORED_FREEZE(until)                                                                       \
    store(                                                                                         \
        &d, ENTERED_KIND,                                                                          \
        "{'event':'preserved','occurred_at':'2025-06-20','thing':'工资账户','thing_kind':'存款',"  \
        "'until':'" until "'}")
    STORED_FREEZE("2025-12-01");
    STORED_FREEZE("2026-06-19");
    assert_true(end_of_reminder(&d, &n).year == 2026 && n == 1);
    assert_int_equal(checks(&d, CHECK_OLD_PROPERTY), 1);
    (void)snprintf(typed, sizeof typed,
                   "{'event':'preserved','on':'2025-06-20','thing':'工资账户','kind':'存款',"
                   "'until':'2026-06-19','pick':'new','replaces':'%s'}",
                   d.record);
    enter_step(&d, typed);
    assert_true(end_of_reminder(&d, &n).year == 2025 && n == 2);
    assert_int_equal(checks(&d, CHECK_OLD_PROPERTY), 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_guarantors_seized_money_uses_up_his_limit),
        INSTALLED_TEST(his_own_security_spares_the_limit_unless_the_paper_joins_them),
        INSTALLED_TEST(a_stored_payment_keeps_its_sum_and_joins_the_list_to_check),
        INSTALLED_TEST(a_correction_parts_two_stored_accounts_of_one_name),
    };
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
