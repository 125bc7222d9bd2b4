/* Parses a server's URL for the set-up commands. The server itself listens only in plain HTTP on
 * loopback, so any other URL means that a gateway must run in front of it. */
#pragma once

enum { INIT_HOST_MAX = 120, INIT_PORT_MAX = 65535 };

enum listen_address_transport {
    INIT_LOOPBACK = 1, /* http://127.0.0.1:PORT: the process itself listens there. */
    INIT_TUNNEL = 2,   /* http://HOST:PORT: a gateway listens there, inside a network tunnel. */
    INIT_TLS = 4,      /* https://HOST[:PORT]: a gateway terminates TLS. */
};

struct init_address {
    enum listen_address_transport way;
    char                          host[INIT_HOST_MAX + 1];
    unsigned                      port;
};

/* Parses the URL, and returns false if it is invalid. It also rejects a URL with a path, a user
 * name, capital letters or an IPv6 address, because the text goes unescaped into YAML and nginx
 * files. */
bool init_address_decode(const char *url, struct init_address *out);
/* Returns true if both addresses would reach the same server. */
bool is_same_server_address(const struct init_address *a, const struct init_address *b);
