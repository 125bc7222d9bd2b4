#include "cli/init_address.h"

#include <string.h>

#include "base/text.h"

enum { TLS_PORT = 443 };

bool init_address_decode(const char *url, struct init_address *out)
{
    const bool is_tls = bytes_starts(bytes_str(url), BYTES_LIT("https://"));
    if (!is_tls && !bytes_starts(bytes_str(url), BYTES_LIT("http://"))) return false;
    const char  *host = url + strlen(is_tls ? "https://" : "http://");
    const size_t n = strspn(host, "abcdefghijklmnopqrstuvwxyz0123456789.-");
    uint64_t     port = is_tls && host[n] == 0 ? TLS_PORT : 0;
    if (host[n] == ':' && text_to_u64(bytes_str(host + n + 1), INIT_PORT_MAX, &port) != GZ_OK)
        return false;
    if (n == 0 || n > INIT_HOST_MAX || port == 0) return false;
    *out = (struct init_address){.way = is_tls ? INIT_TLS : INIT_TUNNEL, .port = (unsigned)port};
    memcpy(out->host, host, n);
    if (!is_tls && (strcmp(out->host, "127.0.0.1") == 0 || strcmp(out->host, "localhost") == 0))
        out->way = INIT_LOOPBACK;
    return true;
}

bool is_same_server_address(const struct init_address *a, const struct init_address *b)
{
    return a->port == b->port && strcmp(a->host, b->host) == 0;
}
