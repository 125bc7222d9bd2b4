/* The course of each loan of the vectors, beside its claim. */
#include "litigation/loan/loan_events_from_records.h"

#include <jansson.h>
#include <stdio.h>
#include <stdlib.h>

#include "check.h"
#include "litigation/loan/loan_calculation_json.h"
#include "litigation/json_calculation_in_growing_arena.h"

static const char *vectors;

static int32_t day_of_turn(const struct derived_loan_events *course, enum loan_event_kind kind,
                           struct bytes note)
{
    for (const struct derived_loan_event *t = course->events; t < course->events + course->n; t++)
        if (t->kind == kind && bytes_eq(t->note, note)) return t->on;
    return LOAN_NEVER;
}

/* The course takes today's repayments, a status and a recorded default at their word. Returns how
 * many defaults were compared. */
static size_t compare_with_claim(const struct derived_loan_events *course,
                                 const struct loan_calc_result    *a)
{
    const bool is_comparable =
        loan_find_screening_result(a, SCREENING_LOAN_PAID_TODAY) == NULL &&
        loan_find_screening_result(a, SCREENING_LOAN_SETTLED_ELSEWHERE) == NULL &&
        loan_find_screening_result(a, SCREENING_LOAN_NO_PLAN) == NULL;
    size_t compared = 0;
    for (const struct loan_note *n = a->notes; n < a->notes + a->notes_n; n++) {
        const int32_t missed_on = day_of_turn(course, EVENT_MISSED, n->no);
        assert_int_equal(day_of_turn(course, EVENT_LENT, n->no), n->drawn_on);
        if (!is_comparable) continue;
        if (n->overdue_since == LOAN_NEVER) assert_int_equal(missed_on, LOAN_NEVER);
        if (!n->is_sued) continue;
        assert_int_equal(missed_on, n->overdue_since);
        assert_int_equal(day_of_turn(course, EVENT_SETTLED, n->no), LOAN_NEVER);
        if (n->acceleration != NULL)
            assert_true(day_of_turn(course, EVENT_CALLED, n->no) <= n->accelerated_on);
        compared++;
    }
    return compared;
}

static void assert_same_until_next_look(struct loan_calc_input            q,
                                        const struct derived_loan_events *course)
{
    DEFER(buf_fini) struct buf memory = {0};
    struct derived_loan_events later;
    const int64_t              today = date_to_days(q.day);
    assert_true(course->recheck_on > today);
    q.day = date_of_days(course->recheck_on == LOAN_NEVER ? today + 400 : course->recheck_on - 1);
    assert_ok(loan_derive_events_from_records(&q, BYTES_LIT("HT"), &memory, &later));
    assert_int_equal(later.n, course->n);
    for (size_t i = 0; i < later.n; i++)
        assert_true(later.events[i].kind == course->events[i].kind &&
                    later.events[i].on == course->events[i].on);
}

static size_t check_vector(const json_t *vector)
{
    DEFER(buf_fini) struct buf read = {0}, counted = {0}, memory = {0};
    char                      *text = json_dumps(json_object_get(vector, "input"), JSON_COMPACT);
    struct json_input_errors   refusals;
    struct loan_calculation_request in;
    struct loan_calc_result         answer;
    struct derived_loan_events      course;
    const char                     *why;
    assert_ok(
        json_calculation_run_in_arena(loan_input_decode, bytes_str(text), &read, &refusals, &in));
    assert_ok(loan_calculate_claim(&in.input, &counted, &answer, &why));
    assert_ok(loan_derive_events_from_records(&in.input, BYTES_LIT("HT"), &memory, &course));
    assert_same_until_next_look(in.input, &course);
    const size_t compared = compare_with_claim(&course, &answer);
    free(text);
    return compared;
}

static void each_note_is_missed_on_the_day_that_its_claim_names(void **)
{
    char    path[4096];
    size_t  compared = 0;
    json_t *vector;
    (void)snprintf(path, sizeof path, "%s/loan.jsonl", vectors);
    FILE *file = fopen(path, "r");
    assert_non_null(file);
    while ((vector = json_loadf(file, JSON_DISABLE_EOF_CHECK, NULL)) != NULL) {
        compared += check_vector(vector);
        json_decref(vector);
    }
    assert_true(feof(file) && compared > 50);
    assert_int_equal(fclose(file), 0);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_note_is_missed_on_the_day_that_its_claim_names),
    };
    assert(argc > 1);
    vectors = argv[1];
    RUN_TESTS(tests);
}
