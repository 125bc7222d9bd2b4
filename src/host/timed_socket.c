#include "host/timed_socket.h"

#include <errno.h>
#include <netdb.h>
#include <netinet/in.h>
#include <netinet/tcp.h>
#include <poll.h>
#include <sys/socket.h>
#include <unistd.h>

#include "host/host.h"

static bool await_socket(int fd, short events, int64_t deadline_ms)
{
    for (int64_t left_ms; (left_ms = deadline_ms - clock_monotonic_ms()) > 0;) {
        const int ready = poll(&(struct pollfd){.fd = fd, .events = events}, 1, (int)left_ms);
        if (ready > 0) return true;
        if (ready < 0 && errno != EINTR) return false;
    }
    errno = ETIMEDOUT;
    return false;
}

/* Returns the connected socket, or -1. */
static int connect_address(const struct addrinfo *a, int64_t deadline_ms)
{
    const int fd = socket(a->ai_family, SOCK_STREAM | SOCK_NONBLOCK | SOCK_CLOEXEC, 0);
    int       error = 0;
    if (fd < 0) return -1;
    (void)setsockopt(fd, IPPROTO_TCP, TCP_NODELAY, &(int){1}, sizeof(int));
    if ((connect(fd, a->ai_addr, a->ai_addrlen) == 0 || errno == EINPROGRESS) &&
        await_socket(fd, POLLOUT, deadline_ms) &&
        getsockopt(fd, SOL_SOCKET, SO_ERROR, &error, &(socklen_t){sizeof error}) == 0 && error == 0)
        return fd;
    (void)close(fd);
    return -1;
}

enum gz_err timed_socket_open(const char *host, const char *port, int64_t timeout_ms,
                              struct timed_socket *out)
{
    const struct addrinfo hints = {.ai_socktype = SOCK_STREAM, .ai_flags = AI_NUMERICSERV};
    struct addrinfo      *found = NULL;
    if (getaddrinfo(host, port, &hints, &found) != 0) return GZ_MISSING;
    const int64_t deadline_ms = clock_monotonic_ms() + timeout_ms;
    int           fd = -1;
    for (const struct addrinfo *a = found; a != NULL && fd < 0; a = a->ai_next) {
        /* If the host has another address, this attempt gets only half of the remaining time, so
         * that an unresponsive address leaves time for the next one. */
        const int64_t midpoint_ms = (clock_monotonic_ms() + deadline_ms) / 2;
        fd = connect_address(a, a->ai_next == NULL ? deadline_ms : midpoint_ms);
    }
    freeaddrinfo(found);
    if (fd < 0) return GZ_BUSY;
    *out = (struct timed_socket){.fd = fd, .deadline_ms = deadline_ms};
    return GZ_OK;
}

ssize_t timed_socket_read(struct timed_socket *s, void *p, size_t n)
{
    ssize_t done = -1;
    while (await_socket(s->fd, POLLIN, s->deadline_ms)) {
        done = recv(s->fd, p, n, 0);
        if (done >= 0 || errno != EAGAIN) break;
    }
    if (done <= 0) s->is_broken = true;
    return done;
}

ssize_t timed_socket_write(struct timed_socket *s, const void *p, size_t n)
{
    ssize_t done = -1;
    while (await_socket(s->fd, POLLOUT, s->deadline_ms)) {
        done = send(s->fd, p, n, MSG_NOSIGNAL);
        if (done >= 0 || errno != EAGAIN) break;
    }
    if (done < 0) s->is_broken = true;
    return done;
}
