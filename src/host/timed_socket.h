/* A TCP client connection on which every step ends by one deadline, however slowly the peer
 * sends. */
#pragma once
#include <stdint.h>
#include <sys/types.h>

#include "base/err.h"

struct timed_socket {
    int     fd;
    int64_t deadline_ms; /* The deadline, on the clock of clock_monotonic_ms. */
    bool    is_broken;   /* A transfer has failed, passed the deadline or met the stream's end. */
};
/* Tries the host's addresses in turn, for timeout_ms in all. The caller closes out->fd. GZ_MISSING:
 * the host name is unknown. GZ_BUSY: no address accepts the connection. */
enum gz_err timed_socket_open(const char *host, const char *port, int64_t timeout_ms,
                              struct timed_socket *out);
/* Reads like recv on a blocking socket, and timed_socket_write writes like send. After the
 * deadline, both fail with ETIMEDOUT. */
ssize_t     timed_socket_read(struct timed_socket *s, void *p, size_t n);
ssize_t     timed_socket_write(struct timed_socket *s, const void *p, size_t n);
