/* Which sites are on this very machine: by where an address leads, not by what it looks like. No
 * name here has to be looked up. */
#include "robot/loopback_host_detection.h"

#include "check.h"

static void addresses_of_this_machine_are_known(void **)
{
    static const char *const own[] = {"127.0.0.1", "127.9.8.7", "::1", "[::1]", "::ffff:127.0.0.1"};
    static const char *const others[] = {"10.1.2.3", "128.0.0.1", "::2",       "::ffff:10.1.2.3",
                                         "0.0.0.0",  "",          "localhost", "127.0.0.1.cn"};
    for (size_t i = 0; i < COUNT_OF(own); i++)
        if (!is_loopback_ip_text(bytes_str(own[i]))) fail_msg("%s", own[i]);
    for (size_t i = 0; i < COUNT_OF(others); i++)
        if (is_loopback_ip_text(bytes_str(others[i]))) fail_msg("%s", others[i]);
}

static void a_url_is_judged_by_its_host(void **)
{
    static const char *const own[] = {"http://127.0.0.1:8800/wsla/", "https://[::1]:1/",
                                      "http://localhost/x",          "http://a.LocalHost:1",
                                      "http://u:p@127.0.0.1/",       "http://127.0.0.1?a=10.1.2.3"};
    static const char *const others[] = {"http://10.1.2.3/127.0.0.1/",
                                         "http://127.0.0.1:80@10.1.2.3/",
                                         "http://10.1.2.3#localhost",
                                         "http://10.1.2.3?@127.0.0.1",
                                         "http://127.0.0.1@10.1.2.3/",
                                         "127.0.0.1",
                                         "http://[::2]/",
                                         "http://"};
    for (size_t i = 0; i < COUNT_OF(own); i++)
        if (!url_host_is_loopback(bytes_str(own[i]))) fail_msg("%s", own[i]);
    for (size_t i = 0; i < COUNT_OF(others); i++)
        if (url_host_is_loopback(bytes_str(others[i]))) fail_msg("%s", others[i]);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(addresses_of_this_machine_are_known),
                                       cmocka_unit_test(a_url_is_judged_by_its_host)};
    RUN_TESTS(tests);
}
