/* What the engine's answers mean; a server in its place gives them. */
#include "consortium/engine.h"

#include <stdio.h>

#include "check.h"
#include "host/host.h"
#include "host/http_server.h"

static const char *answer;

static enum gz_err give(void *, const struct http_request *, struct http_reply *reply)
{
    reply->content_type = "application/json";
    return buf_add_str(&reply->body, answer);
}

static void a_submission_is_taken_only_with_code_0(void **)
{
    static const struct {
        const char *answer;
        enum gz_err error;
    } cases[] = {
        {"{\"result\":{\"code\":0,\"data\":\"\",\"log\":\"\",\"hash\":\"AB\"}}", GZ_OK},
        {"{\"result\":{\"code\":5,\"data\":\"\",\"log\":\"\",\"hash\":\"AB\"}}", GZ_DENIED},
        {"{\"error\":{\"code\":-32603,\"data\":\"tx already exists in cache\"}}", GZ_OK},
        {"{\"error\":{\"code\":-32603,\"data\":\"mempool is full\"}}", GZ_BUSY},
        {"not JSON", GZ_BUSY},
    };
    static const struct http_route routes[] = {{"POST", "/", give, 0}};
    const struct http_options      o = {.threads = 1, .routes = routes, .routes_n = 1};
    struct http_server            *server = NULL;
    struct engine                 *engine = NULL;
    char                           url[64];
    log_set_level(LOG_ALARM);
    assert_ok(http_server_open(&o, &server));
    (void)snprintf(url, sizeof url, "http://127.0.0.1:%u", http_server_port(server));
    assert_ok(engine_open(url, &engine));
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        answer = cases[i].answer;
        assert_err(engine_send(engine, BYTES_LIT("submission")), cases[i].error);
    }
    engine_close(&engine);
    http_server_close(&server);
}

int main(void)
{
    const struct CMUnitTest tests[] = {cmocka_unit_test(a_submission_is_taken_only_with_code_0)};
    RUN_TESTS(tests);
}
