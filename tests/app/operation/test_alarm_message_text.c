/* The words of a message about alarms. */
#include "app/operation/alarm_message_text.h"

#include "check.h"
#include "compliance/user_roles.h"

static void a_digest_counts_what_does_not_fit(void **)
{
    DEFER(buf_fini) struct buf      subject = {0}, text = {0};
    const struct alarm              away = {ALARM_COURT_AWAY, "court-high", .level = ALARM_ORANGE};
    const struct alarm_digest_entry line = {&away, 1U << ROLE_OPERATOR | 1U << ROLE_CHIEF, true};
    const struct alarm_digest_entry lines[] = {line, line, line};
    const struct alarm_digest       d = {"https://b.example", lines, COUNT_OF(lines), 400};
    assert_ok(alarm_digest_write(&d, &subject, &text));
    assert_true(
        bytes_eq(buf_bytes(&subject), BYTES_LIT("固证告警【橙】成员或法院无响应，等 3 项")));
    assert_ok(buf_add_byte(&text, 0));
    assert_string_equal(
        (const char *)text.p,
        "固证告警 3 项\n\n【橙】成员或法院无响应（court_away court-high）\n"
        "尚无人处理。请运维岗、负责人办理：联系该机构；其余各方达到门限时不影响固证\n"
        "https://b.example/alarms?code=court_away\n\n"
        "另有 2 项：https://b.example/alarms\n");
}

static void the_court_names_commands_instead_of_links(void **)
{
    DEFER(buf_fini) struct buf      subject = {0}, text = {0};
    const struct alarm              away = {ALARM_COURT_AWAY, "court-high", .level = ALARM_ORANGE};
    const struct alarm_digest_entry line = {&away, 1U << ROLE_OPERATOR, false};
    const struct alarm_digest_entry lines[] = {line, line, line};
    const struct alarm_digest       d = {NULL, lines, COUNT_OF(lines), 400};
    assert_ok(alarm_digest_write(&d, &subject, &text));
    assert_ok(buf_add_byte(&text, 0));
    assert_string_equal(
        (const char *)text.p,
        "固证告警（受理平台） 3 项\n\n【橙】成员或法院无响应（court_away court-high）\n"
        "请运维岗办理：联系该机构；其余各方达到门限时不影响固证\n\n"
        "另有 2 项：在受理平台的主机上用 guzheng alarm list 查看，"
        "用 guzheng alarm note 登记处理情况\n");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_digest_counts_what_does_not_fit),
                                       cmocka_unit_test(the_court_names_commands_instead_of_links)};
    RUN_TESTS(tests);
}
