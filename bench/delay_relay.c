/* A network with a round-trip time, on loopback:
 *
 *     delay_relay SOCKET MICROSECONDS
 *
 * Prints a port of 127.0.0.1, and forwards its connections to the abstract Unix socket until
 * standard input ends. From the first byte of that input on, what a client sends arrives that much
 * later, without holding up the rest. */
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <pthread.h>
#include <stddef.h>
#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <sys/prctl.h>
#include <sys/socket.h>
#include <sys/un.h>
#include <time.h>
#include <unistd.h>

enum { CHUNK_SIZE = 64 * 1024, CHUNKS = 64, NS_PER_S = 1000 * 1000 * 1000 };

struct chunk {
    int64_t due_ns;
    ssize_t n;
    char    bytes[CHUNK_SIZE];
};
/* One direction of a connection. It owns both descriptors. */
struct direction {
    int          from, to;
    int64_t      delay_ns;
    size_t       first, n;
    struct chunk chunks[CHUNKS];
};

static _Atomic bool is_delaying;

static int64_t now_ns(void)
{
    struct timespec t;
    (void)clock_gettime(CLOCK_MONOTONIC, &t);
    return t.tv_sec * NS_PER_S + t.tv_nsec;
}

/* Sends or receives one chunk, or waits until one is due. Returns false at the end. */
static bool forward_step(struct direction *d)
{
    if (d->n > 0) {
        const struct chunk *oldest = &d->chunks[d->first];
        const int64_t       left_ns = oldest->due_ns - now_ns();
        if (left_ns <= 0) {
            d->first = --d->n == 0 ? 0 : (d->first + 1) % CHUNKS;
            return send(d->to, oldest->bytes, (size_t)oldest->n, MSG_NOSIGNAL) == oldest->n;
        }
        const struct timespec left = {left_ns / NS_PER_S, left_ns % NS_PER_S};
        if (ppoll(&(struct pollfd){d->from, POLLIN, 0}, d->n < CHUNKS, &left, NULL) <= 0)
            return true;
    }
    struct chunk *c = &d->chunks[(d->first + d->n++) % CHUNKS];
    c->n = read(d->from, c->bytes, sizeof c->bytes);
    c->due_ns = now_ns() + (is_delaying ? d->delay_ns : 0);
    return c->n > 0;
}

static void *forward_all(void *ctx)
{
    struct direction *d = ctx;
    while (forward_step(d)) continue;
    (void)shutdown(d->to, SHUT_RDWR);
    (void)close(d->from);
    (void)close(d->to);
    free(d);
    return NULL;
}

static void start_direction(int from, int to, int64_t delay_ns)
{
    pthread_t         thread;
    struct direction *d = calloc(1, sizeof *d);
    if (d == NULL) abort();
    d->from = dup(from), d->to = dup(to), d->delay_ns = delay_ns;
    if (pthread_create(&thread, NULL, forward_all, d) != 0) abort();
    (void)pthread_detach(thread);
}

static void relay_client(int client, const char *name, int64_t delay_ns)
{
    struct sockaddr_un to = {.sun_family = AF_UNIX};
    const int          server = socket(AF_UNIX, SOCK_STREAM, 0);
    const size_t       n = strnlen(name, sizeof to.sun_path - 1);
    memcpy(to.sun_path + 1, name, n);
    (void)setsockopt(client, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    if (connect(server, (struct sockaddr *)&to,
                (socklen_t)(offsetof(struct sockaddr_un, sun_path) + 1 + n)) == 0) {
        start_direction(client, server, delay_ns);
        start_direction(server, client, 0);
    }
    (void)close(client);
    (void)close(server);
}

int main(int argc, char **argv)
{
    struct sockaddr_in at = {.sin_family = AF_INET, .sin_addr.s_addr = htonl(INADDR_LOOPBACK)};
    const int          listener = socket(AF_INET, SOCK_STREAM, 0);
    struct pollfd      waits[] = {{STDIN_FILENO, POLLIN, 0}, {listener, POLLIN, 0}};
    if (argc != 3 || bind(listener, (struct sockaddr *)&at, sizeof at) != 0 ||
        listen(listener, SOMAXCONN) != 0 ||
        getsockname(listener, (struct sockaddr *)&at, &(socklen_t){sizeof at}) != 0)
        return 1;
    (void)prctl(PR_SET_TIMERSLACK, 1); /* The default would add 50 µs. */
    (void)printf("%d\n", ntohs(at.sin_port));
    (void)fflush(stdout);
    while (poll(waits, 2, -1) > 0) {
        if (waits[0].revents == 0)
            relay_client(accept(listener, NULL, NULL), argv[1], strtoll(argv[2], NULL, 10) * 1000);
        else if (getchar() == EOF) break;
        else is_delaying = true;
    }
    return 0;
}
