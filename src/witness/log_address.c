#include "witness/log_address.h"

#include <stdio.h>
#include <string.h>

#include "base/text.h"
#include "core/crypto/hash.h"
#include "log/checkpoint_store.h"

/* Checks that the URL `base_url` serves a checkpoint of the chain named `origin`. GZ_MISSING: it
 * serves none, or another chain's. */
static enum gz_err check_url_serves_chain(struct http_client *http, const char *base_url,
                                          struct bytes origin, unsigned timeout_ms)
{
    DEFER(http_answer_fini) struct http_answer a = {0};
    char                                       url[LOG_ADDRESS_SIZE + 16];
    struct bytes                               rest, line;
    snprintf(url, sizeof url, "%s/checkpoint", base_url);
    const enum gz_err e = http_get(http, url, timeout_ms, CHECKPOINT_NOTE_MAX, &a);
    if (e != GZ_OK) return e == GZ_LIMIT ? GZ_MISSING : e;
    rest = buf_bytes(&a.body);
    return a.status == 200 && bytes_take_line(&rest, &line) && bytes_eq(line, origin) ? GZ_OK
                                                                                      : GZ_MISSING;
}

enum gz_err log_address_find(struct http_client *http, const char *given, struct bytes origin,
                             unsigned timeout_ms, char out[LOG_ADDRESS_SIZE])
{
    char              hex[2 * HASH_SIZE + 1];
    const struct hash h = hash_of(SUITE_INTL, origin);
    size_t            n = strlen(given);
    while (n > 0 && given[n - 1] == '/') n--;
    if (n + 1 + sizeof hex > LOG_ADDRESS_SIZE) return GZ_LIMIT;
    snprintf(out, LOG_ADDRESS_SIZE, "%.*s", (int)n, given);
    const enum gz_err e = check_url_serves_chain(http, out, origin, timeout_ms);
    if (e != GZ_MISSING) return e;
    text_to_hex(BYTES_OF(h.b), hex);
    snprintf(out, LOG_ADDRESS_SIZE, "%.*s/%s", (int)n, given, hex);
    return check_url_serves_chain(http, out, origin, timeout_ms);
}
