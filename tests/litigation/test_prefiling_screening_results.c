/* The table of findings holds together. */
#include "litigation/prefiling_screening_results.h"

#include "check.h"

static void each_says_what_it_means_and_who_ends_it(void **)
{
    for (enum screening_finding_code f = 0; f < SCREENING_CODES_N; f++) {
        const struct screening_finding_definition *r = screening_finding_definition_of(f);
        enum screening_finding_code                named = SCREENING_CODES_N;
        if (r->message[0] == 0 || r->effect[0] == 0) fail_msg("no sentence: %s", r->code);
        assert_true(r->remedy[0] != 0 || r->level == SCREENING_FIXED ||
                    f == SCREENING_PAPER_MISSING);
        if (r->resolved_by != SCREENING_BY_PERSON)
            assert_int_equal(r->level == SCREENING_NOTICE, r->resolved_by == SCREENING_BY_REVIEWER);
        assert_int_equal(r->level == SCREENING_FIXED, r->resolved_by == SCREENING_BY_NOBODY);
        assert_true(screening_code_from_name(r->source, bytes_str(r->code), &named));
        /* These two are other wordings of the code "form", and are mended in the same way. */
        const bool is_of_form = f == SCREENING_PAPER_CHOICE || f == SCREENING_PAPER_OWNER;
        assert_int_equal(named, is_of_form ? SCREENING_PAPER_FORM : f);
    }
}

/* A decision names the code alone. The papers' rules on periods are told of a file alone, where
 * nobody decides. Their `not_due` takes no reason: it checks that the complaint has the declaration
 * which the reason for the loan's `not_due` asks for. */
static void no_reason_is_taken_for_two(void **)
{
    for (enum screening_finding_code a = 0; a < SCREENING_CODES_N; a++)
        for (enum screening_finding_code b = 0;
             b < SCREENING_CODES_N &&
             screening_finding_definition_of(a)->resolved_by == SCREENING_BY_PERSON;
             b++)
            assert_true(a == b || b == SCREENING_PAPER_GUARANTEE_OVER ||
                        b == SCREENING_PAPER_LIMITATION || b == SCREENING_PAPER_NOT_DUE ||
                        strcmp(screening_finding_definition_of(a)->code,
                               screening_finding_definition_of(b)->code) != 0);
}

static void those_of_a_loan_stand_in_the_order_of_an_answer(void **)
{
    for (enum screening_finding_code f = 1; f < SCREENING_CODES_N; f++) {
        const struct screening_finding_definition *before = screening_finding_definition_of(f - 1),
                                                  *r = screening_finding_definition_of(f);
        assert_int_equal(r->source == SCREENING_FROM_LOAN, (int)f < SCREENING_LOANS_N);
        if (r->source == SCREENING_FROM_LOAN)
            assert_true(before->level < r->level ||
                        (before->level == r->level && strcmp(before->code, r->code) < 0));
    }
}

static void what_is_filled_in_stays_text(void **)
{
    DEFER(buf_fini) struct buf said = {0};
    const struct bytes         fill[] = {BYTES_LIT("{}%s"), BYTES_LIT("JJ-1")};
    assert_ok(screening_finding_append_message(SCREENING_LOAN_NUMBER, fill, &said));
    assert_true(bytes_eq(buf_bytes(&said), BYTES_LIT("记录的借据编号写作{}%s，按JJ-1计入")));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(each_says_what_it_means_and_who_ends_it),
        cmocka_unit_test(no_reason_is_taken_for_two),
        cmocka_unit_test(those_of_a_loan_stand_in_the_order_of_an_answer),
        cmocka_unit_test(what_is_filled_in_stays_text)};
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
