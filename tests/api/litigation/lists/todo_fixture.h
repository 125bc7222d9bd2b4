/* A bank for tests of the to-do page. Loans are given by their events and counted by the real list;
 * suits are given as the board keeps them. */
#pragma once
#include "api/litigation/lists/dashboard_calendar.h"
#include "api/litigation/lists/dashboard_todo_rows.h"
#include "app/bank_fixture.h"
#include "app/litigation/history/cache/loan_history_json.h"
#include "app/litigation/history/gather/liable_parties_and_collateral.h"
#include "app/litigation/history_fixture.h"
#include "app/record/matter_keys.h"
#include "host/json_member.h"
#include "host/json_type_conversions.h"

enum { LOANS = 80 };
static const struct loan_branch lent_by = {"示范银行云汀分行", "青棠支行"};

static struct {
    struct bank_fixture  f;
    struct account       yu, cao, far, feng; /* feng reviews; far is of another sub-branch */
    struct date          today;
    enum todo_order      order;
    struct loan_history *lives[LOANS + 1]; /* by the loan's id */
    struct cached_suit   suits[LOANS + 1];
    int                  stopped_loan; /* Its debt is unknown. Every other loan owes 1,000.00. */
} w;

static inline void add_person(struct account *a, const char *name, const char *branch,
                              enum role role)
{
    *a = (struct account){.role = role, .password = "x"};
    (void)snprintf(a->name, sizeof a->name, "%s", name);
    (void)snprintf(a->person, sizeof a->person, "%s", name);
    (void)snprintf(a->branch, sizeof a->branch, "%s", branch);
    assert_ok(account_add(w.f.db, a));
}

static inline int set_up_bank(void **)
{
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

static inline int tear_down_bank(void **)
{
    for (int n = 1; n <= LOANS; n++) loan_history_free(&w.lives[n]);
    fixture_fini(&w.f);
    return 0;
}

/* It was due on that day and was not paid. more: further events, written with ' for ". */
static inline void give_loan(int n, const char *due, const char *more)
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
static inline struct cached_suit_state *give_suit(int n, enum suit_draft_state state)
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

static inline bool is_listed(const struct deadline *row)
{
    return row->level != DEADLINE_QUIET ||
           (row->who == DEADLINE_OF_COURT && row->state != DEADLINE_RUNNING);
}

static inline bool is_ahead(const struct deadline *row)
{
    return row->level == DEADLINE_QUIET && row->state == DEADLINE_RUNNING &&
           strstr("fee supplement hearing accept", row->wording->api_name) != NULL;
}

static inline struct deadline_rows rows_of_loan(int n,
                                                bool (*is_wanted)(const struct deadline *row))
{
    struct deadline_rows rows;
    size_t               kept = 0;
    assert_ok(deadline_rows_calculate(w.lives[n], w.today, NULL, &rows));
    POOL_EACH(row, rows)
        if (is_wanted(row)) rows.all[kept++] = *row;
    rows.n = kept;
    return rows;
}

static inline void visit_loans(listed_deadlines_visitor visit, void *ctx)
{
    for (int n = 1; n <= LOANS; n++) {
        if (w.lives[n] == NULL) continue;
        DEFER(deadline_rows_fini) struct deadline_rows rows = rows_of_loan(n, is_listed),
                                                       ahead = rows_of_loan(n, is_ahead);
        struct optional_amount                         owed = {0};
        if (n != w.stopped_loan) owed = (struct optional_amount){true, money_of_fen(100000)};
        DEFER(loan_history_free) struct loan_history *outline = NULL;
        assert_ok(loan_history_outline(w.lives[n], &outline));
        assert_ok(visit(
            ctx, &(struct loan_deadlines_view){n, outline, rows, &lent_by, ahead, .owed = owed}));
    }
}

/* The records of the loan 2 stop its draft. */
static inline void read_list(const struct account *who, struct todo_list *l)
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
    assert_ok(hearing_list_finish(&l->hearings));
    visit_loans(todo_list_add_deadlines, l);
    assert_ok(todo_list_sort_and_finish(l));
}

static inline json_t *page_in_view(const struct account *who, struct todo_display_options v)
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
        whose, {0}, "", TODO_ROWS_LISTED, TODO_LOANS_LISTED, w.order, NULL})

/* These members of each row, a line a row. */
#define CHECK_PAGE(who, whose, wanted, ...)                                                        \
    assert_string_equal(page_lines(who, whose, (const char *[]){__VA_ARGS__, NULL}), wanted)

static inline const char *page_lines(const struct account *who, enum todo_owner_filter whose,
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

/* The loan n has the suit Sn at a court, and the court has told these events, each without its
 * front: 'event':'hearing' … */
static inline void give_case(int n, const char *court, const char *const *events)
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
    c->progress =
        (struct filed_suit_progress){.filing_state = FILING_FILED, .stage = STAGE_SERVICE};
    c->task_facts.is_filed = true;
}

#define GIVE_CASE(n, court, ...) give_case(n, court, (const char *[]){__VA_ARGS__, NULL})
#define HEARING(day, hour)       "'event':'hearing','until':'" day "','time':'" hour "'"

#define STEP(event, day, more) ",{'event':'" event "','on':'2026-" day "','suit':'S1'" more "}"
#define SUED                   STEP("filed", "01-05", ",'parties':['B']")
#define TAKEN                  SUED STEP("accepted", "01-06", "")

#define WITH_BANK(test) cmocka_unit_test_setup_teardown(test, set_up_bank, tear_down_bank)
