/* Who hears of an alarm, and when: each test plays some days minute by minute, from Monday,
 * 14 September 2026, 23:00. */
#include "compliance/alarm_escalation.h"

#include <stdio.h>

#include "base/beijing.h"
#include "check.h"

enum {
    OFFICER = 1 << ROLE_OFFICER,
    REVIEWER = 1 << ROLE_REVIEWER,
    OPERATOR = 1 << ROLE_OPERATOR,
    CHIEF = 1 << ROLE_CHIEF,
    STAFF = OFFICER | REVIEWER | OPERATOR | CHIEF,
    SECURITY = 1 << ROLE_SECURITY,
    COURT_STAFF = OPERATOR | SECURITY | 1 << ROLE_AUDITOR | 1 << ROLE_SUPERVISOR,
    NEVER = 1000 * 1000,
    FIRST_MINUTE = 9 * 60,
};

struct played_alarm {
    enum alarm_code  code;
    enum alarm_level level;
    unsigned         reached; /* by mail */
    int              noted_minute, hours;
};

static void tell_reader(struct alarm_recipient *r, unsigned to_tell, int64_t now_s,
                        const char *name, char *trace)
{
    char at[TIME_TEXT_SIZE];
    if (!alarm_is_message_due(r, to_tell, now_s, FIRST_MINUTE)) return;
    *r = (struct alarm_recipient){r->roles, now_s, r->roles & to_tell};
    time_encode((struct time){now_s, 0}, BEIJING_MINUTES, at);
    (void)sprintf(trace + strlen(trace), "%.8s %s; ", at + 8, name);
}

static void assert_told_at(bool is_at_court, struct played_alarm p, const char *wanted)
{
    const int64_t          since_s = beijing_midnight((struct date){2026, 9, 15}).s - 3600;
    struct alarm_recipient people[ROLES] = {0}, chat = {.roles = ALARM_ALL_ROLES};
    char                   trace[2048] = "";
    for (int64_t minute = 0; minute < p.hours * 60; minute++) {
        const struct alarm_escalation_state w = {p.code, p.level, since_s, minute >= p.noted_minute,
                                                 is_at_court};
        const int64_t                       now_s = since_s + minute * 60;
        for (enum role r = ROLE_OFFICER; r < ROLES; r++) {
            people[r].roles = p.reached & 1U << r;
            tell_reader(&people[r], alarm_roles_to_notify(&w, p.reached, now_s), now_s,
                        role_name(r), trace);
        }
        if (p.reached == 0)
            tell_reader(&chat, alarm_roles_to_notify(&w, ALARM_ALL_ROLES, now_s), now_s, "chat",
                        trace);
    }
    assert_string_equal(trace, wanted);
}

static void assert_told(struct played_alarm p, const char *wanted)
{
    assert_told_at(false, p, wanted);
}

static void the_court_escalates_over_its_own_roles(void **)
{
    assert_told_at(true, (struct played_alarm){ALARM_QUORUM_LOST, ALARM_RED, COURT_STAFF, NEVER, 2},
                   "14T23:00 operator; 14T23:15 security; 14T23:30 supervisor; ");
    assert_told_at(true, (struct played_alarm){ALARM_KEY_MISUSED, ALARM_RED, COURT_STAFF, NEVER, 2},
                   "14T23:00 security; 14T23:15 supervisor; ");
    assert_told_at(true, (struct played_alarm){ALARM_KEY_MISUSED, ALARM_RED, OPERATOR, NEVER, 2},
                   "14T23:00 operator; ");
}

static void each_level_waits_its_time_for_a_note(void **)
{
    assert_told((struct played_alarm){ALARM_QUORUM_LOST, ALARM_RED, STAFF, NEVER, 24},
                "14T23:00 operator; 14T23:15 chief; 15T09:00 operator; 15T09:00 chief; ");
    assert_told((struct played_alarm){ALARM_FILING_STUCK, ALARM_ORANGE, STAFF, NEVER, 24},
                "14T23:00 officer; 15T03:00 reviewer; 15T07:00 chief; 15T09:00 officer; ");
    assert_told((struct played_alarm){ALARM_DISK_FULL, ALARM_YELLOW, STAFF, NEVER, 73},
                "14T23:00 operator; 15T09:00 operator; 16T09:00 operator; 17T09:00 operator; "
                "17T23:00 chief; ");
}

static void what_is_noted_stays_with_its_role(void **)
{
    assert_told((struct played_alarm){ALARM_QUORUM_LOST, ALARM_RED, STAFF, 14, 24},
                "14T23:00 operator; 15T09:00 operator; ");
    assert_told((struct played_alarm){ALARM_QUORUM_LOST, ALARM_RED, STAFF, 16, 24},
                "14T23:00 operator; 14T23:15 chief; 15T09:00 operator; ");
}

static void roles_without_accounts_are_the_chiefs(void **)
{
    static const enum alarm_code codes[] = {ALARM_SECRET_REFUSED, ALARM_SIGN_INS_FAIL,
                                            ALARM_FUND_LOW, ALARM_KEY_MISUSED};
    for (size_t i = 0; i < COUNT_OF(codes); i++)
        assert_told((struct played_alarm){codes[i], ALARM_RED, STAFF, NEVER, 2},
                    "14T23:00 chief; ");
}

static void a_role_without_a_mailbox_is_passed_over(void **)
{
    assert_told((struct played_alarm){ALARM_QUORUM_LOST, ALARM_RED, OFFICER | CHIEF, NEVER, 2},
                "14T23:00 chief; ");
    assert_told((struct played_alarm){ALARM_QUORUM_LOST, ALARM_RED, OFFICER | REVIEWER, NEVER, 2},
                "14T23:00 officer; 14T23:00 reviewer; ");
}

static void the_chat_hears_of_each_step(void **)
{
    assert_told((struct played_alarm){ALARM_FILING_VANISHED, ALARM_RED, 0, NEVER, 24},
                "14T23:00 chat; 14T23:15 chat; 14T23:30 chat; 15T09:00 chat; ");
}

static void a_clock_that_was_ahead_silences_nobody(void **)
{
    const int64_t noon_s = beijing_midnight((struct date){2026, 9, 15}).s + 12 * 3600;
    const int64_t ahead_s = noon_s + INT64_C(400) * 24 * 3600;
    const struct alarm_escalation_state w = {ALARM_CLOCK_WRONG, ALARM_RED, ahead_s, false, false};
    const struct alarm_recipient        r = {OPERATOR, ahead_s, OPERATOR};
    assert_int_equal(alarm_roles_to_notify(&w, STAFF, noon_s), OPERATOR);
    assert_true(alarm_is_message_due(&r, OPERATOR, noon_s, FIRST_MINUTE));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_level_waits_its_time_for_a_note),
        cmocka_unit_test(the_court_escalates_over_its_own_roles),
        cmocka_unit_test(what_is_noted_stays_with_its_role),
        cmocka_unit_test(roles_without_accounts_are_the_chiefs),
        cmocka_unit_test(a_role_without_a_mailbox_is_passed_over),
        cmocka_unit_test(the_chat_hears_of_each_step),
        cmocka_unit_test(a_clock_that_was_ahead_silences_nobody),
    };
    RUN_TESTS(tests);
}
