/* Which values of an answer get their released wording back, and which stay as they are. */
#include "api/legacy_client_captions.h"

#include <string.h>

#include "check.h"
#include "host/json_ref.h"

static void assert_restored(const char *current, const char *released)
{
    DEFER(json_unref) json_t *answer = json_loads(current, 0, NULL);
    DEFER(json_unref) json_t *expected = json_loads(released, 0, NULL);
    bool                      is_changed = false;
    assert_ok(legacy_captions_substitute_in_json(answer, &is_changed));
    if (!json_equal(answer, expected)) fail_msg("%s did not become %s", current, released);
    assert_int_equal(is_changed, strcmp(current, released) != 0);
}

static void assert_kept(const char *answer)
{
    assert_restored(answer, answer);
}

static void captions_are_found_at_any_depth(void **state)
{
    (void)state;
    assert_restored("{\"costs\":{\"acts\":[{\"name\":\"添加费用\"},{\"name\":\"删除\"}]}}",
                    "{\"costs\":{\"acts\":[{\"name\":\"加一笔费用\"},{\"name\":\"删去\"}]}}");
    assert_restored("{\"reason\":\"债权已转让\"}", "{\"reason\":\"债权已经转让\"}");
}

static void the_place_decides_between_two_released_captions(void **state)
{
    (void)state;
    assert_restored("{\"rows\":{\"acts\":{\"name\":\"起草保证人催告函\"}}}",
                    "{\"rows\":{\"acts\":{\"name\":\"写给保证人的通知\"}}}");
    assert_restored("{\"demands\":{\"acts\":{\"name\":\"起草保证人催告函\"}}}",
                    "{\"demands\":{\"acts\":{\"name\":\"写保证人催告\"}}}");
}

static void a_judgments_forms_keep_their_released_fields(void **state)
{
    (void)state;
    assert_restored(
        "{\"stages\":[{\"acts\":[{\"fields\":[{\"key\":\"damages\"},{\"key\":\"bases\"},"
        "{\"key\":\"max.2\"},{\"key\":\"max_principal.2\"}]}]}]}",
        "{\"stages\":[{\"acts\":[{\"fields\":[{\"key\":\"max.2\"}]}]}]}");
    assert_kept("{\"acts\":[{\"fields\":[{\"key\":\"damages\"}]}]}");
}

static void figures_and_names_are_copied(void **state)
{
    (void)state;
    assert_restored("{\"points\":[{\"value\":\"12 种均已提交\"}]}",
                    "{\"points\":[{\"value\":\"12 种都有\"}]}");
    assert_restored("{\"findings\":{\"reason\":\"借据J{}1自9月1日起各期利息均未足额归还\"}}",
                    "{\"findings\":{\"reason\":\"借据J{}1自9月1日起每期少还一部分利息\"}}");
}

static void other_members_and_longer_texts_stay(void **state)
{
    (void)state;
    assert_kept("{\"name\":\"删除\",\"facts\":{\"name\":\"删除\"},\"acts\":{\"e\":\"删除\"}}");
    assert_kept("{\"history\":[{\"reason\":\"债权已转让\"}],\"\":{\"\":\"删除\"}}");
    assert_kept("{\"reason\":\"债权已转让给他人\",\"points\":{\"value\":\"5 种均已提交了\"}}");
    assert_kept("{\"points\":{\"value\":\"\"},\"acts\":{\"name\":7}}");
    assert_kept("{\"forms\":[{\"act\":{\"name\":\"修改原告\"}}]}");
    assert_kept("[\"删除\"]");
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(captions_are_found_at_any_depth),
        cmocka_unit_test(the_place_decides_between_two_released_captions),
        cmocka_unit_test(a_judgments_forms_keep_their_released_fields),
        cmocka_unit_test(figures_and_names_are_copied),
        cmocka_unit_test(other_members_and_longer_texts_stay)};
    RUN_TESTS(tests);
}
