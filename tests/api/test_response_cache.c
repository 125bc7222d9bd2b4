/* Requests that wait for one cached response share a check of its version, and polls do not wait.
 */
#include <sched.h>

#include "api/response_cache.h"
#include "check.h"

enum { WAITERS = 8 };

static struct response_cache cache;
static _Atomic unsigned      checks;
static _Atomic uint8_t       source;
static uint64_t              first_check_lasts_until; /* so many requests have arrived */
static unsigned              failing_check;
static _Atomic bool          is_build_held, is_building;

static enum gz_err read_version(void *seen, struct hasher *version)
{
    *(uint8_t *)seen = source;
    cache_version_add_number(version, *(uint8_t *)seen);
    const unsigned number = ++checks;
    while (cache.arrivals < first_check_lasts_until) (void)sched_yield();
    return number == failing_check ? GZ_BUSY : GZ_OK;
}

static enum gz_err build_response(void *seen, struct account_id_filter *, struct buf *out)
{
    is_building = true;
    while (is_build_held) (void)sched_yield();
    return buf_add_byte(out, *(uint8_t *)seen);
}

/* The answer is 0 after an error. */
static uint8_t get_response(bool is_poll)
{
    DEFER(buf_fini) struct buf           text = {0};
    const struct permission_request      permit = {.unit = ""};
    const struct cached_response_request q = {.route_key = BYTES_LIT("page"),
                                              .permit = &permit,
                                              .is_poll = is_poll,
                                              .ctx = &(uint8_t){0},
                                              .read_version = read_version,
                                              .build = build_response};
    struct hash                          digest;
    const enum gz_err                    e = response_cache_get(&cache, &q, &text, &digest);
    return e == GZ_OK ? text.p[0] : 0;
}

static void *ask(void *answer)
{
    *(uint8_t *)answer = get_response(false);
    return NULL;
}

/* The source changes during a first request's check, and then the waiters arrive. Returns how many
 * of them see the change. None may get the old response. */
static int ask_during_check(unsigned failing)
{
    pthread_t threads[1 + WAITERS];
    uint8_t   answers[1 + WAITERS];
    int       current = 0;
    response_cache_init(&cache);
    checks = 0;
    source = 'a';
    failing_check = failing;
    first_check_lasts_until = 1 + WAITERS;
    for (size_t i = 0; i <= WAITERS; i++) {
        assert_int_equal(pthread_create(&threads[i], NULL, ask, &answers[i]), 0);
        while (checks == 0) (void)sched_yield();
        source = 'b';
    }
    for (size_t i = 0; i <= WAITERS; i++) {
        assert_int_equal(pthread_join(threads[i], NULL), 0);
        if (i == 0) continue; /* It may already get the waiters' response. */
        assert_int_not_equal(answers[i], 'a');
        current += answers[i] == 'b';
    }
    source = 'c';
    (void)ask(answers);
    assert_int_equal(answers[0], 'c');
    response_cache_fini(&cache);
    return current;
}

static void waiters_share_one_check(void **)
{
    assert_int_equal(ask_during_check(0), WAITERS);
    assert_int_equal(checks, 3);
}

static void a_failed_check_is_not_shared(void **)
{
    assert_int_equal(ask_during_check(2), WAITERS - 1);
    assert_int_equal(checks, 4);
}

/* A poll that waited for the held build would never return. */
static void a_poll_gets_the_last_response_during_a_rebuild(void **)
{
    pthread_t opened_page;
    uint8_t   answer = 0;
    response_cache_init(&cache);
    first_check_lasts_until = failing_check = 0;
    source = 'a';
    assert_int_equal(get_response(true), 'a');
    source = 'b';
    is_building = false;
    is_build_held = true;
    assert_int_equal(pthread_create(&opened_page, NULL, ask, &answer), 0);
    while (!is_building) (void)sched_yield();
    assert_int_equal(get_response(true), 'a');
    is_build_held = false;
    assert_int_equal(pthread_join(opened_page, NULL), 0);
    assert_int_equal(answer, 'b');
    source = 'c';
    assert_int_equal(get_response(true), 'c');
    response_cache_fini(&cache);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(waiters_share_one_check), cmocka_unit_test(a_failed_check_is_not_shared),
        cmocka_unit_test(a_poll_gets_the_last_response_during_a_rebuild)};
    RUN_TESTS(tests);
}
