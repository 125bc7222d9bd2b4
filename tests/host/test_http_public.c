/* The limits of a server that strangers can reach: deadlines, and memory for bodies. */
#include "host/http_connection.h"
#include "host/http_public.h"

#include <arpa/inet.h>
#include <poll.h>
#include <stdio.h>
#include <sys/socket.h>
#include <unistd.h>

#include "check.h"
#include "host/host.h"

enum { GRACE_MS = 200, STEP_MS = 20, PATIENCE_MS = 20000, MEGABYTE = 1024 * 1024 };

static struct http_server *server;
static _Atomic int         answers_over, turns_begun;
static _Atomic bool        is_held;
static struct http_connection *_Atomic last_connection;

static void count_over(void *)
{
    answers_over++;
}

static enum gz_err answer_done(void *, const struct http_request *r, struct http_reply *reply)
{
    const char *caller = http_query(r, "caller");
    if (caller != NULL && !http_take_turn(r, (uint8_t)caller[0])) return GZ_OK;
    turns_begun += caller != NULL;
    while (caller != NULL && caller[0] == 'a' && is_held) (void)usleep(1000);
    last_connection = http_connection_of(r->internal);
    if (http_query(r, "large") != NULL) TRY(buf_addf(&reply->body, "%*s", 19 * MEGABYTE, ""));
    http_when_over(r, count_over, NULL);
    if (http_query(r, "slow") != NULL) (void)usleep(1500 * 1000); /* past deadline and sweep */
    return buf_add_str(&reply->body, "done");
}

static int open_server(int64_t grace_ms)
{
    static const struct http_route routes[] = {{"POST", "/", answer_done, 0}};
    const struct http_options      o = {.address = "127.0.0.1",
                                        .threads = 2,
                                        .grace_ms = grace_ms,
                                        .routes = routes,
                                        .routes_n = 1};
    answers_over = 0;
    return http_server_open(&o, &server) != GZ_OK;
}

static int close_server(void **)
{
    is_held = false;
    http_server_close(&server);
    return 0;
}

/* Returns the socket, on which `sent` bytes of the body have gone out. */
static int begin_post(const char *target, size_t declared, size_t sent)
{
    static const char        zeros[MEGABYTE];
    char                     head[128];
    const int                fd = socket(AF_INET, SOCK_STREAM | SOCK_CLOEXEC, 0);
    const struct sockaddr_in to = {.sin_family = AF_INET,
                                   .sin_port = htons(http_server_port(server)),
                                   .sin_addr = {htonl(INADDR_LOOPBACK)}};
    assert_int_equal(connect(fd, (const struct sockaddr *)&to, sizeof to), 0);
    const int n =
        snprintf(head, sizeof head, "POST %s HTTP/1.1\r\nHost: x\r\nContent-Length: %zu\r\n\r\n",
                 target, declared);
    assert_int_equal(send(fd, head, (size_t)n, MSG_NOSIGNAL), n);
    assert_int_equal(send(fd, zeros, sent, MSG_NOSIGNAL), sent);
    return fd;
}

static bool is_answered_with(int fd, const char *status)
{
    char answer[512] = "";
    (void)recv(fd, answer, sizeof answer - 1, 0);
    (void)close(fd);
    return strncmp(answer + strlen("HTTP/1.1 "), status, strlen(status)) == 0;
}

static void a_trickling_body_is_cut_off(void **)
{
    assert_int_equal(open_server(GRACE_MS), 0);
    struct pollfd end = {.fd = begin_post("/", MEGABYTE, 0), .events = POLLIN};
    for (int waited = 0; waited < PATIENCE_MS && poll(&end, 1, STEP_MS) == 0; waited += STEP_MS)
        (void)send(end.fd, "x", 1, MSG_NOSIGNAL);
    assert_int_not_equal(end.revents, 0);
    (void)close(end.fd);
}

static void the_handlers_time_does_not_count(void **)
{
    assert_int_equal(open_server(GRACE_MS), 0);
    assert_true(is_answered_with(begin_post("/?slow=1", 0, 0), "200"));
    http_server_close(&server);
    assert_int_equal(answers_over, 1);
}

static void large_bodies_cannot_shut_out_small_ones(void **)
{
    enum { HELD = HTTP_PUBLIC_KEPT_MAX / MEGABYTE + 1 };
    int           held[HELD];
    bool          is_full = false;
    const int64_t until = clock_monotonic_ms() + PATIENCE_MS;
    assert_int_equal(open_server(HTTP_GRACE_MS), 0);
    for (size_t i = 0; i < HELD; i++) held[i] = begin_post("/", MEGABYTE, MEGABYTE - 1);
    while (!is_full && clock_monotonic_ms() < until)
        is_full = is_answered_with(begin_post("/", MEGABYTE, MEGABYTE), "503");
    assert_true(is_full);
    assert_true(is_answered_with(begin_post("/", HTTP_SMALL_BODY, HTTP_SMALL_BODY), "200"));
    for (size_t i = 0; i < HELD; i++) (void)close(held[i]);
}

static void one_caller_occupies_one_thread(void **)
{
    int waiting[16];
    assert_int_equal(open_server(HTTP_GRACE_MS), 0);
    is_held = true;
    for (size_t i = 0; i < COUNT_OF(waiting); i++) waiting[i] = begin_post("/?caller=a", 0, 0);
    struct pollfd other = {.fd = begin_post("/?caller=b", 0, 0), .events = POLLIN};
    assert_int_equal(poll(&other, 1, PATIENCE_MS), 1);
    assert_true(is_answered_with(other.fd, "200"));
    assert_true(turns_begun <= 2);
    is_held = false;
    for (size_t i = 0; i < COUNT_OF(waiting); i++) assert_true(is_answered_with(waiting[i], "200"));
    assert_int_equal(turns_begun, COUNT_OF(waiting) + 1);
}

static void a_slow_reader_has_time_to_drain_the_buffers(void **)
{
    assert_int_equal(open_server(HTTP_GRACE_MS), 0);
    struct pollfd reader = {.fd = begin_post("/?large=1", 0, 0), .events = POLLIN};
    assert_int_equal(poll(&reader, 1, PATIENCE_MS), 1);
    assert_true(http_connection_is_busy(last_connection));
    assert_in_range(last_connection->until_ms - clock_monotonic_ms(),
                    10 * MEGABYTE / HTTP_PACE_BYTES,
                    HTTP_GRACE_MS + 19 * MEGABYTE / HTTP_PACE_BYTES);
    (void)close(reader.fd);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_teardown(one_caller_occupies_one_thread, close_server),
        cmocka_unit_test_teardown(a_slow_reader_has_time_to_drain_the_buffers, close_server),
        cmocka_unit_test_teardown(a_trickling_body_is_cut_off, close_server),
        cmocka_unit_test_teardown(the_handlers_time_does_not_count, close_server),
        cmocka_unit_test_teardown(large_bodies_cannot_shut_out_small_ones, close_server)};
    RUN_TESTS(tests);
}
