#include "host/url_text.h"

#include <stdio.h>
#include <string.h>

const char *url_text(const char *url, char *out, size_t size)
{
    const char *host = strrchr(url, '@'), *slashes = strstr(url, "://");
    const bool  has_scheme = host != NULL && slashes != NULL && slashes < host;
    const int   scheme_n = has_scheme ? (int)(slashes + strlen("://") - url) : 0;
    if (host == NULL) (void)snprintf(out, size, "%s", url);
    else (void)snprintf(out, size, "%.*s***%s", scheme_n, url, host);
    return out;
}
