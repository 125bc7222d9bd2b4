/* Whose to-do items and hearings they are, and who has seen them. */
#include "api/litigation/lists/todo_fixture.h"
#include "api/litigation/progress/hearing_calendar.h"
#include "app/litigation/lists/choose_hearing_attendee.h"
#include "app/litigation/lists/reassign_suits.h"
#include "app/litigation/lists/reassign_todos.h"
#include "base/beijing.h"
#include "store/evidence/audit.h"
#include "store/litigation/suit_handover.h"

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

static enum gz_err write_trail(void *text, int64_t, const struct audit *a)
{
    return buf_addf(text, "%.*s: %.*s\n", (int)a->who.n, a->who.p, (int)a->detail.n, a->detail.p);
}

static void a_duty_goes_only_to_who_can_do_it(void **)
{
    DEFER(buf_fini) struct buf trail = {0};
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

static void a_look_counts_for_its_level_and_its_person(void **)
{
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

static void a_hearing_waits_for_somebody_who_can_go(void **)
{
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

static void the_calendar_file_has_his_hearings_and_no_name(void **)
{
    DEFER(todo_list_fini) struct todo_list l;
    DEFER(buf_fini) struct buf             file = {0};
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

static void tasks_and_reminders_follow_a_hand_over(void **)
{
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

static void the_successor_attends_and_earlier_days_keep_their_officer(void **)
{
    DEFER(former_officers_fini) struct former_officers_of_suits former = {0};
    const struct suit_officer                                   present = {w.far.id, "far"};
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

static void the_successor_attends_for_somebody_who_has_left(void **)
{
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

int main(void)
{
    const struct CMUnitTest tests[] = {
        WITH_BANK(a_duty_goes_only_to_who_can_do_it),
        WITH_BANK(a_look_counts_for_its_level_and_its_person),
        WITH_BANK(a_hearing_waits_for_somebody_who_can_go),
        WITH_BANK(the_calendar_file_has_his_hearings_and_no_name),
        WITH_BANK(tasks_and_reminders_follow_a_hand_over),
        WITH_BANK(the_successor_attends_and_earlier_days_keep_their_officer),
        WITH_BANK(the_successor_attends_for_somebody_who_has_left),
    };
    RUN_TESTS(tests);
}
