/* The table of findings holds together. */
#include "litigation/finding.h"

#include "check.h"

static void each_says_what_it_means_and_who_ends_it(void **state)
{
    (void)state;
    for (enum finding f = 0; f < FINDINGS_N; f++) {
        const struct finding_row *r = finding_row(f);
        enum finding              named = FINDINGS_N;
        if (r->says[0] == 0 || r->effect[0] == 0) fail_msg("no sentence: %s", r->code);
        assert_true(r->remedy[0] != 0 || r->level == FINDING_FIXED || f == FINDING_PAPER_MISSING);
        if (r->who != FINDING_BY_PERSON)
            assert_int_equal(r->level == FINDING_NOTICE, r->who == FINDING_BY_REVIEWER);
        assert_int_equal(r->level == FINDING_FIXED, r->who == FINDING_BY_NOBODY);
        assert_true(finding_named(r->source, bytes_str(r->code), &named));
        /* These two are other wordings of the code "form", and are mended in the same way. */
        const bool is_of_form = f == FINDING_PAPER_CHOICE || f == FINDING_PAPER_OWNER;
        assert_int_equal(named, is_of_form ? FINDING_PAPER_FORM : f);
    }
}

/* A decision names the code alone. The papers' rules on periods are told of a file alone, where
 * nobody decides. */
static void no_reason_is_taken_for_two(void **state)
{
    (void)state;
    for (enum finding a = 0; a < FINDINGS_N; a++)
        for (enum finding b = 0; b < FINDINGS_N && finding_row(a)->who == FINDING_BY_PERSON; b++)
            assert_true(a == b || b == FINDING_PAPER_GUARANTEE_OVER ||
                        b == FINDING_PAPER_LIMITATION ||
                        strcmp(finding_row(a)->code, finding_row(b)->code) != 0);
}

static void those_of_a_loan_stand_in_the_order_of_an_answer(void **state)
{
    (void)state;
    for (enum finding f = 1; f < FINDINGS_N; f++) {
        const struct finding_row *before = finding_row(f - 1), *r = finding_row(f);
        assert_int_equal(r->source == FINDING_FROM_LOAN, (int)f < FINDING_LOANS_N);
        if (r->source == FINDING_FROM_LOAN)
            assert_true(before->level < r->level ||
                        (before->level == r->level && strcmp(before->code, r->code) < 0));
    }
}

static void what_is_filled_in_stays_text(void **state)
{
    DEFER(buf_fini) struct buf said = {0};
    const struct bytes         fill[] = {BYTES_LIT("{}%s"), BYTES_LIT("JJ-1")};
    (void)state;
    assert_ok(finding_say(FINDING_LOAN_NUMBER, fill, &said));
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
