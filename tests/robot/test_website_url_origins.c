/* The origins of an account are compared with what a browser calls them, letter by letter. */
#include "robot/website_url_origins.h"

#include "check.h"
#include "host/json_ref.h"

static void expect_origins(const char *home, const char *others, const char *wanted)
{
    DEFER(json_unref) json_t *account = json_pack("{s:s, s:s*}", "地址", home, "其他地址", others);
    DEFER(json_unref) json_t *found = website_origins_of_robot_account(account);
    char                     *text = json_dumps(found, JSON_COMPACT);
    assert_string_equal(text, wanted);
    free(text);
}

static void origins_are_written_as_a_browser_does(void **)
{
    expect_origins("http://10.1.2.3:8080/xd/", NULL, "[\"http://10.1.2.3:8080\"]");
    expect_origins("HTTP://XD.Bank:80?a=/b", "", "[\"http://xd.bank\"]");
    expect_origins("https://u:p@[::1]:443#x", NULL, "[\"https://[::1]\"]");
    expect_origins("https://a:80", " http://b/x,  http://c:443 ",
                   "[\"https://a:80\",\"http://b\",\"http://c:443\"]");
}

static void what_is_no_site_is_left_out(void **)
{
    expect_origins("http://a/", "b.bank file:///etc * null", "[\"http://a\"]");
    expect_origins("http://a/@b", "http://c?@d", "[\"http://a\",\"http://c\"]");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(origins_are_written_as_a_browser_does),
                                       cmocka_unit_test(what_is_no_site_is_left_out)};
    RUN_TESTS(tests);
}
