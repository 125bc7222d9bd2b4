/* The card on which a case's page opens, and the events that it offers, as the docket goes on. */
#include "api/litigation/progress/next_decision_on_suit_prompt.h"

#include "api/litigation/progress/deadline_view.h"
#include "app/litigation/judged_fixture.h"

#define SERVED   JUDGED "," ENTRY("decision_served", "05-08", ",'party':1")
#define MEDIATED ACCEPTED "," ENTRY("decision", "05-06", ",'result':'mediation'")

static json_t *page_of(struct judged_desk *d)
{
    DEFER(loan_deadlines_fini) struct loan_deadlines loan = {0};
    const struct litigation_context                  l = litigation_of(d);
    const struct permission_request                  permit =
        account_build_permission_request(&d->officer, ACT_SUIT_READ);
    const struct deadline_action_context offer = {&loan, &d->officer, NULL};
    assert_ok(
        loan_deadlines_read(&l, &permit, d->sued.suit.matter_id, day_of_text(d->today), &loan));
    DEFER(loaded_suit_fini) struct loaded_suit loaded =
        loaded_suit_init(l.bank, l.db, &d->sued.suit);
    json_t *page;
    assert_ok(deadline_view_json(&l, &loaded, &offer, &(struct todo_list){0}, &page));
    return page;
}

/* expected: the title, and then the keys of the acts that the page puts on the card. */
static void assert_card(struct judged_desk *d, const char *expected)
{
    DEFER(json_unref) json_t  *page = page_of(d);
    DEFER(buf_fini) struct buf said = {0};
    const json_t              *next = json_object_get(page, "next"), *owner = next, *act;
    const json_t *row = json_object_get(next, "row"), *ask = json_object_get(next, "ask");
    size_t        i;
    if (row != NULL || ask != NULL)
        owner = json_array_get(json_object_get(page, row != NULL ? "rows" : "asks"),
                               (size_t)json_integer_value(row != NULL ? row : ask));
    assert_ok(buf_add_str(&said, json_member_str(next, "title")));
    json_array_foreach(json_object_get(owner, "acts"), i, act)
        assert_ok(buf_add_all(&said, " ", json_member_str(act, "key")));
    assert_ok(buf_add_byte(&said, 0));
    assert_string_equal((const char *)said.p, expected);
}

static bool is_possible(struct judged_desk *d, const char *event)
{
    DEFER(json_unref) json_t *page = page_of(d);
    const json_t             *key;
    size_t                    i;
    json_array_foreach(json_object_get(page, "possible"), i, key)
        if (strcmp(json_string_value(key), event) == 0) return true;
    return false;
}

static void a_judgment_leads_from_one_decision_to_the_next(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(SERVED));
    assert_card(&d, "法院已裁判，请登记判项 part");
    d.today = "2025-05-20";
    assert_card(&d, "是否上诉 motion appealed waive");
    d.today = "2025-05-10";
    take_step(&d, enter_judgment, "{'costs':'0'}");
    assert_card(&d, "判决金额比请求少 3,000.00 元，是否上诉 motion appealed waive");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(IN_FORCE));
    d.today = "2025-06-13";
    assert_card(&d, "待对方履行判决");
    d.today = "2025-06-14";
    assert_card(&d, "履行期已届满，是否申请执行 motion enforcement promised waive");
}

static void a_settlement_asks_for_its_day_of_effect_until_that_is_known(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-05-10", DOCKET(MEDIATED));
    take_step(&d, enter_court_settlement, PLAN("2025-06-30 50000\\n2025-07-31 57980"));
    assert_card(&d, "请确认调解书生效日 effective settlement_served");
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(MEDIATED "," ENTRY("effective", "05-08", "")));
    assert_card(&d, "待对方履行调解书");
    read_debt(&d);
    assert_int_equal(loan_history_suit_by_reference(d.history, "S")->effect_due_on.year, 0);
}

static void only_events_of_the_stage_are_possible(void **state)
{
    DEFER(judged_desk_fini) struct judged_desk d = open_desk(state, "2025-03-06", DOCKET(ACCEPTED));
    assert_true(is_possible(&d, "served") && is_possible(&d, "fee_paid"));
    assert_false(is_possible(&d, "enforcement") || is_possible(&d, "accepted"));
    set_status(&d.sued, COURT_KNOWS_ALL, DOCKET(IN_FORCE));
    d.today = "2025-07-01";
    assert_true(is_possible(&d, "enforcement") && is_possible(&d, "bankruptcy"));
    assert_false(is_possible(&d, "served") || is_possible(&d, "hearing"));
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        INSTALLED_TEST(a_judgment_leads_from_one_decision_to_the_next),
        INSTALLED_TEST(a_settlement_asks_for_its_day_of_effect_until_that_is_known),
        INSTALLED_TEST(only_events_of_the_stage_are_possible)};
    assert(argc > 1);
    (void)snprintf(installed_data, sizeof installed_data, "%s/../../data", argv[1]);
    RUN_TESTS(tests);
}
