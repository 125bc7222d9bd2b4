/* The page of a suit reads the suit once, however many of its parts need it. */
#include "api/litigation/progress/suit_progress_page.h"
#include "api/litigation/progress/deadline_page.h"
#include "api/litigation/progress/decided_suit_page.h"
#include "api/litigation/suit/motion_page.h"
#include "api/litigation/suit/next_steps_panel.h"
#include "api/litigation/suit/document_stamping_page.h"
#include "api/litigation/suit/suit_page.h"
#include "api/litigation/suit_list_page.h"
#include "app/litigation/motion/cosigned_suit.h"
#include "app/litigation/settings_shelf.h"
#include "base/beijing.h"
#include "call_counts.h"
#include "host/http_call.h"

#define LISTING "FROM filing WHERE suit_id"

/* Most statements read the loan's records, so the bounds hold for the fixture's loan only. */
static void assert_page_reads_once(struct sued *x, size_t statements_max)
{
    DEFER(suit_view_fini) struct suit_view v = {0};
    DEFER(json_unref) json_t              *page = NULL;
    struct page_call                       call = {.who = x->officer,
                                                   .permit.act = ACT_SUIT_READ,
                                                   .now = beijing_midnight(day_of_text(x->today))};
    publish_all(x);
    call_counts_reset();
    assert_ok(suit_view_open(&x->l, &call.permit, BYTES_LIT("S"), call.now, &v, &call.why));
    assert_ok(suit_view_prepare_page(&x->l, &call.who, &v));
    assert_ok(suit_view_json(&x->l, &v, &page));
    assert_ok(next_steps_panel_add_to_page(&x->l, &call, &v, page));
    print_message("%zu statements, %zu listings of filings, %zu decryptions of the suit\n",
                  count_statements(""), count_statements(LISTING), count_decryptions("S"));
    assert_int_equal(count_statements(LISTING), 1);
    assert_int_equal(count_decryptions("S"), 1);
    assert_in_range(count_statements(""), 1, statements_max);
}

static void a_suit_that_is_not_filed_is_read_once(void **state)
{
    approve_suit(*state, "{}");
    assert_page_reads_once(*state, 260);
}

static void a_registered_suit_is_read_once(void **state)
{
    assert_page_reads_once(sued_open(state), 105);
}

static void a_received_suit_is_read_once(void **state)
{
    file_suit(*state, "{}");
    assert_page_reads_once(*state, 105);
}

/* The routes that the case page asks after the suit itself. */
static void the_other_routes_read_it_once(void **state)
{
    struct sued                    *x = sued_open(state);
    struct case_site                site = {0};
    struct litigation_pages_context page = {.bank = x->l.bank, .site = &site};
    struct stamping_page_context    seals;
    const struct {
        const char              *name;
        const struct page_route *routes;
        void                    *ctx;
    } all[] = {
        {"GET /api/suits/{id}/timeline", progress_page_routes, &page},
        {"GET /api/suits/{id}/days", deadline_page_routes, &page},
        {"GET /api/suits/{id}/judged", decided_suit_page_routes, &page},
        {"GET /api/suits/{id}/motions", motion_routes, &page},
        {"GET /api/suits/{id}/facts", suit_page_routes, &site},
        {"GET /api/seals/{reference}", seal_routes, &seals},
    };
    DEFER(buf_fini) struct buf why = {0};
    struct litigation_context  common = {.bank = x->l.bank, .has_court = true};
    court_enters(x, "decision", "2025-03-18", ",'result':'judgment'");
    publish_all(x);
    assert_ok(settings_shelf_open(x->l.bank, x->l.db, x->settings, &common.settings_store));
    fixture_open_pool(&x->loan.b->f);
    assert_ok(litigation_pool_new(&common, &site.pool, &why));
    assert_ok(suit_list_cache_new(x->l.bank, &page.board));
    stamping_page_init(&seals, &page);
    assert_ok(scan_batch_queue_new(site.pool, &seals.scan_batches));
    for (size_t i = 0; i < COUNT_OF(all); i++) {
        DEFER(json_unref) json_t *answer = NULL;
        const struct page_route  *route = all[i].routes;
        struct http_call          http = {0};
        struct http_request       request = {.method = "GET", .internal = &http};
        struct page_call          call = {.request = &request,
                                          .who = x->officer,
                                          .permit.act = ACT_SUIT_READ,
                                          .path_values = &BYTES_LIT("S"),
                                          .now = beijing_midnight(day_of_text(x->today))};
        while (strcmp(route->route, all[i].name) != 0) route++;
        call_counts_reset();
        assert_ok(route->handler(all[i].ctx, &call, &answer));
        print_message("%s: %zu listings, %zu decryptions\n", all[i].name, count_statements(LISTING),
                      count_decryptions("S"));
        assert_int_equal(count_statements(LISTING), 1);
        assert_int_equal(count_decryptions("S"), 1);
    }
    stamping_page_fini(&seals);
    suit_list_cache_free(&page.board);
    litigation_pool_free(&site.pool);
    settings_shelf_close(&common.settings_store);
}

int main(int argc, char **argv)
{
    const struct CMUnitTest tests[] = {
        SUED_TEST(a_suit_that_is_not_filed_is_read_once), SUED_TEST(a_registered_suit_is_read_once),
        SUED_TEST(a_received_suit_is_read_once), SUED_TEST(the_other_routes_read_it_once)};
    assert(argc > 1);
    if (!sued_prepare(argv)) return 1;
    const int failed = cmocka_run_group_tests(tests, NULL, NULL);
    fonts_close(&sued_fonts);
    return failed != 0;
}
