/* The stage of a suit at the bank, as its docket goes on and staff enter the judgment. */
#include "app/litigation/lists/determine_suit_stage.h"

#include "app/litigation/judged_fixture.h"

static void assert_stage(struct judged_desk *d, const char *status, const char *label)
{
    struct case_status standing;
    set_status(&d->sued, COURT_KNOWS_ALL, status);
    read_debt(d);
    DEFER(loaded_suit_fini) struct loaded_suit loaded =
        loaded_suit_init(litigation_of(d).bank, litigation_of(d).db, &d->sued.suit);
    assert_ok(suit_stage_read(&loaded, "S", d->history, day_of_text(d->today), &standing));
    assert_string_equal(suit_stage_wording(standing.stage).label, label);
}

static void a_won_suit_is_not_settled_until_it_is_paid(void **state)
{
#define APPLIED    IN_FORCE "," ENTRY("enforcement", "08-01", ",'by':'filer'")
#define ENDED(how) APPLIED "," ENTRY("enforcement_ended", "09-01", ",'result':'" how "'")
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(ACCEPTED));
    assert_stage(&d, DOCKET(ACCEPTED), "待缴费");
    assert_stage(&d, DOCKET(ACCEPTED "," ENTRY("fee_paid", "03-06", "")), "待送达");
    assert_stage(&d, DOCKET(ACCEPTED "," ENTRY("hearing", "03-06", ",'when':" AT("05-10"))),
                 "待开庭");
    assert_stage(&d, DOCKET(ACCEPTED "," ENTRY("hearing", "03-06", ",'when':" AT("05-09"))),
                 "待判决");
    assert_stage(&d, DOCKET(JUDGED), "已判决");
    assert_stage(&d, DOCKET(JUDGED "," ENTRY("appeal", "05-09", ",'party':2")), "二审中");
    d.today = "2025-06-13";
    assert_stage(&d, DOCKET(IN_FORCE), "结果待登记");
    take_step(&d, enter_judgment, "{" AS_STATED "}");
    assert_stage(&d, DOCKET(IN_FORCE), "履行期内");
    d.today = "2025-06-14";
    assert_stage(&d, DOCKET(IN_FORCE), "待申请执行");
    d.today = "2025-09-10";
    assert_stage(&d, DOCKET(APPLIED), "执行中"); /* unlike at the court and for the defendant */
    assert_stage(&d, DOCKET(ENDED("none")), "终本");
    assert_stage(&d, DOCKET(ENDED("withdrawn")), "待申请执行");
    assert_stage(&d, DOCKET(ENDED("paid")), "执行中");
    take_step(&d, enter_received_enforcement_money,
              "{'on':'2025-09-02','amount':'120000','way':'法院执行款'}");
    assert_stage(&d, DOCKET(ENDED("paid")), "已结清");
    assert_stage(
        &d,
        DOCKET(ACCEPTED "," ENTRY("dismissed", "05-06", "") "," ENTRY("effective", "06-03", "")),
        "已退回或驳回");
}

static void assert_bank_stage(struct case_status_known_to_bank bank, enum suit_stage stage)
{
    struct case_status standing;
    assert_ok(case_status_compute_for_day(&(struct case_status_input){.bank_view = &bank},
                                          (struct date){2026, 4, 1}, &standing));
    assert_int_equal(standing.stage, stage);
}

static void the_draft_and_the_debt_decide_what_no_court_knows(void **)
{
    const struct case_milestones settled = {
        .is_received = true, .is_decided = true, .is_settlement = true, .is_in_force = true};
    assert_bank_stage((struct case_status_known_to_bank){.draft_state = SUIT_RETURNED},
                      STAGE_DRAFTING);
    assert_bank_stage((struct case_status_known_to_bank){.draft_state = SUIT_DRAFTED},
                      STAGE_REVIEW);
    assert_bank_stage((struct case_status_known_to_bank){.draft_state = SUIT_APPROVED},
                      STAGE_READY);
    assert_bank_stage((struct case_status_known_to_bank){.draft_state = SUIT_DROPPED},
                      STAGE_DROPPED);
    struct case_status_known_to_bank bank = {SUIT_APPROVED, settled, CASE_DEBT_OPEN,
                                             .pay_by = {2026, 4, 1}};
    assert_bank_stage(bank, STAGE_SETTLEMENT);
    bank.pay_by = (struct date){2026, 3, 31};
    assert_bank_stage(bank, STAGE_ENFORCEABLE);
    bank.debt = CASE_DEBT_DENIED;
    assert_bank_stage(bank, STAGE_LOST);
    bank.debt = CASE_DEBT_PAID;
    bank.milestones.enforcement = ENFORCEMENT_RUNNING;
    assert_bank_stage(bank, STAGE_PAID);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_won_suit_is_not_settled_until_it_is_paid),
        cmocka_unit_test(the_draft_and_the_debt_decide_what_no_court_knows)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
