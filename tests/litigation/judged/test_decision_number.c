/* Papers of other cases that have no plain heading. All people are invented. */
#include "litigation/judged/decision_number.h"

#include "check.h"

static bool passes(const char *text, enum docket_entry_code code)
{
    DEFER(buf_fini) struct buf        why = {0};
    const struct judgment_heading     head = judgment_heading_read(bytes_str(text));
    const struct decision_number_case c = {"（2026）鲁9902民初100号", &(struct docket){0},
                                           judgment_heading_names_party(&head, "张三")};
    return decision_number_check(&head, code, &c, &why) == GZ_OK;
}

static void a_stamp_above_the_title_hides_no_number(void **state)
{
    (void)state;
    assert_false(passes("送达被告\n民事判决书\n（2026）鲁9902民初999号\n原告", DOCKET_DECISION));
    assert_true(passes("送达被告\n民事判决书\n（2026）鲁9902民初100号\n原告", DOCKET_DECISION));
}

static void a_longer_name_is_another_person(void **state)
{
    (void)state;
    assert_false(passes("裁定书（2025）鲁9902执77号\n被告：张三丰，男", DOCKET_DECISION));
    assert_true(passes("裁定书（2025）鲁9902执77号\n被告：张三，男", DOCKET_DECISION));
}

static void an_appeals_paper_names_the_case_or_a_defendant(void **state)
{
    (void)state;
    assert_false(passes("调解书（2026）鲁99民终9号\n上诉人：王五。", DOCKET_APPEAL_DECISION));
    assert_true(passes("调解书（2026）鲁99民终9号\n上诉人：张三。", DOCKET_APPEAL_DECISION));
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_stamp_above_the_title_hides_no_number),
        cmocka_unit_test(a_longer_name_is_another_person),
        cmocka_unit_test(an_appeals_paper_names_the_case_or_a_defendant),
    };
    RUN_TESTS(tests);
}
