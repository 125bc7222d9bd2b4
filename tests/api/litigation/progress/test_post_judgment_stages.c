/* What the stages of a decided suit say and offer, as its docket goes on. */
#include "api/litigation/progress/post_judgment_stage_views.h"

#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/settle/judgments.h"
#include "app/litigation/judged_fixture.h"
#include "app/litigation/motion/kinds/motion_builder.h"
#include "never_says.h"

#define SERVED  JUDGED "," ENTRY("decision_served", "05-08", ",'party':1")
#define FOUGHT  SERVED "," ENTRY("appeal", "05-12", ",'party':2")
#define SECOND  FOUGHT "," ENTRY("appeal_decision", "07-01", "")
#define APPLIED SECOND "," ENTRY("effective", "07-03", "") "," ENTRY("enforcement", "08-01", "")

/* Returns each stage as "name state act act;". */
static const char *stages_for(struct judged_desk *d, enum role role)
{
    static char                                      text[1024];
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    DEFER(json_unref) json_t                        *stages = json_array();
    DEFER(buf_fini) struct buf                       said = {0};
    const struct litigation_context                  l = litigation_of(d);
    const struct permission_request                  permit =
        account_build_permission_request(&d->officer, ACT_SUIT_READ);
    const struct account who = {.name = "any", .role = role};
    const struct date    today = day_of_text(d->today);
    const json_t        *stage, *act;
    size_t               i, k;
    read_debt(d);
    assert_ok(loan_deadlines_read(&l, &permit, d->sued.suit.matter_id, today, &loan));
    assert_ok(post_judgment_append_stages(
        &(struct post_judgment_context){suit_of(d), &loan, &who, l.db}, stages));
    json_array_foreach(stages, i, stage) {
        assert_ok(buf_add_all(&said, json_member_str(stage, "name"), " ",
                              json_member_str(stage, "state")));
        json_array_foreach(json_object_get(stage, "acts"), k, act)
            assert_ok(buf_add_all(&said, " ", json_member_str(act, "key")));
        assert_ok(buf_add_byte(&said, ';'));
    }
    (void)snprintf(text, sizeof text, "%.*s", (int)said.n, (const char *)said.p);
    return text;
}

static void assert_stages(struct judged_desk *d, enum role role, const char *expected)
{
    assert_string_equal(stages_for(d, role), expected);
}

static bool says(struct judged_desk *d, const char *label)
{
    return strstr(stages_for(d, ROLE_OFFICER), label) != NULL;
}

static void a_judgment_goes_through_an_appeal_to_its_enforcement(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(SERVED));
    assert_stages(&d, ROLE_OFFICER,
                  "上诉 待本行决定 waive appeal;"
                  "判决 判项待登记 judgment correction;");
    assert_stages(&d, ROLE_REVIEWER, "上诉 待本行决定;判决 判项待登记 judgment correction;");
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(FOUGHT));
    d.today = "2025-06-10";
    assert_stages(&d, ROLE_OFFICER,
                  "回款 暂无回款 transfer stop;申请执行 尚未生效 lead;"
                  "上诉 对方已上诉;判决 全部支持 judgment take_back correction;");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(SECOND));
    d.today = "2025-09-10";
    assert_stages(&d, ROLE_OFFICER,
                  "余额核定 待核定 balance;回款 暂无回款 transfer stop;申请执行 尚未生效 lead;"
                  "上诉 二审结束，不能再上诉;"
                  "二审判决 判项待登记 judgment upheld settlement correction;");
    take_step(&d, enter_judgment_upheld_on_appeal, "{}");
    set_status(&d.sued, COURT_KNOWS_ALL,
               DOCKET(APPLIED "," ENTRY("enforcement_ended", "09-01", ",'result':'none'")));
    assert_stages(&d, ROLE_OFFICER,
                  "回款 暂无回款 transfer stop;"
                  "申请执行 终结本次执行 enforcement lead;"
                  "上诉 二审结束，不能再上诉;二审判决 全部支持 judgment take_back correction;");
}

static void a_settlement_has_no_appeal_and_is_enforced_once_an_instalment_lacks(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-06-30",
                  DOCKET(ACCEPTED "," ENTRY("decision", "05-06", ",'result':'mediation'") "," ENTRY(
                      "effective", "05-06", "")));
    take_step(&d, enter_court_settlement, PLAN("2025-06-30 50000\\n2025-12-31 57980"));
    assert_stages(&d, ROLE_OFFICER,
                  "回款 暂无回款 transfer stop;申请执行 履行期未届满 lead;"
                  "调解书 调解结案 settlement take_back correction;");
    d.today = "2025-07-01";
    assert_stages(&d, ROLE_OFFICER,
                  "回款 暂无回款 transfer stop;"
                  "申请执行 可申请执行 enforcement waive lead;"
                  "调解书 调解结案 settlement take_back correction;");
}

#define PUBLISHED                                                                                  \
    SERVED "," ENTRY("decision_served", "06-07", ",'party':2,'published_on':'2025-05-08'")

static bool is_enforcement_refused_for(struct judged_desk *d, const char *words)
{
    DEFER(buf_fini) struct buf                 why = {0};
    const struct litigation_context            l = litigation_of(d);
    DEFER(loan_facts_fini) struct loan_facts   facts = {0};
    DEFER(loaded_suit_fini) struct loaded_suit loaded =
        loaded_suit_init(l.bank, l.db, &d->sued.suit);
    read_debt(d);
    assert_ok(loan_history_read_records(&l, d->sued.suit.matter_id, &facts));
    const struct motion_suit_context m = {&l,     &d->sued.suit, &loaded,
                                          &facts, d->history,    .today = day_of_text(d->today)};
    DEFER(motion_builder_fini) struct motion_builder builder = {
        .context = &m, .day = m.today, .why = &why};
    const enum gz_err e = enforcement_rules.build_form(&builder);
    assert_ok(buf_add_byte(&why, 0));
    return e == GZ_CONFLICT && strstr((const char *)why.p, words) != NULL;
}

static void assert_effect_is_in_doubt(struct judged_desk *d)
{
    assert_true(says(d, "上诉 公告送达待核对"));
    assert_false(says(d, "无人上诉") || says(d, "可申请执行") || says(d, " enforcement"));
    assert_true(is_enforcement_refused_for(d, "可能尚未生效"));
}

static void an_early_effect_is_in_doubt_with_and_without_a_part(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-09-10", DOCKET(PUBLISHED "," ENTRY("effective", "06-25", "")));
    assert_true(says(&d, "上诉 无人上诉"));
    assert_true(is_enforcement_refused_for(&d, "判项尚未登记"));
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(PUBLISHED "," ENTRY("effective", "06-10", "")));
    assert_effect_is_in_doubt(&d);
    assert_null(d.debt.calculated.stop);
    assert_false(says(&d, "余额核定"));
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    assert_effect_is_in_doubt(&d);
    assert_true(says(&d, "余额核定 待核定"));
}

static size_t count_remarks(struct judged_desk *d)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    DEFER(json_unref) json_t                        *stages = json_array();
    const struct litigation_context                  l = litigation_of(d);
    const struct permission_request                  permit =
        account_build_permission_request(&d->officer, ACT_SUIT_READ);
    const struct date today = day_of_text(d->today);
    assert_ok(loan_deadlines_read(&l, &permit, d->sued.suit.matter_id, today, &loan));
    assert_ok(post_judgment_append_stages(
        &(struct post_judgment_context){suit_of(d), &loan, &d->officer, l.db}, stages));
    const json_t *judgment = json_array_get(stages, json_array_size(stages) - 1);
    return json_array_size(json_object_get(judgment, "says"));
}

static void a_refunded_fee_is_not_also_asked_of_the_defendants_unremarked(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-07-01", DOCKET(IN_FORCE));
    take_step(&d, enter_judgment, "{}");
    read_debt(&d);
    assert_int_equal(count_remarks(&d), 0);
    struct suit_in_history *suit = d.history->suits.all;
    const struct fee_refund unpriced = {.day = days_since_1970_or_zero((struct date){2025, 6, 20})};
    suit->fee_credited = suit->fee;
    POOL_APPEND(&d.history->pool, suit->fee_entered.refunds, &unpriced);
    suit_fees_settle(d.history, suit);
    assert_int_equal(count_remarks(&d), 1);
    suit->part->sums.fee = 123000;
    suit_fees_settle(d.history, suit);
    assert_int_equal(count_remarks(&d), 0);
}

/* The 61 days up to 30 April add 915.00 of penalty interest and 8.60 of compound interest. */
static void a_later_cutoff_must_bring_its_interest(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(SERVED));
    take_step(&d, enter_judgment, "{'counted_until':'2025-04-30','penalty':'4500'}");
    NEVER_SAYS("全部支持", assert_true(says(&d, "部分支持")));
    take_step(&d, enter_judgment,
              "{'replaces':true,'reason':'错了','penalty':'4915','compound':'48.60'}");
    assert_true(says(&d, "全部支持"));
}

static void interest_on_a_smaller_base_is_less(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(SERVED));
    take_step(&d, enter_judgment,
              "{'runs':'按另定的年利率','periods':'本金 合同 10000 合同\\n"
              "本金 2025-05-02 合同 合同\\n利息 合同 合同 合同'}");
    NEVER_SAYS("全部支持", assert_true(says(&d, "部分支持")));
}

static void interest_by_a_longer_year_is_less(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(SERVED));
    take_step(&d, enter_judgment, "{'day_base':'365'}");
    NEVER_SAYS("全部支持", assert_true(says(&d, "部分支持")));
}

/* The court had entered by mistake that the guarantor was no longer sued. */
static void a_defendant_whom_the_entry_lacks_is_not_held_liable(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d =
        open_desk(state, "2025-05-10", DOCKET(SERVED "," ENTRY("dropped", "04-01", ",'party':3")));
    take_step(&d, enter_judgment, "{}");
    assert_true(says(&d, "全部支持"));
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(SERVED));
    NEVER_SAYS("全部支持", assert_true(says(&d, "部分支持")));
}

static void an_amendment_of_unknown_sums_is_not_granted(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(SERVED));
    add_filing(&d.sued, "A1", "{}", STATUS("accepted", "04-03", ""));
    take_step(&d, enter_judgment, "{}");
    NEVER_SAYS("全部支持", assert_true(says(&d, "判项已登记")));
}

/* The form has no field for such a claim, or for its dismissal. */
static void a_claim_in_the_officers_words_is_not_granted_by_equal_sums(void **state)
{
    DEFER(json_unref) json_t *suit = json_sprintf("{'own_claims':['解除合同'],%s", &SUIT[1]);
    DEFER(judged_desk_fini) struct judged_desk d = {
        .sued = draft_suit_saying(state, json_string_value(suit)),
        .officer = {.name = "yu", .branch = "一支行", .role = ROLE_OFFICER},
        .today = "2025-05-10",
        .settings = json_object()};
    add_filing(&d.sued, "S", "{'subject':['JJ-1']," BOTH "}", DOCKET(SERVED));
    await_trusted_clock(&d);
    take_step(&d, enter_judgment, "{}");
    NEVER_SAYS("全部支持", assert_true(says(&d, "判项已登记")));
}

static void time_alone_ends_no_stage(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-09-10", DOCKET(SERVED));
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    NEVER_SAYS("无人上诉", assert_false(says(&d, "无人上诉")));
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(FOUGHT));
    NEVER_SAYS("上诉已终结", assert_false(says(&d, "上诉已终结")));
    NEVER_SAYS("二审结束，不能再上诉", assert_false(says(&d, "二审结束")));
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(SERVED "," ENTRY("effective", "06-03", "")));
    assert_true(says(&d, "无人上诉"));
    record_repayment(d.sued.loan, "2025-06-10", "100000.00", "7980.00", "");
    NEVER_SAYS("无需申请", assert_false(says(&d, "无需申请")));
    record_repayment(d.sued.loan, "2025-06-11", "0.00", "5000.00", "");
    assert_true(says(&d, "无需申请"));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_later_cutoff_must_bring_its_interest),
        INSTALLED_TEST(interest_on_a_smaller_base_is_less),
        INSTALLED_TEST(interest_by_a_longer_year_is_less),
        INSTALLED_TEST(a_defendant_whom_the_entry_lacks_is_not_held_liable),
        INSTALLED_TEST(an_amendment_of_unknown_sums_is_not_granted),
        INSTALLED_TEST(a_claim_in_the_officers_words_is_not_granted_by_equal_sums),
        INSTALLED_TEST(an_early_effect_is_in_doubt_with_and_without_a_part),
        INSTALLED_TEST(time_alone_ends_no_stage),
        INSTALLED_TEST(a_judgment_goes_through_an_appeal_to_its_enforcement),
        INSTALLED_TEST(a_refunded_fee_is_not_also_asked_of_the_defendants_unremarked),
        INSTALLED_TEST(a_settlement_has_no_appeal_and_is_enforced_once_an_instalment_lacks)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
