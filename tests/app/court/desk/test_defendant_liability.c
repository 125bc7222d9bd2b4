/* What the complaint asks of each defendant, and a guarantor's period. */
#include "app/court/desk/defendant_liability.h"

#include "app/court/quoted_json.h"
#include "check.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"

#define DEFENDANT(name) "{'role':'defendant','type':'person','name':'" name "'}"
#define NOTICE(seq, to, delivery, day)                                                             \
    "{'number':" #seq ",'id':'n" #seq "','seq':" #seq ",'kind':'loan.notice','fields':{"           \
    "'party.name':'" to "','delivery':'" delivery "','delivered_on':'" day "'}}"
#define AFTER_MATURITY "保证期间为主债务履行期限届满之日起"

/* clang-format off */
static const char line_text[] =
    "{'participants':[" DEFENDANT("王伟") "," DEFENDANT("王伟") "," DEFENDANT("李芳") ","
    DEFENDANT("赵强") "," DEFENDANT("孙丽") "],'elements':{'borrower':'王伟',"
    "'guarantor':'王伟','guarantee_mode':'一般保证','guarantee_content':'保证期间未约定',"
    "'guarantor.2':'李芳','guarantee_mode.2':'连带责任保证','guarantee_content.2':"
    "'《最高额保证合同》，连带责任保证，最高债权额500,000.00元，" AFTER_MATURITY "十八个月',"
    "'collateral_provider':'赵强','collateral_limit':'200000.00',"
    "'claims_text':'1. 判令被告孙丽在所得王某遗产实际价值范围内偿还本金'}}";
static const char evidence_text[] = "["
    NOTICE(1, "李芳", "已签收", "2024-01-05") ","
    NOTICE(2, "李芳", "拒收", "2024-03-01") ","
    NOTICE(3, "李芳", "已送达", "2024-06-03") ","
    NOTICE(4, "李芳", "已送达", "2026-02-02") ","
    NOTICE(5, "王伟", "已送达", "2024-03-04") "]";
/* clang-format on */

static struct case_defendant defendants[] = {{.position = 1, .name = "王伟", .id_number = "1"},
                                             {.position = 2, .name = "王伟", .id_number = "2"},
                                             {.position = 3, .name = "李芳", .id_number = "3"},
                                             {.position = 4, .name = "赵强", .id_number = "4"},
                                             {.position = 5, .name = "孙丽", .id_number = "5"}};

static void open_contest(json_t *line, struct case_dispute *c)
{
    c->court_case.decoded.filing.stored = line;
    c->court_case.decoded.filing.elements = json_object_get(line, "elements");
    c->court_case.decoded.status.received_on = (struct date){2026, 10, 9};
    c->court_case.defendants = defendants;
    c->court_case.defendants_n = COUNT_OF(defendants);
}

static void set_terms(const struct case_dispute *c, const char *terms)
{
    assert_ok(
        json_put(c->court_case.decoded.filing.elements, "guarantee_content.2", json_string(terms)));
}

static void each_defendant_has_his_own_claim(void **)
{
    static const struct award_defendant wanted[] = {
        {.claimed_liability = LIABLE_DEBTOR},
        {.claimed_liability = LIABLE_GENERAL},
        {.claimed_liability = LIABLE_JOINT, .limit = 50000000},
        {.claimed_liability = LIABLE_COLLATERAL, .limit = 20000000},
        {.claimed_liability = LIABLE_COLLATERAL}};
    DEFER(json_unref) json_t *line = read_quoted(line_text);
    struct case_dispute       c = {0};
    open_contest(line, &c);
    for (size_t i = 0; i < COUNT_OF(wanted); i++) {
        const struct award_defendant party = defendant_claimed_liability(&c, &defendants[i]);
        assert_int_equal(party.claimed_liability, wanted[i].claimed_liability);
        assert_true(party.limit == wanted[i].limit && !party.is_principal_limit);
        assert_int_equal(party.has_collateral, i == 3);
    }
    set_terms(&c, "担保的最高本金余额为 50 万元");
    const struct award_defendant limited = defendant_claimed_liability(&c, &defendants[2]);
    assert_true(limited.limit == 50000000 && limited.is_principal_limit);
    set_terms(&c, "最高额为伍拾万元");
    assert_true(defendant_claimed_liability(&c, &defendants[2]).has_unread_limit);
}

static void assert_day(struct date day, const char *wanted)
{
    char text[DATE_TEXT_SIZE];
    assert_string_equal(day.year == 0 ? "" : date_encode(day, text), wanted);
}

static void a_demand_within_the_period_keeps_a_joint_guarantor(void **)
{
    const struct date         due = {2024, 2, 20};
    DEFER(json_unref) json_t *line = read_quoted(line_text), *checked = read_quoted(evidence_text);
    DEFER(dispute_evidence_fini) struct dispute_evidence e = {0};
    struct case_dispute                                  c = {0};
    open_contest(line, &c);
    assert_ok(proved_records_from_evidence(checked, &e.proved));
    struct guarantee_period p = guarantee_period_check_expiry(&c, &e, &defendants[2], due);
    assert_day(p.until, "2025-08-20");
    assert_true(p.demand_evidence_number == 3 && !p.is_missed);
    set_terms(&c, AFTER_MATURITY "三个月");
    p = guarantee_period_check_expiry(&c, &e, &defendants[2], due);
    assert_true(p.demand_evidence_number == 4 && p.is_missed);
    set_terms(&c, AFTER_MATURITY "3年");
    assert_int_equal(guarantee_period_check_expiry(&c, &e, &defendants[2], due).months, 36);
    set_terms(&c, "保证期间至2027年");
    assert_day(guarantee_period_check_expiry(&c, &e, &defendants[2], due).until, "");
    /* The notice to 王伟 may be the borrower's. */
    p = guarantee_period_check_expiry(&c, &e, &defendants[1], due);
    assert_day(p.until, "2024-08-20");
    assert_true(p.is_statutory && p.demand_evidence_number == 0 && p.is_missed);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_defendant_has_his_own_claim),
        cmocka_unit_test(a_demand_within_the_period_keeps_a_joint_guarantor),
    };
    RUN_TESTS(tests);
}
