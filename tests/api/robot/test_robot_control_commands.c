/* The socket for robots of another user takes what robots say, and nothing that people may say. */
#include "api/robot/robot_control_commands.h"

#include <stdio.h>

#include "check.h"

static void assert_refused(struct robot_route_context *site, const char *act, bool is_refused)
{
    struct http_reply         reply = {0};
    const struct http_request r = {
        .method = "POST", .path = BYTES_LIT("/control/robots"), .body = bytes_str(act)};
    const enum gz_err e = robot_handle_robot_socket_request(site, &r, &reply);
    assert_int_equal(e == GZ_DENIED || reply.status == 403, is_refused);
    buf_fini(&reply.body);
}

static void only_robots_are_heard(void **)
{
    DEFER(flow_library_close) struct flow_library *flows = NULL;
    DEFER(buf_fini) struct buf                     why = {0};
    struct robot_route_context                     site = {0};
    assert_ok(flow_library_open("/nowhere", &flows, &why)); /* the program's own */
    site.office.scripts = flows;
    static const char *const of_people[] = {"account", "permission", "collect", "list",
                                            "stop",    "again",      "reply",   "file"};
    for (size_t i = 0; i < COUNT_OF(of_people); i++) {
        char act[64];
        (void)snprintf(act, sizeof act, "{\"act\":\"%s\"}", of_people[i]);
        assert_refused(&site, act, true);
    }
    assert_refused(&site, "{\"act\":\"unknown\"}", false); /* is wrong, not forbidden */
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(only_robots_are_heard)};
    RUN_TESTS(tests);
}
