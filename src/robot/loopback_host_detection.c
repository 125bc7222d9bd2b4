#include "robot/loopback_host_detection.h"

#include <arpa/inet.h>
#include <netdb.h>
#include <stdio.h>
#include <string.h>
#include <strings.h>

enum { HOST_SIZE = 256, LOOPBACK_NET = 127, MAPPED_AT = 12 };

static bool is_ipv6_loopback(const struct in6_addr *a)
{
    return IN6_IS_ADDR_LOOPBACK(a) ||
           (IN6_IS_ADDR_V4MAPPED(a) && a->s6_addr[MAPPED_AT] == LOOPBACK_NET);
}

bool is_loopback_ip_text(struct bytes address)
{
    struct in_addr  four;
    struct in6_addr six;
    char            text[INET6_ADDRSTRLEN + 1];
    if (address.n > 2 && address.p[0] == '[') address = bytes_slice(address, 1, address.n - 1);
    if (address.n == 0 || address.n >= sizeof text) return false;
    (void)snprintf(text, sizeof text, "%.*s", (int)address.n, (const char *)address.p);
    if (inet_pton(AF_INET, text, &four) == 1) return ntohl(four.s_addr) >> 24 == LOOPBACK_NET;
    return inet_pton(AF_INET6, text, &six) == 1 && is_ipv6_loopback(&six);
}

/* Browsers treat localhost and *.localhost as this machine without a DNS lookup. */
static bool is_localhost(const char *host)
{
    static const char own[] = "localhost";
    const size_t      n = strlen(host), own_n = sizeof own - 1;
    return n >= own_n && strcasecmp(host + n - own_n, own) == 0 &&
           (n == own_n || host[n - own_n - 1] == '.');
}

static bool resolves_only_to_loopback(const char *host)
{
    const struct addrinfo wanted = {.ai_socktype = SOCK_STREAM};
    struct addrinfo      *found = NULL;
    bool                  is_own = true;
    if (getaddrinfo(host, NULL, &wanted, &found) != 0) return false;
    for (const struct addrinfo *a = found; a != NULL; a = a->ai_next) {
        char text[INET6_ADDRSTRLEN];
        is_own &= getnameinfo(a->ai_addr, a->ai_addrlen, text, sizeof text, NULL, 0,
                              NI_NUMERICHOST) == 0 &&
                  is_loopback_ip_text(bytes_str(text));
    }
    freeaddrinfo(found);
    return is_own;
}

bool url_host_is_loopback(struct bytes url)
{
    const uint8_t *at = memmem(url.p, url.n, "://", 3);
    char           host[HOST_SIZE] = "";
    if (at == NULL) return false;
    struct bytes rest = bytes_slice(url, (size_t)(at - url.p) + 3, url.n);
    size_t       n = 0;
    while (n < rest.n && strchr("/?#", rest.p[n]) == NULL) n++;
    rest = bytes_slice(rest, 0, n);
    const uint8_t *user = memrchr(rest.p, '@', rest.n);
    if (user != NULL) rest = bytes_slice(rest, (size_t)(user - rest.p) + 1, rest.n);
    const bool is_six = rest.n > 0 && rest.p[0] == '[';
    n = is_six ? bytes_find(rest, ']') + 1 : bytes_find(rest, ':');
    rest = bytes_slice(rest, 0, n < rest.n ? n : rest.n);
    if (rest.n == 0 || rest.n >= sizeof host) return false;
    (void)snprintf(host, sizeof host, "%.*s", (int)rest.n, (const char *)rest.p);
    return is_loopback_ip_text(rest) || is_localhost(host) || resolves_only_to_loopback(host);
}
