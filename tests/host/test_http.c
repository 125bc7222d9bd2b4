#include <arpa/inet.h>
#include <netinet/in.h>
#include <pthread.h>
#include <semaphore.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/resource.h>
#include <sys/socket.h>
#include <sys/stat.h>
#include <sys/wait.h>
#include <time.h>
#include <unistd.h>

#include "check.h"
#include "host/host.h"
#include "host/http_client.h"
#include "host/http_server.h"

enum { BODY_MAX = 1000, WAIT_MS = 10000, CLIENTS = 64, ROUNDS = 20 };

static enum gz_err echo(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    const char *q = http_query(r, "q"), *agent = http_header(r, "user-agent");
    reply->content_type = "text/plain";
    TRY(buf_addf(&reply->body, "%s %s %.*s q=%s agent=%s ", (const char *)ctx, r->method,
                 (int)r->path.n, (const char *)r->path.p, q == NULL ? "" : q, agent));
    return buf_add(&reply->body, r->body);
}

static enum gz_err longer(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    (void)ctx, (void)r;
    reply->status = 202;
    reply->retry_after_s = 7200;
    return buf_add_str(&reply->body, "longer");
}

static enum gz_err busy(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    (void)ctx, (void)r;
    TRY(buf_add_str(&reply->body, "half an answer"));
    return GZ_BUSY;
}

static enum gz_err slow(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    (void)ctx, (void)r;
    (void)usleep(400 * 1000);
    return buf_add_str(&reply->body, "slow");
}

static sem_t is_held, may_answer;

static enum gz_err held(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    (void)ctx, (void)r, (void)reply;
    (void)sem_post(&is_held);
    return sem_wait(&may_answer) == 0 ? GZ_OK : GZ_IO;
}

static enum gz_err who(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    (void)ctx, (void)r;
    reply->status = 401;
    reply->authenticate = "Signature";
    return GZ_OK;
}

static enum gz_err put(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    const struct http_head *head = http_request_head(r);
    (void)ctx;
    TRY(buf_addf(&reply->body, "%s %s x-a=%s content-type=%s ", head->method, head->target,
                 http_header(r, "x-a"), http_header(r, "content-type")));
    return buf_add(&reply->body, r->body);
}

static const struct http_route routes[] = {
    {"GET", "/a/", echo, 0},         {"GET", "/a/long/", longer, 0},
    {"POST", "/a/", echo, BODY_MAX}, {"GET", "/exact", echo, 0},
    {"GET", "/busy", busy, 0},       {"GET", "/slow", slow, 0},
    {"POST", "/only-post", echo, 0}, {"PUT", "/put", put, 0},
    {"GET", "/who", who, 0},         {"GET", "/held", held, 0},
};
static char                context[] = "ctx";
static struct http_server *server;
static struct http_client *client;
static struct http_answer  answer;

static int set_up(void **state)
{
    (void)state;
    log_set_level(LOG_ALARM);
    const struct http_options o = {.address = "127.0.0.1",
                                   .threads = 4,
                                   .ctx = context,
                                   .routes = routes,
                                   .routes_n = COUNT_OF(routes)};
    return http_server_open(&o, &server) != GZ_OK || http_client_new(&client) != GZ_OK;
}

static int tear_down(void **state)
{
    (void)state;
    http_answer_fini(&answer);
    http_client_free(&client);
    http_server_close(&server);
    return server != NULL;
}

static const char *url(const char *path)
{
    static _Thread_local char out[256];
    (void)snprintf(out, sizeof out, "http://127.0.0.1:%u%s", http_server_port(server), path);
    return out;
}

static int get(const char *path)
{
    assert_ok(http_get(client, url(path), WAIT_MS, 2 << 20, &answer));
    return answer.status;
}

static int post(const char *path, size_t n)
{
    uint8_t *body = malloc(n + 1);
    memset(body, 'b', n + 1);
    assert_ok(http_post(client, url(path), "text/plain", (struct bytes){body, n}, WAIT_MS, 2 << 20,
                        &answer));
    free(body);
    return answer.status;
}

static bool says(const char *text)
{
    return answer.body.n > 0 && memmem(answer.body.p, answer.body.n, text, strlen(text)) != NULL;
}

static void the_longest_prefix_answers(void **state)
{
    (void)state;
    assert_int_equal(get("/a/b%20c?q=%E5%9B%BA&x"), 200);
    assert_true(says("ctx GET /a/b c q=固 agent=guzheng "));
    assert_string_equal(answer.content_type, "text/plain");
    assert_int_equal(get("/a/long/x"), 202);
    assert_true(says("longer"));
    assert_int_equal(answer.retry_after_s, 7200);
    assert_int_equal(get("/exact"), 200);
    const int64_t away = answer.date_s - clock_now().s;
    assert_true(away >= -2 && away <= 2);
}

static void the_date_follows_our_clock(void **state)
{
    (void)state;
    clock_shift_s(3600);
    assert_int_equal(get("/exact"), 200);
    const int64_t away = answer.date_s - clock_now().s;
    clock_shift_s(0);
    assert_true(away >= -2 && away <= 2);
}

static void refusals_are_problems(void **state)
{
    (void)state;
    static const char *const missing[] = {"/", "/exact/", "/exac", "/a", "/exact%00", "/%"};
    for (size_t i = 0; i < COUNT_OF(missing); i++) {
        assert_int_equal(get(missing[i]), 404);
        assert_string_equal(answer.content_type, "application/problem+json");
        assert_true(says("\"status\":404,\"code\":\"GZ_MISSING\",\"request_id\":\""));
    }
    assert_int_equal(get("/only-post"), 405);
    assert_true(says("\"status\":405,\"code\":\"METHOD_NOT_ALLOWED\""));
    assert_int_equal(post("/exact", 3), 405);
    assert_int_equal(get("/busy"), 503);
    assert_true(says("GZ_BUSY"));
    assert_false(says("half an answer"));
    assert_int_equal(answer.retry_after_s, 1);
}

static void bodies_over_the_limit_are_refused(void **state)
{
    (void)state;
    assert_int_equal(post("/a/x", 0), 200);
    assert_int_equal(post("/a/x", BODY_MAX), 200);
    assert_true(answer.body.n > BODY_MAX);
    assert_int_equal(post("/a/x", BODY_MAX + 1), 413);
    assert_true(says("GZ_LIMIT"));
    assert_int_equal(post("/a/x", 4 << 20), 413);
    assert_int_equal(post("/only-post", HTTP_BODY_MAX_DEFAULT), 200);
    assert_int_equal(post("/only-post", HTTP_BODY_MAX_DEFAULT + 1), 413);
    assert_true(says("超过 1 MiB：请"));
    assert_int_equal(get("/exact"), 200); /* and the server lives on */
}

static void the_client_keeps_its_limits(void **state)
{
    (void)state;
    struct http_answer a = {0};
    assert_err(http_get(client, url("/exact"), WAIT_MS, 5, &a), GZ_LIMIT);
    assert_err(http_get(client, url("/slow"), 100, 100, &a), GZ_IO);
    assert_err(http_get(client, "http://127.0.0.1:1/", 1000, 100, &a), GZ_IO);
    assert_err(http_get(client, "file:///etc/hostname", 1000, 100, &a), GZ_IO);
    assert_null(a.body.p);
    assert_int_equal(setenv("http_proxy", "http://127.0.0.1:1", 1), 0);
    assert_int_equal(get("/exact"), 200);
    (void)unsetenv("http_proxy");
}

static void a_request_has_the_headers_it_is_given(void **state)
{
    static const char *const   wrong[] = {"A: b",    "A: b\n",        "A\r\n",    "A:\r\n",
                                          "A: \r\n", ": b\r\n",       "A:  \r\n", "A: b\r\n\r\n",
                                          "\n",      "A: b\rc: d\r\n"};
    struct http_client_request r = {.method = "PUT",
                                    .url = url("/put?a=%20"),
                                    .headers = BYTES_LIT("X-A: b: c\r\nContent-Type: a/b\r\n"),
                                    .body = BYTES_LIT("body"),
                                    .timeout_ms = WAIT_MS,
                                    .body_max = 1000};
    (void)state;
    assert_ok(http_client_send(client, &r, &answer));
    assert_true(says("PUT /put?a=%20 x-a=b: c content-type=a/b body"));
    r.headers = BYTES_LIT("X-A: b\r\n");
    r.body = (struct bytes){0};
    assert_ok(http_client_send(client, &r, &answer));
    assert_true(says("PUT /put?a=%20 x-a=b content-type=(null) "));
    for (size_t i = 0; i < COUNT_OF(wrong); i++) {
        r.headers = bytes_str(wrong[i]);
        assert_err(http_client_send(client, &r, &answer), GZ_MALFORMED);
    }
}

static void only_loopback_is_served(void **state)
{
    (void)state;
    static const char *const others[] = {"0.0.0.0", "::", "10.0.0.1", "localhost", ""};
    struct http_server      *other = NULL;
    struct http_options      o = {.threads = 1, .routes = routes, .routes_n = 1};
    for (size_t i = 0; i < COUNT_OF(others); i++) {
        o.address = others[i];
        assert_err(http_server_open(&o, &other), GZ_DENIED);
    }
    o.address = "127.0.0.1";
    o.port = http_server_port(server);
    assert_err(http_server_open(&o, &other), GZ_BUSY);
    assert_null(other);
}

static int connect_raw(void)
{
    const int                fd = socket(AF_INET, SOCK_STREAM, 0);
    const struct sockaddr_in to = {.sin_family = AF_INET,
                                   .sin_port = htons(http_server_port(server)),
                                   .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    assert_int_equal(connect(fd, (const struct sockaddr *)&to, sizeof to), 0);
    return fd;
}

/* All answers to what is sent in pieces of step bytes, up to the end of the connection. */
static const char *answers_to(const char *requests, size_t step)
{
    static char  got[16384];
    const size_t all = strlen(requests);
    size_t       n = 0;
    const int    fd = connect_raw();
    for (size_t at = 0; at < all; at += step) {
        const size_t some = all - at < step ? all - at : step;
        if (send(fd, requests + at, some, MSG_NOSIGNAL) != (ssize_t)some) break;
        if (step < all) (void)usleep(200);
    }
    for (ssize_t r; n < sizeof got - 1 && (r = read(fd, got + n, sizeof got - 1 - n)) > 0;)
        n += (size_t)r;
    (void)close(fd);
    got[n] = 0;
    return got;
}

static int count_of(const char *text, const char *part)
{
    int n = 0;
    for (; (text = strstr(text, part)) != NULL; text++) n++;
    return n;
}

static void requests_may_follow_at_once_and_come_in_pieces(void **state)
{
    static const char requests[] =
        "GET /a/1 HTTP/1.1\r\nHost: x\r\n\r\n\r\n"
        "POST /a/2 HTTP/1.1\r\nHost: x\r\nContent-Length: 5\r\n\r\nGET /"
        "POST /a/3 HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n"
        "3\r\nabc\r\n0\r\n\r\nGET /nowhere HTTP/1.1\r\nHost: x\r\n\r\n"
        "GET /a/4 HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\nGET /a/5 HTTP/1.1\r\n\r\n";
    (void)state;
    for (size_t step = 1; step < sizeof requests * 2; step = step * 2 + 1) {
        const char              *got = answers_to(requests, step), *at = got;
        static const char *const wanted[] = {"GET /a/1 q= ", "POST /a/2 q= agent=(null) GET /HTTP",
                                             "POST /a/3 q= agent=(null) abcHTTP/1.1 404 ",
                                             "GET /a/4 q= "};
        for (size_t i = 0; i < COUNT_OF(wanted); i++) {
            at = strstr(at, wanted[i]);
            assert_non_null(at);
        }
        assert_int_equal(count_of(got, "HTTP/1.1 "), 5);
        assert_int_equal(count_of(got, "Connection: close\r\n"), 1);
    }
}

static void a_401_says_how_to_authenticate(void **state)
{
    const char *got = answers_to("GET /who HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n", 100);
    (void)state;
    assert_int_equal(strncmp(got, "HTTP/1.1 401 Unauthorized\r\n", 27), 0);
    assert_non_null(strstr(got, "\r\nWWW-Authenticate: Signature\r\n"));
}

/* After it nobody can tell where the next request begins. */
static void what_is_no_request_ends_the_connection(void **state)
{
    static const char *const tries[] = {
        "GET / HTTP/1.1\r\n\r\n",
        "\x16\x03\x01\r\n\r\n",
        "POST /a/x HTTP/1.1\r\nHost: x\r\nContent-Length: 3\r\nTransfer-Encoding: chunked\r\n\r\n",
        "POST /a/x HTTP/1.1\r\nHost: x\r\nTransfer-Encoding: chunked\r\n\r\n3\r\nabcd\r\n",
    };
    char text[1024];
    (void)state;
    for (size_t i = 0; i < COUNT_OF(tries); i++) {
        (void)snprintf(text, sizeof text, "%sGET /exact HTTP/1.1\r\nHost: x\r\n\r\n", tries[i]);
        const char *got = answers_to(text, sizeof text);
        assert_int_equal(strncmp(got, "HTTP/1.1 400 ", 13), 0);
        assert_non_null(strstr(got, "\"code\":\"GZ_MALFORMED\""));
        assert_int_equal(count_of(got, "HTTP/1.1 "), 1);
    }
    char *endless = malloc(256 * 1024);
    assert_non_null(endless);
    (void)strcpy(endless, "GET /exact HTTP/1.1\r\nX: ");
    const size_t n = strlen(endless);
    memset(endless + n, 'x', 256 * 1024 - n - 1);
    endless[256 * 1024 - 1] = 0;
    assert_int_equal(strncmp(answers_to(endless, 256 * 1024), "HTTP/1.1 400 ", 13), 0);
    free(endless);
    assert_int_equal(get("/exact"), 200);
}

/* In place of the server: one of a process that may open few files. How many places it has. */
static size_t open_small(void)
{
    enum { FILES = 256 };
    const struct http_options o = {
        .threads = 1, .ctx = context, .routes = routes, .routes_n = COUNT_OF(routes)};
    struct rlimit before, few;
    http_server_close(&server);
    assert_int_equal(getrlimit(RLIMIT_NOFILE, &before), 0);
    few = (struct rlimit){FILES, before.rlim_max};
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &few), 0);
    assert_ok(http_server_open(&o, &server));
    assert_int_equal(setrlimit(RLIMIT_NOFILE, &before), 0);
    return FILES / HTTP_DESCRIPTORS_SHARE;
}

static void who_asks_nothing_makes_room(void **state)
{
    int fds[200];
    (void)state;
    assert_true(open_small() < COUNT_OF(fds));
    for (size_t i = 0; i < COUNT_OF(fds); i++) fds[i] = connect_raw();
    for (int i = 0; i < 3; i++) assert_int_equal(get("/exact"), 200);
    for (size_t i = 0; i < COUNT_OF(fds); i++) (void)close(fds[i]);
}

/* Where something is under way at all places the others wait until one is free. */
static void who_finds_no_place_waits(void **state)
{
    static const char  half[] = "POST /a/x HTTP/1.1\r\nHost: x\r\nContent-Length: 900\r\n\r\nabc";
    struct http_answer a = {0};
    int                fds[200] = {0};
    (void)state;
    const size_t places = open_small();
    for (size_t i = 0; i < places; i++) {
        fds[i] = connect_raw();
        assert_true(write(fds[i], half, sizeof half - 1) > 0);
    }
    assert_err(http_get(client, url("/exact"), 1500, 1000, &a), GZ_IO);
    (void)close(fds[7]);
    assert_int_equal(get("/exact"), 200);
    for (size_t i = 0; i < places; i++)
        if (i != 7) (void)close(fds[i]);
}

static void head_has_headers_only(void **state)
{
    (void)state;
    static const char ask[] = "HEAD /exact HTTP/1.1\r\nHost: x\r\nConnection: close\r\n\r\n";
    char              got[2048] = "";
    size_t            n = 0;
    const int         fd = connect_raw();
    assert_int_equal(write(fd, ask, sizeof ask - 1), sizeof ask - 1);
    for (ssize_t r; n < sizeof got - 1 && (r = read(fd, got + n, sizeof got - 1 - n)) > 0;)
        n += (size_t)r;
    (void)close(fd);
    assert_int_equal(strncmp(got, "HTTP/1.1 200 ", 13), 0);
    assert_non_null(strstr(got, "Content-Length: "));
    assert_string_equal(strstr(got, "\r\n\r\n"), "\r\n\r\n");
}

/* A request is answered while a handler waits and other clients have sent half of theirs. */
static void slow_ones_block_nobody(void **state)
{
    (void)state;
    int fds[40];
    for (size_t i = 0; i < COUNT_OF(fds); i++) {
        static const char half[] =
            "POST /a/x HTTP/1.1\r\nHost: x\r\nContent-Length: 900\r\n\r\nabc";
        fds[i] = connect_raw();
        assert_true(write(fds[i], half, sizeof half - 1) > 0);
    }
    static const char ask[] = "GET /held HTTP/1.1\r\nHost: x\r\n\r\n";
    const int         fd = connect_raw();
    assert_true(sem_init(&is_held, 0, 0) == 0 && sem_init(&may_answer, 0, 0) == 0);
    assert_true(write(fd, ask, sizeof ask - 1) > 0);
    assert_int_equal(sem_wait(&is_held), 0);
    const int status = get("/exact");
    (void)sem_post(&may_answer);
    assert_int_equal(status, 200);
    for (size_t i = 0; i < COUNT_OF(fds); i++) (void)close(fds[i]);
    (void)close(fd);
}

/* Sends without end, after an answer that was the last. */
static void *flood(void *ctx)
{
    static char   rest[64 * 1024];
    const int     fd = connect_raw();
    _Atomic bool *ends = ctx;
    assert_true(send(fd, "no\r\n\r\n", 6, MSG_NOSIGNAL) == 6);
    while (!*ends && send(fd, rest, sizeof rest, MSG_NOSIGNAL) > 0) continue;
    (void)close(fd);
    return NULL;
}

static void nor_do_those_that_never_end(void **state)
{
    (void)state;
    _Atomic bool ends = false;
    pthread_t    threads[8]; /* more than there are for handlers */
    for (size_t i = 0; i < COUNT_OF(threads); i++)
        assert_int_equal(pthread_create(&threads[i], NULL, flood, &ends), 0);
    (void)usleep(100 * 1000);
    const int64_t begun = clock_monotonic_ms();
    for (int i = 0; i < 20; i++) assert_int_equal(get("/exact"), 200);
    assert_true(clock_monotonic_ms() - begun < 3000);
    ends = true;
    for (size_t i = 0; i < COUNT_OF(threads); i++) (void)pthread_join(threads[i], NULL);
}

/* After its last answer a client has 5 s to go by itself. */
static void who_does_not_go_is_cut_off(void **state)
{
    (void)state;
    char          got[1024];
    const int     fd = connect_raw();
    const int64_t begun = clock_monotonic_ms();
    assert_int_equal(send(fd, "no\r\n\r\n", 6, MSG_NOSIGNAL), 6);
    while (read(fd, got, sizeof got) > 0) continue;
    assert_true(clock_monotonic_ms() - begun < 2000);
    while (send(fd, "x", 1, MSG_NOSIGNAL) == 1 && clock_monotonic_ms() - begun < 20000)
        (void)usleep(50 * 1000);
    const int64_t took = clock_monotonic_ms() - begun;
    assert_true(took > 4000 && took < 10000);
    (void)close(fd);
}

static _Atomic int good;

static void *ask_often(void *ctx)
{
    struct http_client *c = NULL;
    struct http_answer  a = {0};
    char                path[64], want[128];
    if (http_client_new(&c) != GZ_OK) return NULL;
    for (int i = 0; i < ROUNDS; i++) {
        (void)snprintf(path, sizeof path, "/a/%d-%d", *(int *)ctx, i);
        (void)snprintf(want, sizeof want, "ctx GET %s q= ", path);
        if (http_get(c, url(path), WAIT_MS, 1000, &a) == GZ_OK && a.status == 200 &&
            a.body.n > strlen(want) && memcmp(a.body.p, want, strlen(want)) == 0)
            good++;
    }
    http_answer_fini(&a);
    http_client_free(&c);
    return NULL;
}

static void sixty_four_at_once_get_their_own(void **state)
{
    (void)state;
    pthread_t threads[CLIENTS];
    int       numbers[CLIENTS];
    good = 0;
    for (int i = 0; i < CLIENTS; i++) {
        numbers[i] = i;
        assert_int_equal(pthread_create(&threads[i], NULL, ask_often, &numbers[i]), 0);
    }
    for (int i = 0; i < CLIENTS; i++) (void)pthread_join(threads[i], NULL);
    assert_int_equal(good, CLIENTS * ROUNDS);
}

static void *ask_slow(void *ctx)
{
    struct http_client *c = NULL;
    struct http_answer  a = {0};
    if (http_client_new(&c) == GZ_OK && http_get(c, ctx, WAIT_MS, 100, &a) == GZ_OK)
        good = a.status;
    http_answer_fini(&a);
    http_client_free(&c);
    return NULL;
}

static void closing_lets_a_handler_finish(void **state)
{
    (void)state;
    char      to[64];
    pthread_t thread;
    good = 0;
    (void)snprintf(to, sizeof to, "%s", url("/slow"));
    assert_int_equal(pthread_create(&thread, NULL, ask_slow, to), 0);
    (void)usleep(150 * 1000);
    http_server_close(&server);
    (void)pthread_join(thread, NULL);
    assert_int_equal(good, 200);
    struct http_answer a = {0};
    assert_err(http_get(client, to, 1000, 100, &a), GZ_IO);
}

static void a_local_socket_is_for_its_owner_or_group(void **state)
{
    (void)state;
    char                path[] = "/tmp/guzheng-http-XXXXXX.sock";
    struct stat         st;
    struct http_server *local = NULL, *second = NULL;
    struct http_client *near = NULL;
    struct http_options o = {.socket_path = path,
                             .threads = 1,
                             .ctx = context,
                             .routes = routes,
                             .routes_n = COUNT_OF(routes)};
    const int           left = mkstemps(path, 5); /* what a killed process left there */
    assert_true(left >= 0);
    (void)close(left);
    assert_ok(http_server_open(&o, &local));
    assert_int_equal(stat(path, &st), 0);
    assert_int_equal(st.st_mode & 0777, 0600);
    assert_err(http_server_open(&o, &second), GZ_BUSY);
    assert_ok(http_client_new_local(path, &near));
    assert_ok(http_get(near, "http://bank/a/x", WAIT_MS, 2 << 20, &answer));
    assert_int_equal(answer.status, 200);
    assert_true(says("GET /a/x"));
    http_client_free(&near);
    http_server_close(&local);
    assert_int_equal(stat(path, &st), -1); /* gone with its server */
    o.is_for_group = true;
    assert_ok(http_server_open(&o, &local));
    assert_int_equal(stat(path, &st), 0);
    assert_int_equal(st.st_mode & 0777, 0660);
    http_server_close(&local);
    (void)unlink(path);
}

/* A process begun meanwhile holds our sockets for a moment. Events of a connection that has ended
 * must not come on: its memory is gone, and its loop would never rest. */
static void a_child_that_holds_our_sockets_disturbs_nobody(void **state)
{
    (void)state;
    int       ready[2];
    char      got;
    const int fd = connect_raw();
    assert_int_equal(get("/exact"), 200); /* by now the first one is accepted */
    assert_int_equal(pipe(ready), 0);
    const pid_t child = fork();
    if (child == 0) {
        (void)close(fd);
        (void)close(ready[1]);
        (void)read(ready[0], &got, 1); /* until the test ends */
        _exit(0);
    }
    (void)close(ready[0]);
    (void)close(fd);
    for (int i = 0; i < 20; i++) assert_int_equal(get("/exact"), 200);
    const clock_t busy = clock();
    (void)usleep(300 * 1000);
    assert_true(clock() - busy < CLOCKS_PER_SEC / 10);
    http_server_close(&server);
    (void)close(ready[1]);
    assert_int_equal(waitpid(child, NULL, 0), child);
}

struct counter {
    sem_t       entered, may_go;
    _Atomic int looks, acts;
};

static enum gz_err hold_worker(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    struct counter *c = ctx;
    (void)r, (void)reply;
    (void)sem_post(&c->entered);
    return sem_wait(&c->may_go) == 0 ? GZ_OK : GZ_IO;
}

static enum gz_err count_call(void *ctx, const struct http_request *r, struct http_reply *reply)
{
    struct counter *c = ctx;
    (void)reply;
    (void)(strcmp(r->method, "GET") == 0 ? c->looks++ : c->acts++);
    return GZ_OK;
}

static int send_raw(const char *request)
{
    const int fd = connect_raw();
    assert_int_equal(send(fd, request, strlen(request), 0), strlen(request));
    return fd;
}

static void a_look_whose_caller_has_gone_is_left_out(void **state)
{
    static const struct http_route own[] = {{"GET", "/hold", hold_worker, 0},
                                            {"GET", "/count", count_call, 0},
                                            {"POST", "/count", count_call, 0}};
    static const char              look[] = "GET /count HTTP/1.1\r\nHost: x\r\n\r\n";
    struct counter                 c = {0};
    char                           got[16] = {0};
    const struct http_options      o = {.address = "127.0.0.1",
                                        .threads = 1,
                                        .spares_gone = true,
                                        .ctx = &c,
                                        .routes = own,
                                        .routes_n = COUNT_OF(own)};
    (void)state;
    assert_true(sem_init(&c.entered, 0, 0) == 0 && sem_init(&c.may_go, 0, 0) == 0);
    http_server_close(&server);
    assert_ok(http_server_open(&o, &server));
    const int holder = send_raw("GET /hold HTTP/1.1\r\nHost: x\r\n\r\n");
    assert_int_equal(sem_wait(&c.entered), 0);
    for (int i = 0; i < 5; i++) (void)close(send_raw(look));
    (void)close(send_raw("POST /count HTTP/1.1\r\nHost: x\r\nContent-Length: 0\r\n\r\n"));
    const int stays = send_raw(look);
    assert_int_equal(get("/none"), 404); /* by the loop, which has read all before it */
    (void)sem_post(&c.may_go);
    assert_int_equal(read(stays, got, 12), 12);
    assert_string_equal(got, "HTTP/1.1 200");
    (void)close(stays);
    (void)close(holder);
    http_server_close(&server);
    assert_int_equal(c.looks, 1);
    assert_int_equal(c.acts, 1);
}

int main(void)
{
    const struct CMUnitTest tests[] = {
        cmocka_unit_test_setup_teardown(the_longest_prefix_answers, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_date_follows_our_clock, set_up, tear_down),
        cmocka_unit_test_setup_teardown(refusals_are_problems, set_up, tear_down),
        cmocka_unit_test_setup_teardown(bodies_over_the_limit_are_refused, set_up, tear_down),
        cmocka_unit_test_setup_teardown(the_client_keeps_its_limits, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_request_has_the_headers_it_is_given, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_401_says_how_to_authenticate, set_up, tear_down),
        cmocka_unit_test_setup_teardown(only_loopback_is_served, set_up, tear_down),
        cmocka_unit_test_setup_teardown(requests_may_follow_at_once_and_come_in_pieces, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(what_is_no_request_ends_the_connection, set_up, tear_down),
        cmocka_unit_test_setup_teardown(who_asks_nothing_makes_room, set_up, tear_down),
        cmocka_unit_test_setup_teardown(who_finds_no_place_waits, set_up, tear_down),
        cmocka_unit_test_setup_teardown(head_has_headers_only, set_up, tear_down),
        cmocka_unit_test_setup_teardown(slow_ones_block_nobody, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_look_whose_caller_has_gone_is_left_out, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(nor_do_those_that_never_end, set_up, tear_down),
        cmocka_unit_test_setup_teardown(who_does_not_go_is_cut_off, set_up, tear_down),
        cmocka_unit_test_setup_teardown(sixty_four_at_once_get_their_own, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_local_socket_is_for_its_owner_or_group, set_up,
                                        tear_down),
        cmocka_unit_test_setup_teardown(closing_lets_a_handler_finish, set_up, tear_down),
        cmocka_unit_test_setup_teardown(a_child_that_holds_our_sockets_disturbs_nobody, set_up,
                                        tear_down),
    };
    RUN_TESTS(tests);
}
