/* The rows of the page of today. Loans are given by their events and counted by the real list;
 * suits are given as the board keeps them. */
#include "api/litigation/lists/dashboard_todo_rows.h"

#include "api/litigation/progress/hearing_calendar.h"
#include "api/litigation/lists/case_steps.h"
#include "api/litigation/lists/dashboard_calendar.h"
#include "app/bank_fixture.h"
#include "app/litigation/lists/choose_hearing_attendee.h"
#include "app/litigation/lists/reassign_todos.h"
#include "app/litigation/lists/reassign_suits.h"
#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "app/litigation/history/suit_judgment_state.h"
#include "app/litigation/history/liable_parties_and_collateral.h"
#include "app/litigation/history_fixture.h"
#include "app/record/matter_keys.h"
#include "base/beijing.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "host/json_type_conversions.h"
#include "store/evidence/audit.h"
#include "store/litigation/suit_handover.h"

enum { LOANS = 80 };
static const struct loan_branch lent_by = {"示范银行云汀分行", "青棠支行"};

static struct {
    struct bank_fixture  f;
    struct account       yu, cao, far, feng; /* feng reviews; far is of another sub-branch */
    struct date          today;
    bool                 is_by_stake;
    struct loan_history *lives[LOANS + 1]; /* by the loan's id */
    struct cached_suit   suits[LOANS + 1];
} w;

static void add_person(struct account *a, const char *name, const char *branch, enum role role)
{
    *a = (struct account){.role = role, .password = "x"};
    (void)snprintf(a->name, sizeof a->name, "%s", name);
    (void)snprintf(a->person, sizeof a->person, "%s", name);
    (void)snprintf(a->branch, sizeof a->branch, "%s", branch);
    assert_ok(account_add(w.f.db, a));
}

static int set_up_bank(void **state)
{
    (void)state;
    memset(&w, 0, sizeof w);
    w.today = (struct date){2026, 12, 22}; /* a Tuesday */
    fixture_init(&w.f);
    assert_ok(db_begin(w.f.db));
    add_person(&w.yu, "yu", "云汀分行", ROLE_OFFICER);
    add_person(&w.cao, "cao", "青棠支行", ROLE_OFFICER);
    add_person(&w.far, "far", "澜屿支行", ROLE_OFFICER);
    add_person(&w.feng, "feng", "云汀分行", ROLE_REVIEWER);
    for (int n = 1; n <= LOANS; n++) {
        DEFER(matter_keys_fini) struct matter_keys keys;
        struct matter                              m = {0};
        (void)snprintf(m.handle, sizeof m.handle, "handle%016d", n);
        assert_ok(matter_keys_make(&w.f.bank, w.f.db, (uint8_t[HASH_SIZE]){(uint8_t)n}, &m, &keys));
        assert_ok(loan_branch_put(w.f.db, (struct branch_record){1, m.id}, &lent_by));
    }
    assert_ok(db_commit(w.f.db));
    return 0;
}

static int tear_down_bank(void **state)
{
    (void)state;
    for (int n = 1; n <= LOANS; n++) loan_history_free(&w.lives[n]);
    fixture_fini(&w.f);
    return 0;
}

/* It was due on that day and was not paid. more: further events, written with ' for ". */
static void give_loan(int n, const char *due, const char *more)
{
    char text[2048];
    (void)snprintf(text, sizeof text,
                   "{'id':'L%d','contract_no':'C%d','borrower':'店%d','things':[],"
                   "'parties':[{'key':'G','name':'何丽华','is_guarantor':true},"
                   "{'key':'H','name':'马爱民','is_guarantor':true}],"
                   "'suits':{'S%d':{'court':'青棠区法院','room':'第三法庭'}},'events':["
                   "{'event':'lent','on':'2019-01-02','note':'N','until':'%s'},"
                   "{'event':'missed','on':'%s','note':'N'}%s]}",
                   n, n, n, n, due, due, more);
    loan_history_free(&w.lives[n]);
    w.lives[n] = history_of_quoted(text);
    loan_history_mark_demands_not_proved_served(w.lives[n]);
    POOL_EACH(party, w.lives[n]->parties)
        party->mode = strstr(more, "joint")     ? GUARANTEE_MODE_JOINT
                      : strstr(more, "general") ? GUARANTEE_MODE_GENERAL
                                                : CHOICE_NONE;
}

/* Drafted by yu. */
static struct cached_suit_state *give_suit(int n, enum suit_draft_state state)
{
    struct cached_suit *s = &w.suits[n];
    *s = (struct cached_suit){.metadata = {.id = n, .drafted_by = w.yu.id, .officer_id = w.yu.id},
                              .loan_id = n,
                              .lent_by = &lent_by,
                              .derived.is_included_in_lists = true};
    (void)snprintf(s->reference, sizeof s->reference, "S%d", n);
    s->derived.task_facts =
        (struct suit_todo_input){.reference = bytes_str(s->reference), .suit = state};
    return &s->derived;
}

static bool is_listed(const struct deadline *row)
{
    return row->level != DEADLINE_QUIET ||
           (row->who == DEADLINE_OF_COURT && row->state != DEADLINE_RUNNING);
}

static bool is_ahead(const struct deadline *row)
{
    return row->level == DEADLINE_QUIET && row->state == DEADLINE_RUNNING &&
           strstr("fee supplement hearing accept", row->wording->api_name) != NULL;
}

static struct deadline_rows rows_of_loan(int n, bool (*is_wanted)(const struct deadline *row))
{
    struct deadline_rows rows;
    size_t               kept = 0;
    assert_ok(deadline_rows_calculate(w.lives[n], w.today, NULL, &rows));
    POOL_EACH(row, rows)
        if (is_wanted(row)) rows.all[kept++] = *row;
    rows.n = kept;
    return rows;
}

static void visit_loans(listed_deadlines_visitor visit, void *ctx)
{
    for (int n = 1; n <= LOANS; n++) {
        if (w.lives[n] == NULL) continue;
        DEFER(deadline_rows_fini)
        struct deadline_rows rows = rows_of_loan(n, is_listed), ahead = rows_of_loan(n, is_ahead);
        assert_ok(visit(ctx, &(struct loan_deadlines_view){n, w.lives[n], rows, &lent_by, ahead,
                                                           .owed = {true, money_of_fen(100000)}}));
    }
}

/* The records of the loan 2 stop its draft. */
static void read_list(const struct account *who, struct todo_list *l)
{
    *l = (struct todo_list){
        .viewer = who, .today = w.today, .assignees.context = {&w.f.bank, w.f.db, {0}}};
    assert_ok(todo_list_begin(l));
    for (int n = 1; n <= LOANS; n++) {
        const struct unsued_loan one = {n, money_of_fen(100000), n != 2, n == 2, {0}};
        if (w.suits[n].loan_id != 0) assert_ok(todo_list_add_suit_tasks(l, &w.suits[n]));
        else if (w.lives[n] != NULL)
            assert_ok(buf_add(&l->unsued_loans, (struct bytes){(const uint8_t *)&one, sizeof one}));
    }
    visit_loans(hearing_list_add_loan, &l->hearings);
    hearing_list_sort(&l->hearings);
    visit_loans(todo_list_add_deadlines, l);
    assert_ok(todo_list_sort_and_finish(l));
}

static json_t *page_in_view(const struct account *who, struct todo_display_options v)
{
    DEFER(todo_list_fini) struct todo_list l;
    json_t                                *page = json_object();
    read_list(who, &l);
    assert_ok(dashboard_add_calendar_to_json(&l, v.owner_filter, page));
    assert_ok(dashboard_add_todos_to_json(&l, &v, page));
    return page;
}

#define VIEW(whose)                                                                                \
    ((struct todo_display_options){                                                                \
        whose, {0}, "", TODO_ROWS_LISTED, TODO_LOANS_LISTED, w.is_by_stake})

/* These members of each row, a line a row. */
#define CHECK_PAGE(who, whose, wanted, ...)                                                        \
    assert_string_equal(page_lines(who, whose, (const char *[]){__VA_ARGS__, NULL}), wanted)

static const char *page_lines(const struct account *who, enum todo_owner_filter whose,
                              const char *const *members)
{
    static char               text[4096];
    DEFER(json_unref) json_t *page = page_in_view(who, VIEW(whose));
    size_t                    n = 0, i;
    json_t                   *row;
    text[0] = 0;
    json_array_foreach(json_object_get(page, "duties"), i, row)
        for (const char *const *m = members; *m != NULL; m++) {
            const char *value = json_string_value(json_object_get(row, *m));
            n += (size_t)snprintf(text + n, sizeof text - n, "%s%c", value == NULL ? "-" : value,
                                  m[1] == NULL ? '\n' : ' ');
        }
    return text;
}

#define ENDS_TODAY "2023-12-22"
#define ROW        "group", "code", "on", "act", "to"

static void our_work_changes_the_act_and_never_the_row(void **state)
{
    (void)state;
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
    c->progress = (struct filed_suit_progress){FILING_SENT, STAGE_READY};
    CHECK_PAGE(&w.yu, SHOW_ALL, "due limitation 2026-12-22 查看进度 /filings?case=S2\n", ROW);
}

static void each_unpaid_instalment_of_a_settlement_has_its_row(void **state)
{
    (void)state;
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

static void a_settlement_without_a_day_of_effect_asks_for_it_and_keeps_its_instalments(void **state)
{
    (void)state;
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

static void rights_come_before_money_and_money_before_reminders(void **state)
{
    (void)state;
    const int32_t          today = days_since_1970_or_zero(w.today);
    const struct dated_sum plan[] = {{today - 30, 500}, {today - 3, 9315519}, {today + 40, 500}};
    struct dated_sum       paid[] = {{today - 30, 500}, {today - 1, 9315519}};
    struct operative_part  part = operative_part_make_empty(DECIDED_BY_SETTLEMENT);
    w.is_by_stake = true;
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
    w.is_by_stake = false;
    CHECK_PAGE(&w.yu, SHOW_ALL, "due -\nmonth -\ncourt -\nopen 2 件未按期支付分期款\nopen -\n",
               "group", "missed");
}

static void the_title_counts_the_first_group_and_names_the_nearest_day(void **state)
{
    (void)state;
    w.is_by_stake = true;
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

static void what_only_waits_has_no_day(void **state)
{
    (void)state;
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

static void a_suit_s_duties_say_what_hangs_on_it(void **state)
{
    (void)state;
    w.today.day = 23;
    give_loan(
        1, ENDS_TODAY,
        ",{'event':'filed','on':'2026-12-10','suit':'S1','parties':['B']},"
        "{'event':'accepted','on':'2026-12-11','suit':'S1'},"
        "{'event':'fee_due','on':'2026-12-11','suit':'S1','until':'2026-12-30'},"
        "{'event':'hearing','on':'2026-12-12','suit':'S1','until':'2027-01-15','time':'09:00'}");
    struct cached_suit_state *c = give_suit(1, SUIT_APPROVED);
    c->progress = (struct filed_suit_progress){FILING_FILED, STAGE_FEE};
    c->task_facts.is_filed = true;
    c->task_facts.told = FILING_TASK_BIT(FEE);
    c->task_facts.fee = money_of_fen(2500);
    CHECK_PAGE(&w.yu, SHOW_MINE,
               "week fee 25.00 - /filings?case=S1\n"
               "month hearing 1000.00 09:00 /suits/S1?view=course\n"
               "court service 1000.00 - /suits/S1?right=service\n",
               "group", "code", "amount", "hour", "to");
    CHECK_PAGE(&w.yu, SHOW_MINE, "待缴诉讼费\n当前欠款\n当前欠款\n", "amount_label");
    const char *says = page_lines(&w.yu, SHOW_MINE, (const char *[]){"says", NULL});
    assert_non_null(strstr(
        says,
        "按撤回上诉处理。如本案撤诉或被驳回起诉，1 项权利的期限已届满。\n青棠区法院第三法庭。"));
}

#define SURETY(key, mode)                                                                          \
    ",{'event':'guarantee','on':'2019-01-02','party':'" key "','months':6" mode "}"

static void a_letter_is_offered_against_joint_guarantors_alone(void **state)
{
    (void)state;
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

static json_int_t number_at(const json_t *page, const char *list, size_t at, const char *member)
{
    return json_integer_value(
        json_object_get(json_array_get(json_object_get(page, list), at), member));
}

static void many_are_counted_and_few_listed(void **state)
{
    char due[DATE_TEXT_SIZE];
    (void)state;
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

#define STEP(event, day, more) ",{'event':'" event "','on':'2026-" day "','suit':'S1'" more "}"
#define SUED                   STEP("filed", "01-05", ",'parties':['B']")
#define TAKEN                  SUED STEP("accepted", "01-06", "")

static void a_judgment_ends_the_reminders_of_earlier_steps(void **state)
{
    (void)state;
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

static void a_case_is_not_due_because_its_court_is_late(void **state)
{
    DEFER(todo_list_fini) struct todo_list l;
    DEFER(buf_fini) struct buf             text = {0};
    (void)state;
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

static void the_calendar_has_the_days_of_suits_however_far(void **state)
{
    DEFER(todo_list_fini) struct todo_list l;
    struct suit_todo_state                *work;
    (void)state;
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

static void a_loan_that_cannot_be_counted_claims_no_day(void **state)
{
    DEFER(todo_list_fini)
    struct todo_list l = {
        .viewer = &w.yu, .today = w.today, .assignees.context = {&w.f.bank, w.f.db, {0}}};
    DEFER(json_unref) json_t                     *page = json_object();
    DEFER(loan_history_free) struct loan_history *history = history_of_quoted("{'id':'L1'}");
    struct deadline            uncounted = placeholder_for_incalculable_deadlines(w.today);
    const struct deadline_rows rows = {&uncounted, .n = 1};
    (void)state;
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

/* --- who has it ------------------------------------------------------------------------------- */

static size_t hand_all_to(const struct account *to)
{
    DEFER(todo_list_fini) struct todo_list l;
    size_t                                 handed;
    read_list(&w.feng, &l);
    assert_ok(todos_reassign(&l, to, (struct time){1, 0}, &handed));
    return handed;
}

static void change_account(struct account *a)
{
    assert_ok(db_begin(w.f.db));
    assert_ok(account_update(w.f.db, a));
    assert_ok(db_commit(w.f.db));
}

static enum gz_err write_trail(void *text, int64_t id, const struct audit *a)
{
    (void)id;
    return buf_addf(text, "%.*s: %.*s\n", (int)a->who.n, a->who.p, (int)a->detail.n, a->detail.p);
}

static void a_duty_goes_only_to_who_can_do_it(void **state)
{
    DEFER(buf_fini) struct buf trail = {0};
    (void)state;
    give_loan(2, ENDS_TODAY, "");
    CHECK_PAGE(&w.cao, SHOW_MINE, "limitation -\n", "code", "owner");
    give_suit(2, SUIT_APPROVED);
    CHECK_PAGE(&w.cao, SHOW_MINE, "", "code");
    CHECK_PAGE(&w.cao, SHOW_ALL, "yu\n", "owner");
    assert_int_equal(hand_all_to(&w.far) + hand_all_to(&w.feng), 0);
    assert_int_equal(hand_all_to(&w.cao), 1);
    CHECK_PAGE(&w.cao, SHOW_MINE, "cao\n", "owner");
    CHECK_PAGE(&w.yu, SHOW_MINE, "", "code");
    w.cao.is_disabled = true;
    change_account(&w.cao);
    CHECK_PAGE(&w.yu, SHOW_MINE, "limitation -\n", "code", "owner");
    w.cao.is_disabled = false;
    memcpy(w.cao.branch, w.far.branch, sizeof w.cao.branch);
    change_account(&w.cao);
    CHECK_PAGE(&w.yu, SHOW_MINE, "limitation -\n", "code", "owner");
    assert_ok(audit_list(w.f.db, write_trail, &trail));
    assert_true(bytes_eq(buf_bytes(&trail), BYTES_LIT("feng: limitation cao\n")));
}

static void look_as(const struct account *who)
{
    DEFER(todo_list_fini) struct todo_list l;
    read_list(who, &l);
    assert_ok(todos_mark_seen(&l));
}

static bool was_looked_at(const struct account *owner)
{
    DEFER(deadline_rows_fini) struct deadline_rows rows = rows_of_loan(2, is_listed);
    struct todo_assignee                           h;
    const struct deadline                         *row = &rows.all[0];
    const struct todo_item_seen_by_account         look = {2, row->wording->api_name, row->last,
                                                           todo_urgency_of(row), 0};
    assert_ok(todo_assignee_get(&(struct assignee_lookup_context){&w.f.bank, w.f.db, {0}}, look,
                                row->suit, &h));
    assert_int_equal(h.account, owner == NULL ? 0 : owner->id);
    return h.has_seen;
}

static void a_look_counts_for_its_level_and_its_person(void **state)
{
    (void)state;
    give_loan(2, ENDS_TODAY, "");
    w.today.day = 1;
    assert_false(was_looked_at(NULL));
    look_as(&w.feng);
    w.today.day = 14;
    assert_true(was_looked_at(NULL));
    w.today.day = 15; /* orange from now on */
    assert_false(was_looked_at(NULL));
    hand_all_to(&w.cao);
    look_as(&w.yu);
    assert_false(was_looked_at(&w.cao));
    look_as(&w.cao);
    assert_true(was_looked_at(&w.cao));
    hand_all_to(&w.yu);
    assert_false(was_looked_at(&w.yu));
    hand_all_to(NULL);
    w.today.day = 23; /* over, and yellow as on the first */
    assert_false(was_looked_at(NULL));
}

/* The loan n has the suit Sn at a court, and the court has told these events, each without its
 * front: 'event':'hearing' … */
static void give_case(int n, const char *court, const char *const *events)
{
    char more[1024], suit[8];
    int  at = snprintf(more, sizeof more,
                       ",{'event':'filed','on':'2026-12-18','suit':'S%d','parties':['B']}", n);
    for (; *events != NULL; events++)
        at += snprintf(more + at, sizeof more - (size_t)at, ",{'on':'2026-12-21','suit':'S%d',%s}",
                       n, *events);
    give_loan(n, "2026-06-01", more);
    (void)snprintf(suit, sizeof suit, "S%d", n);
    loan_history_get_or_add_suit(w.lives[n], suit)->court = court;
    struct cached_suit_state *c = give_suit(n, SUIT_APPROVED);
    c->progress = (struct filed_suit_progress){FILING_FILED, STAGE_SERVICE};
    c->task_facts.is_filed = true;
}

#define GIVE_CASE(n, court, ...) give_case(n, court, (const char *[]){__VA_ARGS__, NULL})
#define HEARING(day, hour)       "'event':'hearing','until':'" day "','time':'" hour "'"

static void send_goer(int n, const struct account *a, const char *agent)
{
    DEFER(todo_list_fini) struct todo_list l;
    const struct hearing                  *all;
    struct hearing_goer                    goer = {.account = a == NULL ? 0 : a->id};
    (void)snprintf(goer.person, sizeof goer.person, "%s", a == NULL ? agent : a->person);
    read_list(&w.yu, &l);
    for (size_t i = hearing_list_items(&l.hearings, &all); i-- > 0;)
        if (all[i].loan_id == n)
            assert_ok(hearing_attendee_store_choice(w.f.db, &w.yu, &all[i], goer, clock_now()));
}

static void a_hearing_waits_for_somebody_who_can_go(void **state)
{
    (void)state;
    GIVE_CASE(3, "青棠区法院", HEARING("2026-12-28", "09:00"));
    GIVE_CASE(4, "白鹭县法院", HEARING("2027-03-01", "10:30"));
    CHECK_PAGE(&w.yu, SHOW_MINE,
               "week hearing 2026-12-28 指定出庭人员 /suits/S3?view=course\n"
               "open hearing - 指定出庭人员 /suits/S4?view=course\n",
               ROW);
    CHECK_PAGE(&w.cao, SHOW_MINE, "", ROW);
    send_goer(3, &w.cao, NULL);
    send_goer(4, NULL, "cao");
    CHECK_PAGE(&w.cao, SHOW_MINE, "week hearing 2026-12-28 查看案件 /suits/S3?view=course\n", ROW);
    CHECK_PAGE(&w.yu, SHOW_MINE, "青棠区法院第三法庭，cao出庭。无正当理由不到庭，按撤诉处理。\n",
               "says");

    GIVE_CASE(3, "青棠区法院", HEARING("2026-12-28", "09:00"), HEARING("2027-03-01", "09:00"));
    CHECK_PAGE(&w.yu, SHOW_MINE, "change hearing - 更换出庭人员 /hearings\n", ROW);
    assert_non_null(strstr(page_lines(&w.cao, SHOW_MINE, (const char *[]){"says", NULL}),
                           "cao出庭，但其同日 10:30 在白鹭县法院第三法庭另有开庭，无法及时到庭。"));
    send_goer(4, &w.feng, NULL);
    CHECK_PAGE(&w.yu, SHOW_MINE, "", ROW);

    w.feng.is_disabled = true;
    assert_ok(db_begin(w.f.db));
    assert_ok(account_update(w.f.db, &w.feng));
    assert_ok(db_commit(w.f.db));
    CHECK_PAGE(&w.yu, SHOW_MINE, "open hearing - 指定出庭人员 /suits/S4?view=course\n", ROW);
}

static void the_calendar_file_has_his_hearings_and_no_name(void **state)
{
    DEFER(todo_list_fini) struct todo_list l;
    DEFER(buf_fini) struct buf             file = {0};
    (void)state;
    GIVE_CASE(3, "山东省云汀市青棠区人民法院;望海街人民法庭,东侧审判楼二层",
              HEARING("2026-12-28", "07:30"));
    GIVE_CASE(4, "白鹭县法院", HEARING("2027-03-01", "10:30"));
    send_goer(3, &w.cao, NULL);
    read_list(&w.cao, &l);
    assert_ok(hearing_calendar_write(&l.hearings, &w.cao, (struct time){60, 0}, &file));
    assert_ok(buf_add_byte(&file, 0));
    const char *text = (const char *)file.p;
    assert_non_null(strstr(text, "UID:hearing-L3-S3\r\nDTSTAMP:19700101T000100Z\r\nSEQUENCE:1\r\n"
                                 "DTSTART:20261227T233000Z\r\n"));
    assert_non_null(
        strstr(text, "LOCATION:山东省云汀市青棠区人民法院\\;望海街人民法庭\\,\r\n 东侧"));
    assert_true(strstr(text, "S4") == NULL && strstr(text, "店") == NULL);
}

static void a_last_day_leads_to_the_motion_that_keeps_it(void **state)
{
    (void)state;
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

static void a_row_says_how_far_its_motion_is_and_stays(void **state)
{
    (void)state;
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

/* Stores the suit Sn, drafted by yu, and hands it over on the given day of December. */
static void hand_suit_to(int n, const struct account *to, int day)
{
    DEFER(buf_fini) struct buf says = {0}, why = {0};
    struct cached_suit        *kept = &w.suits[n];
    struct suit s = {.matter_id = n, .state = SUIT_DRAFTED, .version = 1, .drafted_by = w.yu.id};
    struct assigned_suit one = {.matter_id = n, .loan_id = n, .officer = kept->metadata.officer_id};
    memcpy(s.reference, kept->reference, sizeof s.reference);
    memcpy(one.reference, kept->reference, sizeof one.reference);
    assert_ok(db_begin(w.f.db));
    assert_ok(buf_add_str(&s.encrypted_draft, "x"));
    if (suit_get(w.f.db, bytes_str(kept->reference), &s) == GZ_MISSING)
        assert_ok(suit_add(w.f.db, &s));
    one.id = kept->metadata.id = s.id;
    suit_fini(&s);
    const struct suit_reassignment h = {
        w.f.db, &w.feng, to, BYTES_LIT("分工"), beijing_midnight((struct date){2026, 12, day}),
        NULL};
    assert_ok(suits_reassign(&h, (struct assigned_suits){&one, 1}, &says, &why));
    assert_int_equal(suits_reassign(&h, (struct assigned_suits){&one, 1}, &says, &why),
                     GZ_CONFLICT);
    assert_ok(db_commit(w.f.db));
    assert_ok(suit_officer_get(w.f.db, one.id, &kept->metadata.officer_id));
}

static void tasks_and_reminders_follow_a_hand_over(void **state)
{
    (void)state;
    give_loan(2, ENDS_TODAY, "");
    struct cached_suit_state *c = give_suit(2, SUIT_APPROVED);
    hand_all_to(NULL);
    hand_suit_to(2, &w.cao, 22);
    CHECK_PAGE(&w.cao, SHOW_MINE, "cao\n", "owner");
    CHECK_PAGE(&w.yu, SHOW_MINE, "", "code");
    assert_false(was_looked_at(&w.cao));
    *c = (struct cached_suit_state){
        .is_included_in_lists = true,
        .task_facts = {.reference = c->task_facts.reference, .suit = SUIT_ENTERED}};
    CHECK_PAGE(&w.cao, SHOW_MINE, "cao\n", "owner");
}

static void the_successor_attends_and_earlier_days_keep_their_officer(void **state)
{
    DEFER(former_officers_fini) struct former_officers_of_suits former = {0};
    const struct suit_officer                                   present = {w.far.id, "far"};
    (void)state;
    GIVE_CASE(3, "青棠区法院", HEARING("2026-12-28", "09:00"));
    send_goer(3, &w.yu, NULL);
    hand_suit_to(3, &w.cao, 10);
    CHECK_PAGE(&w.cao, SHOW_MINE, "青棠区法院第三法庭，cao出庭。无正当理由不到庭，按撤诉处理。\n",
               "says");
    hand_suit_to(3, &w.far, 20);
    assert_ok(former_officers_read(w.f.db, &former));
    for (int day = 1; day <= 31; day++)
        assert_string_equal(suit_officer_on_day(&former, w.suits[3].metadata.id, present,
                                                (struct date){2026, 12, day})
                                .name,
                            day < 10   ? "yu"
                            : day < 20 ? "cao"
                                       : "far");
    assert_string_equal(suit_officer_on_day(&former, 99, present, (struct date){2026, 1, 1}).name,
                        "far");
}

static void the_successor_attends_for_somebody_who_has_left(void **state)
{
    (void)state;
    GIVE_CASE(3, "青棠区法院", HEARING("2026-12-28", "09:00"));
    send_goer(3, &w.yu, NULL);
    w.yu.is_disabled = true;
    assert_ok(db_begin(w.f.db));
    assert_ok(account_update(w.f.db, &w.yu));
    assert_ok(db_commit(w.f.db));
    hand_suit_to(3, &w.cao, 10);
    CHECK_PAGE(&w.cao, SHOW_MINE, "青棠区法院第三法庭，cao出庭。无正当理由不到庭，按撤诉处理。\n",
               "says");
}

#define WITH_BANK(test) cmocka_unit_test_setup_teardown(test, set_up_bank, tear_down_bank)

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
        WITH_BANK(many_are_counted_and_few_listed),
        WITH_BANK(a_judgment_ends_the_reminders_of_earlier_steps),
        WITH_BANK(a_case_is_not_due_because_its_court_is_late),
        WITH_BANK(the_calendar_has_the_days_of_suits_however_far),
        WITH_BANK(a_loan_that_cannot_be_counted_claims_no_day),
        WITH_BANK(a_duty_goes_only_to_who_can_do_it),
        WITH_BANK(tasks_and_reminders_follow_a_hand_over),
        WITH_BANK(the_successor_attends_and_earlier_days_keep_their_officer),
        WITH_BANK(the_successor_attends_for_somebody_who_has_left),
        WITH_BANK(a_look_counts_for_its_level_and_its_person),
        WITH_BANK(a_hearing_waits_for_somebody_who_can_go),
        WITH_BANK(the_calendar_file_has_his_hearings_and_no_name),
        WITH_BANK(a_last_day_leads_to_the_motion_that_keeps_it),
        WITH_BANK(a_row_says_how_far_its_motion_is_and_stays),
    };
    RUN_TESTS(tests);
}
