/* The life of one alarm, as transcripts. */
#include "compliance/alarm_state_machine.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>

#include "check.h"

/* Events are a second and a letter: Y O R the cause at that level, - it is gone, t a tick, n a
 * note. The trace has each move with its second and the level after it. */
static void check_alarm_trace(struct alarm a, const char *events, const char *expected)
{
    static const char *const moves[] = {"", "begins", "rises", "falls", "noted", "ends"};
    static const char        causes[] = "-YOR";
    char                     trace[512] = "", *rest;
    for (; *events != 0; events = rest + 1) {
        const long         s = strtol(events, &rest, 10);
        struct alarm_event e = {
            .by = "周宁", .now = {s, 0}, .now_ms = s * 1000, .quiet_ms = ALARM_QUIET_MS};
        if (*rest == 't') e.kind = ALARM_TICK;
        else if (*rest == 'n') e.kind = ALARM_ACKNOWLEDGE;
        else e.level = (enum alarm_level)(strchr(causes, *rest) - causes);
        const enum alarm_transition move = alarm_handle_event(&a, &e);
        const size_t                n = strlen(trace);
        if (move != ALARM_STAYS)
            (void)snprintf(trace + n, sizeof trace - n, "%ld %s %s; ", s, moves[move],
                           alarm_level_name(a.level));
    }
    assert_string_equal(trace, expected);
}

static void it_ends_a_minute_after_its_cause(void **)
{
    const struct alarm away = {.code = ALARM_COURT_AWAY};
    check_alarm_trace(away, "1- 2t 3n 100t", "");
    check_alarm_trace(away, "1O 2O 500t", "1 begins orange; ");
    check_alarm_trace(away, "1O 100- 130- 159t 160t", "1 begins orange; 160 ends none; ");
    check_alarm_trace(away, "1O 10- 50O 55- 70t 114t 115t", "1 begins orange; 115 ends none; ");
}

static void it_rises_at_once_and_falls_slowly(void **)
{
    const struct alarm disk = {.code = ALARM_DISK_FULL};
    check_alarm_trace(disk, "1Y 2R 3O 4R 5O 64t 65t 66- 125t 126t",
                      "1 begins yellow; 2 rises red; 65 falls orange; 126 ends none; ");
}

static void a_note_ends_only_those_that_wait_for_one(void **)
{
    check_alarm_trace((struct alarm){.code = ALARM_KEY_MISUSED}, "1R 2- 9000t 9001n 9002R",
                      "1 begins red; 9001 ends none; 9002 begins red; ");
    check_alarm_trace((struct alarm){.code = ALARM_QUORUM_LOST}, "1R 2n 900t",
                      "1 begins red; 2 noted red; ");
    check_alarm_trace((struct alarm){.code = ALARM_EVIDENCE_DIFFERS}, "1R 2n 900t 901- 961t",
                      "1 begins red; 2 noted red; 961 ends none; ");
    check_alarm_trace((struct alarm){.code = ALARM_KEY_MISUSED, .is_relayed = true}, "1R 2n 3- 63t",
                      "1 begins red; 2 noted red; 63 ends none; ");
}

static void a_higher_level_wants_a_new_note(void **)
{
    struct alarm a = {.code = ALARM_DISK_FULL};
    (void)alarm_handle_event(&a, &(struct alarm_event){.level = ALARM_ORANGE, .now = {1, 0}});
    (void)alarm_handle_event(
        &a, &(struct alarm_event){.kind = ALARM_ACKNOWLEDGE, .by = "周宁", .now = {2, 0}});
    (void)alarm_handle_event(&a, &(struct alarm_event){.level = ALARM_ORANGE, .now = {3, 0}});
    assert_string_equal(a.noted_by, "周宁");
    (void)alarm_handle_event(&a, &(struct alarm_event){.level = ALARM_RED, .now = {4, 0}});
    assert_int_equal(a.noted_at.s, 0);
    assert_int_equal(a.since.s, 1);
}

static void each_code_names_one_row(void **)
{
    enum alarm_code found;
    for (enum alarm_code c = 0; c < ALARM_CODES; c++) {
        assert_ok(alarm_code_decode(bytes_str(alarm_row_of(c)->code), &found));
        assert_int_equal(found, c);
    }
    assert_int_equal(alarm_code_decode(BYTES_LIT("court"), &found), GZ_MISSING);
}

static void what_a_bank_alone_can_raise_names_no_chain_or_court(void **)
{
    static const enum alarm_code codes[] = {
        ALARM_PUBLISH_STOPPED, ALARM_PUBLISH_FAILS,    ALARM_PUBLISH_SLOW,
        ALARM_LOG_STOPPED,     ALARM_CLOCK_WRONG,      ALARM_STORE_OLD,
        ALARM_TAKEN_OVER,      ALARM_EVIDENCE_DIFFERS, ALARM_AUDIT_ALTERED};
    static const char *const unearned[] = {"链", "法院", "共签"};
    for (size_t i = 0; i < COUNT_OF(codes); i++) {
        const struct alarm_row *row = alarm_row_of(codes[i]);
        for (size_t k = 0; k < COUNT_OF(unearned); k++)
            if (strstr(row->sentence, unearned[k]) != NULL ||
                strstr(row->remedy, unearned[k]) != NULL)
                fail_msg("%s says %s", row->code, unearned[k]);
    }
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(it_ends_a_minute_after_its_cause),
        cmocka_unit_test(it_rises_at_once_and_falls_slowly),
        cmocka_unit_test(a_note_ends_only_those_that_wait_for_one),
        cmocka_unit_test(a_higher_level_wants_a_new_note),
        cmocka_unit_test(each_code_names_one_row),
        cmocka_unit_test(what_a_bank_alone_can_raise_names_no_chain_or_court),
    };
    RUN_TESTS(tests);
}
