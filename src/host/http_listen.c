#include "host/http_listen.h"

#include <arpa/inet.h>
#include <errno.h>
#include <netinet/in.h>
#include <string.h>
#include <sys/stat.h>
#include <sys/un.h>
#include <unistd.h>

#include "host/default_route.h"
#include "host/file.h"
#include "host/host.h"

enum { BACKLOG = 512 };

static enum gz_err resolve(const struct http_options *o, struct sockaddr_storage *out, socklen_t *n)
{
    const char         *address = o->address == NULL ? "127.0.0.1" : o->address;
    struct sockaddr_in  v4 = {.sin_family = AF_INET, .sin_port = htons(o->port)};
    struct sockaddr_in6 v6 = {.sin6_family = AF_INET6, .sin6_port = htons(o->port)};
    bool                loopback = false;
    memset(out, 0, sizeof *out);
    if (inet_pton(AF_INET, address, &v4.sin_addr) == 1) {
        loopback = ntohl(v4.sin_addr.s_addr) >> 24 == 127;
        memcpy(out, &v4, *n = sizeof v4);
    } else if (inet_pton(AF_INET6, address, &v6.sin6_addr) == 1) {
        loopback = IN6_IS_ADDR_LOOPBACK(&v6.sin6_addr);
        memcpy(out, &v6, *n = sizeof v6);
    } else {
        log_line(LOG_ERROR, "http", "refused: listen address is no IP address");
        return GZ_DENIED;
    }
    if (loopback) return GZ_OK;
    if (o->allow_other && !default_route_is_there()) return GZ_OK;
    if (o->allow_other)
        log_line(LOG_ERROR, "http",
                 "refused: the test option is for a network namespace without a default route");
    log_line(LOG_ERROR, "http", "refused: plain HTTP is served on loopback only, not on %s",
             address);
    return GZ_DENIED;
}

enum gz_err http_check_address(const struct http_options *o)
{
    struct sockaddr_storage address;
    socklen_t               n;
    return resolve(o, &address, &n);
}

static enum gz_err listen_on(const struct http_options *o, struct sockaddr_storage *bound, int *out)
{
    socklen_t n = 0;
    const int one = 1;
    TRY(resolve(o, bound, &n));
    DEFER(file_close)
    int fd = socket(bound->ss_family, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    if (fd < 0 || setsockopt(fd, SOL_SOCKET, SO_REUSEADDR, &one, sizeof one)) return GZ_IO;
    if (bind(fd, (struct sockaddr *)bound, n) || listen(fd, BACKLOG)) {
        const int e = errno;
        log_line(LOG_ERROR, "http", "cannot listen on port %u: %s", o->port, strerror(e));
        return e == EADDRINUSE ? GZ_BUSY : GZ_IO;
    }
    n = sizeof *bound;
    if (getsockname(fd, (struct sockaddr *)bound, &n)) return GZ_IO;
    *out = fd;
    fd = -1;
    return GZ_OK;
}

bool http_socket_is_taken(const char *path)
{
    struct sockaddr_un name = {.sun_family = AF_UNIX};
    if (strlen(path) >= sizeof name.sun_path) return false;
    strcpy(name.sun_path, path);
    DEFER(file_close) int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC, 0);
    return fd >= 0 && connect(fd, (const struct sockaddr *)&name, sizeof name) == 0;
}

static enum gz_err listen_local(const struct http_options *o, struct sockaddr_storage *address,
                                int *out)
{
    const char        *path = o->socket_path;
    struct sockaddr_un name = {.sun_family = AF_UNIX};
    if (strlen(path) >= sizeof name.sun_path) {
        log_line(LOG_ERROR, "http", "the path of the local socket is too long: at most %zu bytes",
                 sizeof name.sun_path - 1);
        return GZ_LIMIT;
    }
    strcpy(name.sun_path, path);
    if (http_socket_is_taken(path)) return GZ_BUSY;
    (void)unlink(path);
    DEFER(file_close) int fd = socket(AF_UNIX, SOCK_STREAM | SOCK_CLOEXEC | SOCK_NONBLOCK, 0);
    /* Mode 0600 (0660) from the first moment. */
    const mode_t          before = umask(o->is_for_group ? 0117 : 0177);
    const bool            bound = fd >= 0 && bind(fd, (struct sockaddr *)&name, sizeof name) == 0;
    (void)umask(before);
    if (!bound || listen(fd, BACKLOG)) {
        log_line(LOG_ERROR, "http", "cannot listen on %s: %s", path, strerror(errno));
        return GZ_IO;
    }
    memcpy(address, &name, sizeof name);
    *out = fd;
    fd = -1;
    return GZ_OK;
}

enum gz_err http_listen(const struct http_options *o, struct sockaddr_storage *bound, int *fd)
{
    return o->socket_path != NULL ? listen_local(o, bound, fd) : listen_on(o, bound, fd);
}
