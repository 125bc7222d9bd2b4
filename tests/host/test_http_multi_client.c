/* Requests that are under way together. No wait is measured: a wrong one never ends. */
#include <limits.h>

#include "check.h"
#include "host/http_multi_client.h"

/* A receiver that answers quickly ends a request in its first step, as this address does. */
static void nobody_waits_for_a_request_that_is_over(void **)
{
    enum { ID = 7 };
    DEFER(http_multi_free) struct http_multi_client *many = NULL;
    DEFER(http_answer_fini) struct http_answer       answer = {0};
    const struct http_client_request r = {.method = "GET", .url = "none://", .timeout_ms = 1000};
    int64_t                          id = 0;
    enum gz_err                      how = GZ_OK;
    assert_ok(http_multi_new(&many));
    assert_ok(http_multi_start_request(many, &r, ID));
    do http_multi_wait(many, INT_MAX);
    while (http_multi_next_finished(many, &id, &how, &answer) != GZ_OK);
    assert_int_equal(id, ID);
    assert_int_not_equal(how, GZ_OK);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(nobody_waits_for_a_request_that_is_over)};
    return cmocka_run_group_tests(tests, NULL, NULL);
}
