/* Finding an operation in the route table: each row is found by its own request, and by none that
 * only resembles it. */
#include "api/route.h"

#include "check.h"
#include "host/json_ref.h"

static const char *find_route_name(enum route_listener door, const char *method, const char *path,
                                   const char *body, struct routed *out)
{
    DEFER(json_unref) json_t *json = json_loads(body, 0, NULL);
    const struct http_request r = {.method = method, .path = bytes_str(path)};
    return route_find(door, &r, json, out) == GZ_OK ? out->route->name : "";
}

/* A template is a path of its own kind: "{id}" is a segment. */
static void assert_found_by_itself(const struct route *route, enum route_listener door)
{
    char          method[8], path[128], word[32] = "", member[32] = "none", body[128];
    struct routed found;
    assert_int_equal(sscanf(route->name, "%7s %127[^:(]", method, path), 2);
    const char *colon = strchr(route->name, ':'), *bracket = strchr(route->name, '(');
    if (colon != NULL) assert_int_equal(sscanf(colon, ":%31[^(]", word), 1);
    if (bracket != NULL) assert_int_equal(sscanf(bracket, "(%31[^)]", member), 1);
    (void)snprintf(body, sizeof body, "{\"act\":\"%s\",\"%s\":1}", word, member);
    assert_string_equal(find_route_name(door, method, path, body, &found), route->name);
    assert_ptr_equal(found.route, route);
}

static void no_row_hides_another(void **)
{
    for (size_t i = 0; i < route_table_n; i++)
        for (unsigned door = 1; door <= route_table[i].doors; door <<= 1)
            if ((route_table[i].doors & door) != 0) assert_found_by_itself(&route_table[i], door);
}

static void names_are_cut_out(void **)
{
    struct routed f;
    assert_string_equal(
        find_route_name(AT_BANK_PAGES, "GET", "/api/suits/S-1/papers/a.pdf", "", &f),
        "GET /api/suits/{id}/papers/{name}");
    assert_true(bytes_eq(f.names[0], BYTES_LIT("S-1")) && bytes_eq(f.names[1], BYTES_LIT("a.pdf")));
    assert_string_equal(
        find_route_name(AT_FILING_API, "GET", "/v1/filings/a/b/certificate", "", &f),
        "GET /v1/filings/{reference*}/certificate");
    assert_true(bytes_eq(f.names[0], BYTES_LIT("a/b")));
}

static void what_resembles_an_operation_is_none(void **)
{
    static const char *const paths[] = {"/api/suits/",
                                        "/api/suits//papers",
                                        "/api/suits/S/paper",
                                        "/api/suits/S/papers/a/b",
                                        "/api/suitsS",
                                        "/api/inbox",
                                        ""};
    struct routed            f;
    for (size_t i = 0; i < COUNT_OF(paths); i++)
        assert_string_equal(find_route_name(AT_BANK_PAGES, "GET", paths[i], "", &f), "");
    assert_string_equal(find_route_name(AT_BANK_PAGES, "POST", "/api/suits", "", &f), "");
    assert_string_equal(
        find_route_name(AT_BANK_SOCKET, "POST", "/control/cases", "{\"act\":\"lis\"}", &f), "");
    assert_string_equal(
        find_route_name(AT_BANK_SOCKET, "POST", "/control/certificates", "{\"all\":false}", &f),
        "POST /control/certificates");
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(no_row_hides_another),
                                       cmocka_unit_test(names_are_cut_out),
                                       cmocka_unit_test(what_resembles_an_operation_is_none)};
    RUN_TESTS(tests);
}
