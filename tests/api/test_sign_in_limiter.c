/* How many attempts may wait at the gate, and whom a full or blocked way does not keep out. */
#include "api/sign_in_limiter.h"

#include <pthread.h>
#include <sched.h>

#include "check.h"

enum { CROWD = 12, PHONE_PLACES = 3, OFFICE = 77 };

static _Atomic int refused, admitted;

/* Returns the status of the gate's own refusal, or 0. */
static int attempt(enum sign_in_method way, uint64_t network, enum gz_err checked)
{
    struct rate_limited_sign_in pass = {way, network, .now = {1000, 0}};
    struct http_reply           reply = {0};
    if (sign_in_limiter_admit_attempt(&pass, &reply) == GZ_OK)
        (void)!sign_in_limiter_finish_attempt(&pass, checked, &reply);
    buf_fini(&reply.body);
    return reply.status;
}

static void *attempt_in_crowd(void *network)
{
    if (attempt(SIGN_IN_PHONE_PASSWORD, *(uint64_t *)network, GZ_OK) == 429) refused++;
    else admitted++;
    return NULL;
}

static void a_crowd_is_refused_at_once_and_keeps_out_no_other(void **)
{
    struct rate_limited_sign_in first = {SIGN_IN_PHONE_PASSWORD, 1, .now = {1000, 0}};
    struct http_reply           reply = {0};
    pthread_t                   threads[CROWD + 2];
    uint64_t                    networks[CROWD + 2];
    assert_int_equal(attempt(SIGN_IN_PHONE_PASSWORD, OFFICE, GZ_OK), 0);
    assert_ok(sign_in_limiter_admit_attempt(&first, &reply));
    for (int i = 0; i < CROWD + 2; i++) {
        /* The last two come once the places are full. One place is left for a known network. */
        while (i == CROWD && refused < CROWD + 1 - PHONE_PLACES) (void)sched_yield();
        networks[i] = i < CROWD ? 100 + (uint64_t)i : OFFICE;
        assert_int_equal(pthread_create(&threads[i], NULL, attempt_in_crowd, &networks[i]), 0);
    }
    while (refused < CROWD + 2 - PHONE_PLACES) (void)sched_yield();
    assert_int_equal(attempt(SIGN_IN_NAMED_STAFF, 1, GZ_OK), 0);
    assert_int_equal(attempt(SIGN_IN_PHONE_TICKET, 1, GZ_OK), 0);
    assert_int_equal(admitted, 0);
    assert_ok(sign_in_limiter_finish_attempt(&first, GZ_OK, &reply));
    for (int i = 0; i < CROWD + 2; i++) assert_int_equal(pthread_join(threads[i], NULL), 0);
    assert_int_equal(admitted, PHONE_PLACES);
}

static void a_good_ticket_enters_from_a_network_that_waits(void **)
{
    for (int i = 0; i < 60; i++) {
        assert_int_equal(attempt(SIGN_IN_PARTY_CODE, 5, GZ_DENIED), 0);
        assert_int_equal(attempt(SIGN_IN_PARTY_TICKET, 5, GZ_DENIED), 0);
    }
    assert_int_equal(attempt(SIGN_IN_PARTY_CODE, 5, GZ_OK), 429);
    assert_int_equal(attempt(SIGN_IN_PARTY_TICKET, 5, GZ_DENIED), 429);
    assert_int_equal(attempt(SIGN_IN_PARTY_TICKET, 5, GZ_OK), 0);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test(a_crowd_is_refused_at_once_and_keeps_out_no_other),
        cmocka_unit_test(a_good_ticket_enters_from_a_network_that_waits),
    };
    return cmocka_run_group_tests(tests, NULL, NULL) != 0;
}
