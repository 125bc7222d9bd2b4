/* Where a server listens: loopback alone, or a local socket of mode 0600. */
#pragma once
#include <sys/socket.h>

#include "host/http_server.h"

/* Errors of http_server_open; *fd does not block. */
enum gz_err http_listen(const struct http_options *o, struct sockaddr_storage *bound, int *fd);
/* Whether a process listens at this local socket. */
bool        http_socket_is_taken(const char *path);
