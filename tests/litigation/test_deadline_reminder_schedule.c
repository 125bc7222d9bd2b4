/* Who is told of a last day, when, and in which words. The days are of 2026: 14 September is a
 * Monday, and 1 to 7 October rest. */
#include "litigation/deadline_reminder_text.h"

#include <stdio.h>

#include "base/beijing.h"
#include "check.h"

enum { MINUTE_S = 60, DAY_S = 24 * 3600, OWNER = 1, READERS = 4 };

/* "09-14 09:00" */
static int64_t seconds_at(const char *when)
{
    char        text[TIME_TEXT_SIZE];
    struct time t;
    (void)snprintf(text, sizeof text, "2026-%.5sT%s:00+08:00", when, when + 6);
    assert_ok(time_decode(bytes_str(text), &t));
    return t.s;
}

static struct reminder_time_settings clock_at(int64_t now_s)
{
    return (struct reminder_time_settings){now_s, 9 * 60, 14 * 60};
}

static struct reminder_deadline duty_until(int month, int day, enum reminder_urgency level)
{
    return (struct reminder_deadline){
        .due_on = {2026, month, day}, .urgency = level, .responsible_account = OWNER};
}

/* Plays each minute of so many days, and compares who is told when. */
static void assert_told(struct reminder_deadline d, const char *from, int days, const char *wanted)
{
    static const char *const  names[READERS] = {"chat", "owner", "colleague", "reviewer"};
    struct reminder_recipient readers[READERS] = {
        {0}, {OWNER, .can_draft = true}, {2, .can_draft = true}, {3, .can_review = true}};
    DEFER(buf_fini) struct buf trace = {0};
    const int64_t              first_s = seconds_at(from);
    for (int64_t s = first_s; s < first_s + (int64_t)days * DAY_S; s += MINUTE_S) {
        const struct reminder_time_settings c = clock_at(s);
        char                                text[TIME_TEXT_SIZE];
        const size_t                        before = trace.n;
        if (reminder_reason_for_deadline(&d, c) == REMINDER_NONE) continue;
        d.unseen_since_s = reminder_get_unseen_since_time(&d, c);
        time_encode((struct time){s, 0}, BEIJING_MINUTES, text);
        for (size_t i = 0; i < READERS; i++) {
            if (reminder_decide_when_to_send(&d, &readers[i], c) != REMINDER_NOW) continue;
            readers[i].reminded_at_s = readers[i].last_message_at_s = s;
            if (trace.n == before) assert_ok(buf_addf(&trace, "%.5s %.5s", text + 5, text + 11));
            assert_ok(buf_add_all(&trace, " ", names[i]));
        }
        if (trace.n > before) assert_ok(buf_add_byte(&trace, '\n'));
    }
    assert_ok(buf_add_byte(&trace, 0));
    assert_string_equal((const char *)trace.p, wanted);
}

static void the_unseen_is_told_daily_and_then_to_reviewers(void **)
{
    assert_told(duty_until(10, 13, REMINDER_YELLOW), "09-14 00:00", 4,
                "09-14 09:00 chat owner\n09-15 09:00 chat owner\n09-16 09:00 chat owner\n"
                "09-17 09:00 chat owner reviewer\n");
    assert_told(duty_until(9, 22, REMINDER_ORANGE), "09-15 00:00", 2,
                "09-15 09:00 chat owner\n09-15 13:00 reviewer\n09-16 09:00 chat owner reviewer\n");
    assert_told(duty_until(9, 16, REMINDER_RED), "09-15 00:00", 2,
                "09-15 09:00 chat owner\n09-15 09:15 reviewer\n09-16 09:00 chat owner reviewer\n"
                "09-16 14:00 chat owner reviewer\n");
}

static void what_nobody_has_goes_to_all_who_draft(void **)
{
    struct reminder_deadline d = duty_until(10, 13, REMINDER_YELLOW);
    d.responsible_account = 0;
    assert_told(d, "09-14 00:00", 1, "09-14 09:00 chat owner colleague\n");
}

static void a_look_silences_all_but_the_last_afternoon(void **)
{
    struct reminder_deadline d = duty_until(9, 16, REMINDER_RED);
    d.is_seen_by_staff = true;
    assert_told(d, "09-14 00:00", 5, "09-16 14:00 chat owner reviewer\n");
    d.hearing_start_minute = 9 * 60 + 30; /* the hearing is over by then */
    assert_told(d, "09-14 00:00", 5, "");
    d.hearing_start_minute = 15 * 60;
    assert_told(d, "09-14 00:00", 5, "09-16 14:00 chat owner reviewer\n");
    d = (struct reminder_deadline){d.due_on, REMINDER_YELLOW, .is_preserved_by_suit = true,
                                   .is_seen_by_staff = true};
    assert_told(d, "09-14 00:00", 5, "");
}

static void a_day_behind_rest_days_is_told_before_them(void **)
{
    struct reminder_deadline d = duty_until(10, 8, REMINDER_YELLOW);
    d.is_seen_by_staff = true;
    assert_told(d, "09-28 00:00", 10, "09-30 09:00 chat owner\n");
    d.due_on.day = 9;
    assert_told(d, "09-28 00:00", 10, "");
    d.due_on.day = 3;
    assert_told(d, "09-28 00:00", 10,
                "09-30 09:00 chat owner\n09-30 14:00 chat owner reviewer\n"
                "10-03 14:00 chat owner reviewer\n");
}

static void evenings_and_rest_days_are_for_what_cannot_wait(void **)
{
    assert_told(duty_until(10, 8, REMINDER_RED), "10-06 00:00", 2, "");
    assert_told(duty_until(9, 1, REMINDER_RED), "10-02 00:00", 2, "");
    assert_told(duty_until(10, 4, REMINDER_RED), "10-02 00:00", 1,
                "10-02 09:00 chat owner\n10-02 09:15 reviewer\n");
    assert_told(duty_until(9, 22, REMINDER_ORANGE), "09-15 19:00", 1,
                "09-16 09:00 chat owner\n09-16 13:00 reviewer\n");
    assert_told(duty_until(9, 17, REMINDER_RED), "09-15 19:00", 1,
                "09-15 19:00 chat owner\n09-15 19:15 reviewer\n09-16 09:00 chat owner reviewer\n");
}

static void what_comes_behind_a_message_waits_by_its_level(void **)
{
    static const struct {
        enum reminder_urgency level;
        const char           *along, *now;
    } cases[] = {{REMINDER_RED, "09-14 09:14", "09-14 09:15"},
                 {REMINDER_ORANGE, "09-14 12:59", "09-14 13:00"},
                 {REMINDER_YELLOW, "09-14 17:59", "09-15 09:00"}};
    const struct reminder_recipient r = {OWNER, .last_message_at_s = seconds_at("09-14 09:00")};
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const struct reminder_deadline d = duty_until(9, 16, cases[i].level);
        assert_int_equal(reminder_decide_when_to_send(&d, &r, clock_at(seconds_at(cases[i].along))),
                         REMINDER_WITH_NEXT_MESSAGE);
        assert_int_equal(reminder_decide_when_to_send(&d, &r, clock_at(seconds_at(cases[i].now))),
                         REMINDER_NOW);
    }
}

static void assert_digest(size_t size_max, const char *wanted)
{
    struct reminder_message_deadline lines[] = {
        {"c", "", "guarantee", "保证期间", {2026, 10, 20}, REMINDER_UNSEEN, false, NULL},
        {"a", "", "limitation", "诉讼时效", {2026, 9, 1}, REMINDER_UNSEEN, false, NULL},
        {"d", "S-2", "appeal", "上诉", {2026, 10, 8}, REMINDER_BEFORE_DAYS_OFF, false, NULL},
        {"b", "S-1", "fee", "缴费", {2026, 9, 30}, REMINDER_LAST_CALL, false, NULL}};
    const struct deadline_reminder_message d = {
        "https://b", {2026, 9, 30}, lines, COUNT_OF(lines), size_max};
    DEFER(buf_fini) struct buf subject = {0}, text = {0};
    assert_ok(reminder_message_write(&d, &subject, &text));
    assert_true(text.n <= size_max && bytes_starts(buf_bytes(&text), buf_bytes(&subject)));
    assert_ok(buf_add_byte(&text, 0));
    assert_string_equal((const char *)text.p, wanted);
}

#define DIGEST_HEAD                                                                                \
    "固证：4 项期限待办，2 项须今日办理\n"                                                         \
    "\n诉讼 S-1：缴费，2026年9月30日（今日到期）\nhttps://b/suits/S-1\n"

static void a_digest_begins_with_what_ends_first_and_counts_the_rest(void **)
{
    assert_digest(
        1000, DIGEST_HEAD
        "\n诉讼 S-2：上诉，2026年10月8日（明日起为休息日，请今日办理）\nhttps://b/suits/S-2\n"
        "\n贷款 c：保证期间，2026年10月20日（还有 20 天）\n"
        "https://b/loans/c?right=guarantee\n"
        "\n贷款 a：诉讼时效，2026年9月1日（已过期，请决定处理方式）\n"
        "https://b/loans/a?right=limitation\n\n全部期限：https://b/today\n");
    assert_digest(250, DIGEST_HEAD "\n另有 3 项。全部期限：https://b/today\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(the_unseen_is_told_daily_and_then_to_reviewers),
        cmocka_unit_test(what_nobody_has_goes_to_all_who_draft),
        cmocka_unit_test(a_look_silences_all_but_the_last_afternoon),
        cmocka_unit_test(a_day_behind_rest_days_is_told_before_them),
        cmocka_unit_test(evenings_and_rest_days_are_for_what_cannot_wait),
        cmocka_unit_test(what_comes_behind_a_message_waits_by_its_level),
        cmocka_unit_test(a_digest_begins_with_what_ends_first_and_counts_the_rest),
    };
    RUN_TESTS(tests);
}
