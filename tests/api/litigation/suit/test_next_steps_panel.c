/* Staff answer a court's request to supplement on the page of the suit. */
#include "api/litigation/suit/next_steps_panel.h"

#include "app/litigation/motion/cosigned_suit.h"
#include "base/beijing.h"

#define KEY "court/S/0/0"

static struct page_call call_of(const struct sued *x, const json_t *body)
{
    return (struct page_call){.who = x->officer,
                              .permit.act = ACT_SUIT_READ,
                              .body = body,
                              .now = beijing_midnight(day_of_text(x->today))};
}

static enum gz_err send_answer(struct sued *x, const char *quoted)
{
    DEFER(suit_view_fini) struct suit_view v = {0};
    DEFER(json_unref) json_t              *body = json_of_quoted(quoted);
    struct page_call                       call = call_of(x, body);
    assert_ok(suit_view_open(&x->l, &call.permit, BYTES_LIT("S"), call.now, &v, &call.why));
    const enum gz_err e = draft_problem_store_staff_response(&x->l, &call, &v);
    buf_fini(&call.why);
    return e;
}

/* NULL: the page has no such text. */
static void assert_page(struct sued *x, const char *path, const char *expected)
{
    DEFER(suit_view_fini) struct suit_view v = {0};
    DEFER(json_unref) json_t              *page = NULL;
    struct page_call                       call = call_of(x, NULL);
    assert_ok(suit_view_open(&x->l, &call.permit, BYTES_LIT("S"), call.now, &v, &call.why));
    assert_ok(suit_view_prepare_page(&x->l, &call.who, &v));
    assert_ok(suit_view_json(&x->l, &v, &page));
    assert_ok(next_steps_panel_add_to_page(&x->l, &call, &v, page));
    const char *shown = json_string_value(json_path_get(page, path));
    if (expected == NULL) assert_null(shown);
    else assert_string_equal(shown == NULL ? "" : shown, expected);
}

static void a_demand_is_explained_and_the_answer_taken_back(void **state)
{
    struct sued *x = *state;
    file_suit(x, "{}");
    court_sets(x, "{'state':'supplement_due','supplement':{'due_by':'2025-03-30',"
                  "'reasons':[{'code':'other','detail':'缺少借据'}]}}");
    publish_all(x);
    assert_page(x, "now/demands/0/key", KEY);
    assert_page(x, "now/due", "2025-03-30");

    assert_int_equal(send_answer(x, "{'act':'mended','demand':'" KEY "'}"), GZ_CONFLICT);
    assert_int_equal(send_answer(x, "{'act':'explain','demand':'" KEY "'}"), GZ_MALFORMED);
    assert_int_equal(send_answer(x, "{'act':'explain','demand':'x','why':'见证据'}"), GZ_CONFLICT);
    assert_page(x, "now/title", "法院要求补正 1 项");

    assert_ok(send_answer(x, "{'act':'explain','demand':'" KEY "','why':'见证据二'}"));
    assert_page(x, "now/demands/0/answer/why", "见证据二");
    assert_page(x, "now/title", "法院要求补正 1 项，已全部答复");

    assert_ok(send_answer(x, "{'act':'undo','demand':'" KEY "'}"));
    assert_page(x, "now/demands/0/answer/why", NULL);
}

static void a_demand_for_a_file_is_not_answered_by_a_click(void **state)
{
    struct sued *x = *state;
    file_suit(x, "{}");
    court_sets(x, "{'state':'supplement_due','supplement':{'due_by':'2025-03-30',"
                  "'reasons':[{'code':'evidence_unreadable','detail':'借据模糊'}]}}");
    publish_all(x);
    assert_page(x, "now/demands/0/acts/0/name", "在“证据”中替换文件");
    assert_int_equal(send_answer(x, "{'act':'again','demand':'" KEY "','way':'again'}"),
                     GZ_MALFORMED);
    assert_int_equal(send_answer(x, "{'act':'again','demand':'" KEY "','way':'reseal'}"),
                     GZ_MALFORMED);
    assert_page(x, "now/title", "法院要求补正 1 项");
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {SUED_TEST(a_demand_is_explained_and_the_answer_taken_back),
                                       SUED_TEST(a_demand_for_a_file_is_not_answered_by_a_click)};
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    fonts_close(&sued_fonts);
    return failed != 0;
}
