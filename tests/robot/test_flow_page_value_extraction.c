/* Who is named in what a robot types must not stand in its pictures. */
#include "robot/flow_page_value_extraction.h"

#include "flow_fixture.h"
#include "host/json_ref.h"

static void people_in_an_application_are_covered(void **)
{
    DEFER(json_unref) json_t *names = json_array();
    DEFER(json_unref) json_t *typed =
        json_of("{\"申请\":{\"原告名称\":\"示范银行\",\"标的额\":\"243941.40\",\"被告\":["
                "{\"被告名称\":\"王思远\",\"被告证件类型\":\"居民身份证\","
                "\"被告住所\":\"云汀市建设路283号\"},{\"被告负责人\":\"李宁\"}]}}");
    DEFER(json_unref) json_t *wanted = json_of("[\"王思远\",\"云汀市建设路283号\",\"李宁\"]");
    struct flow_runner        p = {.texts_to_mask = names};
    collect_personal_data_to_mask(&p, BYTES_LIT(""), typed);
    assert_true(json_equal(names, wanted));
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(people_in_an_application_are_covered)};
    RUN_TESTS(tests);
}
