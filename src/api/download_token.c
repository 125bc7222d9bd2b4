#include "api/download_token.h"

#include <openssl/crypto.h>
#include <pthread.h>
#include <string.h>

#include "base/text.h"
#include "vault/hmac.h"

struct download_token {
    struct hash session;
    uint8_t     expires_s[8];
    struct hash mac;
};
static_assert(FILE_TOKEN_SIZE == 2 * sizeof(struct download_token) + 1,
              "a token is its hex digits");

static uint8_t token_key[HASH_SIZE];

static void generate_token_mac_key(void)
{
    random_bytes(token_key, sizeof token_key);
}

static void hmac_add_length_prefixed(struct hmac *m, struct bytes text)
{
    uint8_t n[8];
    write_be64(n, text.n);
    hmac_add(m, BYTES_OF(n));
    hmac_add(m, text);
}

static struct hash mac_of_token(const struct download_token *t, const struct http_request *r)
{
    static pthread_once_t        once = PTHREAD_ONCE_INIT;
    const struct http_fields    *query = &http_request_head(r)->query;
    DEFER(hmac_fini) struct hmac m;
    (void)pthread_once(&once, generate_token_mac_key);
    hmac_init(&m, BYTES_OF(token_key));
    hmac_add(&m, BYTES_OF(t->session.b));
    hmac_add_length_prefixed(&m, r->path);
    for (const struct http_field *f = query->list; f < query->list + query->n; f++) {
        if (strcmp(f->name, "view") == 0 || strcmp(f->name, "token") == 0) continue;
        hmac_add_length_prefixed(&m, bytes_str(f->name));
        hmac_add_length_prefixed(&m, bytes_str(f->value));
    }
    return hmac_of(&m, BYTES_OF(t->expires_s));
}

void download_token_make(const struct http_request *r, const struct hash *session, struct time now,
                         char out[FILE_TOKEN_SIZE])
{
    struct download_token t = {.session = *session};
    write_be64(t.expires_s, (uint64_t)now.s + FILE_TOKEN_LIFE_S);
    t.mac = mac_of_token(&t, r);
    text_to_hex((struct bytes){(const uint8_t *)&t, sizeof t}, out);
}

enum gz_err download_token_check(const struct http_request *r, struct time now,
                                 struct hash *session)
{
    const char           *text = http_query(r, "token");
    struct download_token t;
    if (text == NULL || text_from_hex(bytes_str(text), (uint8_t *)&t, sizeof t) != GZ_OK)
        return GZ_MISSING;
    const struct hash mac = mac_of_token(&t, r);
    if (CRYPTO_memcmp(mac.b, t.mac.b, HASH_SIZE) != 0 || (uint64_t)now.s >= read_be64(t.expires_s))
        return GZ_MISSING;
    *session = t.session;
    return GZ_OK;
}
