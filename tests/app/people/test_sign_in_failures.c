/* Failed sign-ins by network: who waits for how long, and what a full table forgets. */
#include "app/people/sign_in_failures.h"

#include "check.h"
#include "host/client_ip_network.h"

static const struct failure_limit limit = {3, 100};
static struct sign_in_failures    failures;

static uint64_t network(const char *address)
{
    return client_ip_network_id(bytes_str(address));
}

static void fail_at(uint64_t from, int64_t now_s)
{
    sign_in_failures_add(&failures, limit, from, now_s);
}

static void one_subscriber_is_one_network(void **)
{
    assert_true(network("2001:db8:1:2::1") == network("2001:DB8:1:2:aaaa:bbbb:cccc:dddd"));
    assert_true(network("2001:db8:1:2::1") != network("2001:db8:1:3::1"));
    assert_true(network("192.0.2.7") == network("::ffff:192.0.2.7"));
    assert_true(network("192.0.2.7") == network("192.0.2.7:50123"));
    assert_true(network("::ffff:192.0.2.7") != network("::ffff:192.0.2.8"));
    assert_true(network("") == 0 && network("cafe") == 0);
}

static void the_window_slides_and_the_wait_ends(void **)
{
    fail_at(1, 1000), fail_at(1, 1090), fail_at(1, 1100);
    assert_int_equal(sign_in_failures_wait_s(&failures, 1, 1100), 0);
    fail_at(1, 1110);
    assert_int_equal(sign_in_failures_wait_s(&failures, 1, 1110), 100);
    assert_int_equal(sign_in_failures_wait_s(&failures, 2, 1110), 0);
    fail_at(1, 1200);
    assert_int_equal(sign_in_failures_wait_s(&failures, 1, 1209), 1);
    fail_at(1, 1210);
    assert_int_equal(sign_in_failures_wait_s(&failures, 1, 1210), 0);
}

static void nobody_waits_without_a_gateway(void **)
{
    for (int i = 0; i < 10; i++) fail_at(0, 2000);
    assert_int_equal(sign_in_failures_wait_s(&failures, 0, 2000), 0);
}

static void many_networks_do_not_free_one_that_waits(void **)
{
    for (unsigned i = 0; i < limit.failures; i++) fail_at(1, 3000);
    for (uint64_t other = 2; other < 2 * FAILING_NETWORKS_MAX; other++) fail_at(other, 3001);
    assert_int_equal(sign_in_failures_wait_s(&failures, 1, 3001), 99);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(one_subscriber_is_one_network),
        cmocka_unit_test(the_window_slides_and_the_wait_ends),
        cmocka_unit_test(nobody_waits_without_a_gateway),
        cmocka_unit_test(many_networks_do_not_free_one_that_waits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
