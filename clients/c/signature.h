/* Guzheng's profile of HTTP message signatures (RFC 9421). */
#pragma once
#include <curl/curl.h>

#include "guzheng_client.h"
#include "key.h"

/* A bounded text. gzc_append returns false if the addition does not fit. */
struct gzc_text {
    char s[8192];
};
[[nodiscard, gnu::format(printf, 2, 3)]] bool gzc_append(struct gzc_text *t, const char *format,
                                                         ...);

/* Appends the headers for one attempt. */
[[nodiscard]] bool gzc_sign(const struct gzc_key *key, const char *url, const struct gzc_request *r,
                            struct curl_slist **headers);
