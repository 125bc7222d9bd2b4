#include "api/operation/alarm_subject_label.h"

#include <stdio.h>
#include <string.h>

#include "api/operation/monitoring_indicator_text.h"
#include "check.h"
#include "compliance/metric_alarm_thresholds.h"
#include "host/json_member.h"
#include "host/json_ref.h"
#include "litigation/deadline/deadline_types.h"

static void assert_words(const char *key, const char *wanted)
{
    DEFER(json_unref) json_t *words = alarm_subject_label(key);
    assert_string_equal(json_string_value(words), wanted);
}

static void keys_get_names_and_other_subjects_stay(void **)
{
    for (enum deadline_code code = 0; code < LAST_DAY_CODES; code++)
        assert_words(deadline_wording(code)->api_name, deadline_wording(code)->label);
    assert_words("witness:folder", "见证进程：数据目录");
    assert_words("reminders:mail_to/2", "待办提醒：收件邮箱 2");
    assert_words("court.sd:8443/log", "court.sd:8443/log");
    assert_words("安全评估", "安全评估");
    assert_words("", "");
}

static void an_indicator_names_its_label(void **)
{
    char key[128];
    (void)snprintf(key, sizeof key, "%s:seal_roots", metric_definition_of(METRIC_EXPIRES)->name);
    DEFER(json_unref) json_t *seen = json_pack("{s:{s:i, s:s}}", key, "last", 60, "level", "none");
    DEFER(json_unref) json_t *rows = indicator_rows_json(seen);
    assert_non_null(strstr(json_member_str(json_array_get(rows, 0), "name"), "：印章根证书"));
}

static void the_fund_is_shown_in_yuan(void **)
{
    DEFER(json_unref) json_t *seen =
        json_pack("{s:{s:i, s:s}}", "fund_yuan", "last", -130000, "level", "none");
    DEFER(json_unref) json_t *rows = indicator_rows_json(seen);
    assert_string_equal(json_member_str(json_array_get(rows, 0), "name"), "风险准备金");
    assert_string_equal(json_member_str(json_array_get(rows, 0), "says"), "-1,300.00 元");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(keys_get_names_and_other_subjects_stay),
        cmocka_unit_test(an_indicator_names_its_label),
        cmocka_unit_test(the_fund_is_shown_in_yuan),
    };
    RUN_TESTS(tests);
}
