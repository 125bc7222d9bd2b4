/* The page of a suit reads the suit once, however many of its parts need it. */
#include "api/litigation/suit/suit_now.h"
#include "app/litigation/motion/cosigned_suit.h"
#include "base/beijing.h"
#include "call_counts.h"

#define LISTING "FROM filing WHERE suit_id"

static void open_page(struct sued *x)
{
    DEFER(suit_view_fini) struct suit_view v = {0};
    DEFER(json_unref) json_t              *page = NULL;
    struct page_call                       call = {.who = x->officer,
                                                   .permit.act = ACT_SUIT_READ,
                                                   .now = beijing_midnight(day_of_text(x->today))};
    publish_all(x);
    call_counts_reset();
    assert_ok(suit_view_open(&x->l, &call.permit, BYTES_LIT("S"), call.now, &v, &call.why));
    assert_ok(suit_view_json(&x->l, &call.who, &v, &page));
    assert_ok(suit_now_set(&x->l, &call, &v, page));
    print_message("%zu statements, %zu listings of filings, %zu decryptions of the suit\n",
                  count_statements(""), count_statements(LISTING), count_decryptions("S"));
}

static void a_registered_suit_is_read_once(void **state)
{
    open_page(sued_open(state));
    assert_int_equal(count_statements(LISTING), 1);
    assert_int_equal(count_decryptions("S"), 1);
}

static void a_received_suit_is_read_once(void **state)
{
    file_suit(*state, "{}");
    open_page(*state);
    assert_int_equal(count_statements(LISTING), 1);
    assert_int_equal(count_decryptions("S"), 1);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {SUED_TEST(a_registered_suit_is_read_once),
                                       SUED_TEST(a_received_suit_is_read_once)};
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    fonts_close(&sued_fonts);
    return failed != 0;
}
