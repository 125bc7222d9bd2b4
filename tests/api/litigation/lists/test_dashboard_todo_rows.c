/* The rows of the page of today: their days, order, texts and actions. */
#include "api/litigation/lists/dashboard_todo_rows.h"

#include "api/litigation/lists/case_steps.h"
#include "api/litigation/lists/todo_fixture.h"

static void our_work_changes_the_act_and_never_the_row(void **)
{
    give_loan(2, ENDS_TODAY, "");
    CHECK_PAGE(&w.yu, SHOW_ALL, "due limitation 2026-12-22 补填 /suits/L2\n", ROW);
    give_suit(2, SUIT_DRAFTED)->task_facts.is_blocked_by_screening = true;
    CHECK_PAGE(&w.yu, SHOW_ALL, "due limitation 2026-12-22 补填 /suits/S2\n", ROW);
    give_suit(2, SUIT_DRAFTED);
    CHECK_PAGE(&w.yu, SHOW_ALL, "due limitation 2026-12-22 查看材料 /suits/S2\n", ROW);
    CHECK_PAGE(&w.feng, SHOW_MINE, "due limitation 2026-12-22 复核 /review?suit=S2\n", ROW);
    give_suit(2, SUIT_RETURNED);
    CHECK_PAGE(&w.yu, SHOW_ALL, "due limitation 2026-12-22 修改 /suits/S2\n", ROW);
    CHECK_PAGE(&w.feng, SHOW_MINE, "", ROW);
    CHECK_PAGE(&w.feng, SHOW_ALL, "due limitation 2026-12-22 查看 /suits/S2\n", ROW);
    give_suit(2, SUIT_APPROVED);
    CHECK_PAGE(&w.yu, SHOW_ALL, "due limitation 2026-12-22 提交 /filings?case=S2\n", ROW);
    struct cached_suit_state *c = give_suit(2, SUIT_APPROVED);
    c->task_facts.is_filed = true;
    c->progress = (struct filed_suit_progress){.filing_state = FILING_SENT, .stage = STAGE_READY};
    CHECK_PAGE(&w.yu, SHOW_ALL, "due limitation 2026-12-22 查看进度 /filings?case=S2\n", ROW);
}

static void each_unpaid_instalment_of_a_settlement_has_its_row(void **)
{
    const int32_t          today = days_since_1970_or_zero(w.today);
    const struct dated_sum plan[] = {
        {today, 500}, {today + 2, 500}, {today + 30, 500}, {today + 31, 500}};
    struct dated_sum                paid = {today - 1, 600};
    struct operative_part           part = operative_part_make_empty(DECIDED_BY_SETTLEMENT);
    const struct judged_debt_inputs judged = {
        .terms = {.instalments_n = COUNT_OF(plan), .instalments = plan}, .recoveries = {&paid, 1}};
    give_loan(1, "2026-06-01", "");
    give_suit(1, SUIT_DROPPED);
    w.lives[1]->suits.all->part = &part;
    w.lives[1]->suits.all->judged = judged;
    w.lives[1]->suits.all->enforce_from = date_of_days(today + 3);
    CHECK_PAGE(&w.yu, SHOW_ALL,
               "instalment 2026-12-24 /suits/S1?view=course\n"
               "instalment 2027-01-21 /suits/S1?view=course\n",
               "code", "on", "to");
}

static void a_settlement_without_a_day_of_effect_asks_for_it_and_keeps_its_instalments(void **)
{
    const struct dated_sum          plan = {days_since_1970_or_zero(w.today) + 2, 500};
    struct operative_part           part = operative_part_make_empty(DECIDED_BY_SETTLEMENT);
    const struct judged_debt_inputs judged = {
        .terms = {.instalments_n = 1, .instalments = &plan, .is_accelerated = true}};
    give_loan(1, "2026-06-01", "");
    give_suit(1, SUIT_DROPPED);
    w.lives[1]->suits.all->part = &part;
    w.lives[1]->suits.all->judged = judged;
    w.lives[1]->suits.all->effect_due_on = w.today;
    CHECK_PAGE(&w.yu, SHOW_ALL, "instalment /suits/S1?view=course\neffect_due /suits/S1\n", "code",
               "to");
}

static void rights_come_before_money_and_money_before_reminders(void **)
{
    const int32_t          today = days_since_1970_or_zero(w.today);
    const struct dated_sum plan[] = {{today - 30, 500}, {today - 3, 9315519}, {today + 40, 500}};
    struct dated_sum       paid[] = {{today - 30, 500}, {today - 1, 9315519}};
    struct operative_part  part = operative_part_make_empty(DECIDED_BY_SETTLEMENT);
    w.order = TODOS_BY_KIND;
    give_loan(1, "2026-06-01", ",{'event':'filed','on':'2026-12-01','suit':'S1','parties':['B']}");
    give_loan(3, "2024-01-15", "");
    give_loan(4, ENDS_TODAY, "");
    for (int n = 5; n <= 7; n++) {
        give_loan(n, "2026-06-01", "");
        w.lives[n]->open_day = today;
        w.lives[n]->suits.all->enforce_from = date_of_days(today - 2);
        if (n == 5) continue;
        w.lives[n]->suits.all->part = &part;
        w.lives[n]->suits.all->judged = (struct judged_debt_inputs){
            .terms = {.instalments_n = COUNT_OF(plan), .instalments = plan, .is_accelerated = true},
            .recoveries = {paid, n == 6 ? 1 : 2}};
    }
    CHECK_PAGE(&w.yu, SHOW_ALL,
               "today due limitation -\n"
               "right month limitation -\n"
               "money open enforceable 第 2 期 93,155.19 元逾期 3 天\n"
               "money open enforceable 12月19日到期的一期曾逾期\n"
               "money open enforceable -\n"
               "work open sue -\n"
               "reminder court accept -\n",
               "stake", "group", "code", "missed");
    w.order = TODOS_BY_DAY;
    CHECK_PAGE(&w.yu, SHOW_ALL, "due -\nmonth -\ncourt -\nopen 2 件未按期支付分期款\nopen -\n",
               "group", "missed");
}

static void the_title_counts_the_first_group_and_names_the_nearest_day(void **)
{
    w.order = TODOS_BY_KIND;
    give_loan(3, "2024-01-15", "");
    for (int n = 1; n <= 2; n++) {
        struct suit_todo_input *c = &give_suit(n, SUIT_APPROVED)->task_facts;
        c->is_filed = true;
        c->told = FILING_TASK_BIT(CHANGED);
        c->change_due = (struct date){2026, 12, n == 1 ? 21 : 25};
    }
    CHECK_PAGE(&w.yu, SHOW_MINE, "today changed\nright changed\nright limitation\n", "stake",
               "code");
    DEFER(json_unref) json_t *page = page_in_view(&w.yu, VIEW(SHOW_MINE));
    const json_t             *counts = json_object_get(page, "duty_counts");
    assert_int_equal(json_member_int(counts, "must"), 1);
    assert_string_equal(json_member_str(counts, "next_on"), "2026-12-25");
}

static void what_only_waits_has_no_day(void **)
{
    for (int n = 3; n <= 6; n++) give_loan(n, "2026-06-01", "");
    give_loan(1, ENDS_TODAY, "");
    give_suit(4, SUIT_DRAFTED);
    give_suit(5, SUIT_DRAFTED);
    give_suit(6, SUIT_APPROVED)->task_facts.have_records_changed = true;
    CHECK_PAGE(&w.yu, SHOW_MINE,
               "due limitation 2026-12-22 起诉 /suits/L1\n"
               "change redraft - 处理变更 /suits/S6\n"
               "open sue - 办理起诉 /suits?view=ready\n",
               ROW);
    CHECK_PAGE(&w.yu, SHOW_MINE, "店1\n\n1 笔逾期贷款可起诉\n", "who"); /* not the first again */
    CHECK_PAGE(&w.feng, SHOW_MINE, "limitation 店1 /suits/L1\napprove 2 件 /review\n", "code",
               "who", "to");
}

static void a_suit_s_duties_say_what_hangs_on_it(void **)
{
    w.today.day = 23;
    give_loan(
        1, ENDS_TODAY,
        ",{'event':'filed','on':'2026-12-10','suit':'S1','parties':['B']},"
        "{'event':'accepted','on':'2026-12-11','suit':'S1'},"
        "{'event':'fee_due','on':'2026-12-11','suit':'S1','until':'2026-12-30'},"
        "{'event':'hearing','on':'2026-12-12','suit':'S1','until':'2027-01-15','time':'09:00'}");
    struct cached_suit_state *c = give_suit(1, SUIT_APPROVED);
    c->progress = (struct filed_suit_progress){.filing_state = FILING_FILED, .stage = STAGE_FEE};
    c->task_facts.is_filed = true;
    c->task_facts.told = FILING_TASK_BIT(FEE);
    c->task_facts.fee = money_of_fen(2500);
    CHECK_PAGE(&w.yu, SHOW_MINE,
               "week fee 25.00 - /filings?case=S1\n"
               "month hearing 1000.00 09:00 /suits/S1?view=course\n"
               "court service 1000.00 - /suits/S1?right=service\n",
               "group", "code", "amount", "hour", "to");
    CHECK_PAGE(&w.yu, SHOW_MINE, "待缴诉讼费\n当前欠款\n当前欠款\n", "amount_label");
    CHECK_PAGE(&w.yu, SHOW_MINE,
               "交纳办法22; 民诉解释199, 213, 318 -\n民诉法139, 146 青棠区法院第三法庭\n"
               "民诉法128, 担保解释31 -\n",
               "law", "place");
    const char *says = page_lines(&w.yu, SHOW_MINE, (const char *[]){"says", NULL});
    assert_non_null(strstr(
        says, "按撤回上诉处理。本案如撤诉或被驳回起诉，将有 1 项权利过期。\n青棠区法院第三法庭。"));
}

#define SURETY(key, mode)                                                                          \
    ",{'event':'guarantee','on':'2019-01-02','party':'" key "','months':6" mode "}"

static void a_letter_is_offered_against_joint_guarantors_alone(void **)
{
    give_loan(2, "2026-06-25", SURETY("G", ",'mode':'general'"));
    CHECK_PAGE(&w.yu, SHOW_MINE, "week guarantee 2026-12-25 补填 /suits/L2\n", ROW);
    give_loan(2, "2026-06-25", SURETY("G", ""));
    CHECK_PAGE(&w.yu, SHOW_MINE, "办理 /loans/L2?right=guarantee\n", "act", "to");
    give_loan(2, "2026-06-25", SURETY("G", ",'mode':'joint'") SURETY("H", ",'mode':'joint'"));
    CHECK_PAGE(&w.yu, SHOW_MINE,
               "马爱民、何丽华，店2的保证人 1000.00 起草催告函 /notices?loans=L2&kind=guarantor\n",
               "who", "amount", "act", "to");
    CHECK_PAGE(&w.feng, SHOW_MINE, "查看 /loans/L2?right=guarantee\n", "act", "to");
    w.lives[2]->borrower = "马爱民水果店";
    CHECK_PAGE(&w.yu, SHOW_MINE, "马爱民、何丽华，马爱民水果店的保证人\n", "who");
    give_loan(2, "2026-06-25",
              SURETY("G", ",'mode':'joint'") ",{'event':'demand','on':'2026-12-20','party':'G',"
                                             "'sure':false}");
    CHECK_PAGE(&w.yu, SHOW_MINE, "guarantee 2026-12-25 办理送达\n", "code", "on", "act");
}

static void a_right_that_a_suit_keeps_is_not_due_on_its_day(void **)
{
    DEFER(todo_list_fini) struct todo_list l;
    DEFER(buf_fini) struct buf             text = {0};
    give_loan(1, "2026-06-22",
              SURETY("G", ",'mode':'general'") STEP("filed", "12-21", ",'parties':['B','G']"));
    give_suit(1, SUIT_DROPPED);
    CHECK_PAGE(&w.yu, SHOW_MINE, "open guarantee 2026-12-22 work 查看案件\n", "group", "code", "on",
               "stake", "act");
    read_list(&w.yu, &l);
    assert_ok(case_steps_write_json(&l, &text));
    assert_ok(buf_add_byte(&text, 0));
    assert_non_null(strstr((const char *)text.p, "查看案件"));
    assert_null(strstr((const char *)text.p, "2026-12-22"));
}

static json_int_t number_at(const json_t *page, const char *list, size_t at, const char *member)
{
    return json_integer_value(
        json_object_get(json_array_get(json_object_get(page, list), at), member));
}

static void many_are_counted_and_few_listed(void **)
{
    char due[DATE_TEXT_SIZE];
    for (int n = 3; n <= 42; n++) /* each has ended in a week of its own, years ago */
        give_loan(n,
                  date_encode(date_of_days(date_to_days((struct date){2020, 1, 1}) + 14 * n), due),
                  "");
    for (int n = 43; n <= 45; n++) give_loan(n, ENDS_TODAY, "");
    give_loan(46, "2023-12-24", "");
    struct todo_display_options v = VIEW(SHOW_MINE);
    DEFER(json_unref) json_t   *page = page_in_view(&w.yu, v);
    const json_t               *rows = json_object_get(page, "duties");
    assert_int_equal(json_array_size(rows), 2 + TODO_ROWS_LISTED);
    assert_int_equal(number_at(page, "duty_groups", 2, "rows"), 41); /* and those to be sued */
    assert_string_equal(json_member_str(json_array_get(rows, 0), "who"), "3 件");
    assert_string_equal(json_member_str(json_array_get(rows, 0), "amount"), "3000.00");
    assert_int_equal(number_at(page, "days", 1, "rows"), 1);
    assert_int_equal(
        json_integer_value(json_object_get(json_object_get(page, "duty_counts"), "must")), 3);
    assert_int_equal(number_at(page, "days", 1, "n"), 3);

    v = (struct todo_display_options){SHOW_MINE, .due_on = w.today,
                                      json_member_str(json_array_get(rows, 0), "key"), 100, 2};
    DEFER(json_unref) json_t *day = page_in_view(&w.yu, v);
    rows = json_object_get(day, "duties");
    assert_int_equal(json_array_size(rows), 1);
    const json_t *loans = json_object_get(json_array_get(rows, 0), "loans");
    assert_int_equal(json_array_size(loans), 2);
    assert_string_equal(json_member_str(json_array_get(loans, 1), "to"), "/suits/L44");
}

static void assert_member_text(const json_t *object, const char *member, const char *wanted)
{
    char *text = json_dumps(json_object_get(object, member), JSON_COMPACT | JSON_ENCODE_ANY);
    for (char *c = text; *c != 0; c++)
        if (*c == '"') *c = '\'';
    assert_string_equal(text, wanted);
    free(text);
}

#define FILED(suit, more)                                                                          \
    ",{'event':'filed','on':'2026-12-22','suit':'" suit "','parties':['B']}" more
#define TOLD(suit, event, until)                                                                   \
    ",{'event':'" event "','on':'2026-12-22','suit':'" suit "','until':'" until "'}"

static void a_judgment_ends_the_reminders_of_earlier_steps(void **)
{
    static const char *const cases[][2] = {
        {TAKEN, "service\ntrial\n"},
        {TAKEN STEP("decided", "12-01", ""), "judgment\n"},
        {SUED STEP("decided", "12-01", ""), "judgment\n"},
        {TAKEN STEP("decision_served", "12-21", ",'party':'B'"), ""},
        {TAKEN STEP("decided", "03-01", "") STEP("accepted", "12-01", ""), "judgment\nservice\n"}};
    give_suit(1, SUIT_DROPPED);
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        give_loan(1, "2025-12-01", cases[i][0]);
        CHECK_PAGE(&w.yu, SHOW_ALL, cases[i][1], "code");
    }
}

static void a_case_is_not_due_because_its_court_is_late(void **)
{
    DEFER(todo_list_fini) struct todo_list l;
    DEFER(buf_fini) struct buf             text = {0};
    give_loan(1, "2025-12-01", SUED);
    give_loan(3, "2023-12-23", "");
    read_list(&w.yu, &l);
    assert_ok(case_steps_write_json(&l, &text));
    DEFER(json_unref) json_t *all = json_loadb((const char *)text.p, text.n, 0, NULL);
    const json_t             *steps = json_object_get(all, "steps");
    const json_t *reminder = json_object_get(steps, "L1"), *right = json_object_get(steps, "L3");
    assert_string_equal(json_member_str(reminder, "on"), "");
    assert_string_equal(json_member_str(right, "on"), "2026-12-23");
    assert_true(json_member_int(right, "rank") < json_member_int(reminder, "rank"));
}

static void the_calendar_has_the_days_of_suits_however_far(void **)
{
    DEFER(todo_list_fini) struct todo_list l;
    struct suit_todo_state                *work;
    give_loan(1, "2026-06-01", FILED("S1", ""));
    give_loan(2, "2026-06-01", FILED("S2", TOLD("S2", "supplement_due", "2027-03-01")));
    struct cached_suit_state *c = give_suit(2, SUIT_APPROVED);
    c->task_facts.is_filed = true;
    c->task_facts.told = FILING_TASK_BIT(SUPPLEMENT_DUE);
    CHECK_PAGE(&w.yu, SHOW_MINE, "sue -\nsupplement 2027-03-01\n", "code", "on");
    DEFER(json_unref) json_t *far = page_in_view(&w.yu, VIEW(SHOW_ALL));
    assert_member_text(far, "next", "{'date':'2027-03-01','items':[{'what':'补正','n':1}]}");
    read_list(&w.yu, &l);
    assert_int_equal(todo_list_get_suit_states(&l, &work), 1);
    assert_int_equal(daily_todo_make_task_for_suit(&work->task_facts, DAY_HAND_IN).due.month, 3);

    give_loan(3, "2026-06-01",
              FILED("S3", TOLD("S3", "supplement_due", "2026-12-29")
                              TOLD("S3", "hearing", "2026-12-29")));
    give_loan(4, "2023-12-29", "");
    DEFER(json_unref) json_t *near = page_in_view(&w.yu, VIEW(SHOW_ALL));
    assert_member_text(json_array_get(json_object_get(near, "days"), 8), "items",
                       "[{'what':'补正','n':1},{'what':'开庭','n':1},"
                       "{'what':'法院审查期满','n':1},{'what':'诉讼时效','n':1}]");
    assert_member_text(json_object_get(near, "next"), "items",
                       "[{'what':'补正','n':1},{'what':'开庭','n':1},{'what':'诉讼时效','n':1}]");
}

static void a_loan_that_cannot_be_counted_claims_no_day(void **)
{
    DEFER(todo_list_fini) struct todo_list l = {
        .viewer = &w.yu, .today = w.today, .assignees.context = {&w.f.bank, w.f.db, {0}}};
    DEFER(json_unref) json_t                     *page = json_object();
    DEFER(loan_history_free) struct loan_history *history = history_of_quoted("{'id':'L1'}");
    struct deadline            uncounted = placeholder_for_incalculable_deadlines(w.today);
    const struct deadline_rows rows = {&uncounted, .n = 1};
    assert_ok(todo_list_begin(&l));
    assert_ok(todo_list_add_deadlines(
        &l, &(struct loan_deadlines_view){1, history, rows, .lent_by = &lent_by}));
    assert_ok(dashboard_add_todos_to_json(&l, &VIEW(SHOW_MINE), page));
    const json_t *row = json_array_get(json_object_get(page, "duties"), 0);
    assert_member_text(row, "group", "'due'");
    assert_member_text(row, "says",
                       "'记录无法读取，届满日不明。请运维人员对账，定位无法读取的记录；"
                       "该笔贷款的期限暂由人工核对，否则可能错过诉讼时效和保证期间。'");
}

static void a_last_day_leads_to_the_motion_that_keeps_it(void **)
{
    GIVE_CASE(3, "", "'event':'decided'", "'event':'decision_served','party':'bank'");
    GIVE_CASE(4, "", "'event':'proof_due','until':'2027-01-06'");
    GIVE_CASE(5, "", "'event':'preserved','thing':'T','kind':'deposit','until':'2027-01-18'");
    CHECK_PAGE(&w.yu, SHOW_MINE,
               "appeal /suits/S3?motion=appeal\nproof /suits/S4?motion=evidence\n"
               "renew /suits/S5?motion=preservation\n",
               "code", "to");
    CHECK_PAGE(
        &w.feng, SHOW_ALL,
        "查看 /suits/S3?view=course\n查看 /suits/S4?view=course\n查看 /suits/S5?view=course\n",
        "act", "to");
    w.suits[3] = w.suits[4] = w.suits[5] = (struct cached_suit){0}; /* they went to the counter */
    assert_null(strstr(page_lines(&w.yu, SHOW_ALL, (const char *[]){"to", NULL}), "motion"));
}

static void give_motion(int n, enum motion_kind kind, enum motion_state state)
{
    struct cached_suit_state *c = &w.suits[n].derived;
    const struct date         none = {0};
    c->motions.state[kind] = state;
    c->motions.changed_on[kind] = w.today;
    c->task_facts.motion_review_on = state == MOTION_REVIEW ? w.today : none;
    c->task_facts.motion_work_on = state == MOTION_DRAFT ? w.today : none;
}

static void a_row_says_how_far_its_motion_is_and_stays(void **)
{
    GIVE_CASE(5, "", "'event':'preserved','thing':'T','kind':'deposit','until':'2027-01-18'");
    give_motion(5, MOTION_EVIDENCE, MOTION_DRAFT);
    CHECK_PAGE(&w.yu, SHOW_MINE, "renew 申请续行保全\nmotion 继续办理\n", "code", "act");
    give_motion(5, MOTION_PRESERVATION, MOTION_REVIEW);
    CHECK_PAGE(&w.yu, SHOW_ALL, "month renew 2027-01-11 查看申请 /suits/S5?view=course\n", ROW);
    CHECK_PAGE(&w.feng, SHOW_MINE, "month renew 2027-01-11 复核 /review\n", ROW);
    give_motion(5, MOTION_PRESERVATION, MOTION_DRAFT);
    CHECK_PAGE(&w.yu, SHOW_MINE, "month renew 2027-01-11 继续办理 /suits/S5?view=course\n", ROW);
    give_motion(5, MOTION_PRESERVATION, MOTION_RECEIVED);
    CHECK_PAGE(&w.yu, SHOW_MINE, "renew 查看申请\n", "code", "act");
    w.suits[5].derived.motions.changed_on[MOTION_PRESERVATION].day = 20; /* it led to this freeze */
    CHECK_PAGE(&w.yu, SHOW_MINE, "renew 申请续行保全\n", "code", "act");

    GIVE_CASE(5, "", NULL);
    w.suits[5].derived.task_facts.told = FILING_TASK_BIT(CHANGED);
    give_motion(5, MOTION_AMENDMENT, MOTION_DRAFT);
    CHECK_PAGE(&w.yu, SHOW_MINE, "changed 继续办理 /suits/S5?view=course\n", "code", "act", "to");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        WITH_BANK(our_work_changes_the_act_and_never_the_row),
        WITH_BANK(each_unpaid_instalment_of_a_settlement_has_its_row),
        WITH_BANK(a_settlement_without_a_day_of_effect_asks_for_it_and_keeps_its_instalments),
        WITH_BANK(rights_come_before_money_and_money_before_reminders),
        WITH_BANK(the_title_counts_the_first_group_and_names_the_nearest_day),
        WITH_BANK(what_only_waits_has_no_day),
        WITH_BANK(a_suit_s_duties_say_what_hangs_on_it),
        WITH_BANK(a_letter_is_offered_against_joint_guarantors_alone),
        WITH_BANK(a_right_that_a_suit_keeps_is_not_due_on_its_day),
        WITH_BANK(many_are_counted_and_few_listed),
        WITH_BANK(a_judgment_ends_the_reminders_of_earlier_steps),
        WITH_BANK(a_case_is_not_due_because_its_court_is_late),
        WITH_BANK(the_calendar_has_the_days_of_suits_however_far),
        WITH_BANK(a_loan_that_cannot_be_counted_claims_no_day),
        WITH_BANK(a_last_day_leads_to_the_motion_that_keeps_it),
        WITH_BANK(a_row_says_how_far_its_motion_is_and_stays),
    };
    RUN_TESTS(tests);
}
