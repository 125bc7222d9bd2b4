/* Signed requests that a court checks a second and core, up to the nonce, beside OpenSSL, which
 * only verifies the same text. In CPU time, in turns. */
#include <openssl/evp.h>
#include <openssl/pem.h>

#include "bench.h"
#include "host/http_signature.h"

enum { TURNS = 5, TURN_US = 200000, NOW = 1797816600, BAR = 1500, TEXT_MAX = 4096 };

static const char base[] = "https://court.example", target[] = "/v1/filings";

struct work {
    struct http_signing_key key;
    struct http_head        head;
    EVP_PKEY               *pkey;
    uint8_t                 text[TEXT_MAX], der[256];
    size_t                  text_n, der_n;
};

static enum gz_err find_key(void *ctx, struct bytes, struct http_signing_key *out)
{
    *out = ((const struct work *)ctx)->key;
    return GZ_OK;
}

static enum gz_err take_nonce(void *, struct bytes, struct bytes, int64_t)
{
    return GZ_OK;
}

static void check_ours(struct work *w)
{
    const struct http_signature_verifier j = {base, NOW, w, find_key, take_nonce, NULL, NULL};
    struct http_signature_result         s;
    must_ok(http_signature_check(&w->head, &j, &s));
    http_signature_fini(&s);
}

static EVP_MD_CTX *context(struct work *w, EVP_PKEY_CTX **pkey)
{
    EVP_MD_CTX *ctx = EVP_MD_CTX_new();
    *pkey = EVP_PKEY_CTX_new_from_pkey(NULL, w->pkey, NULL);
    must(EVP_PKEY_CTX_set1_id(*pkey, "1234567812345678", 16) == 1);
    EVP_MD_CTX_set_pkey_ctx(ctx, *pkey);
    return ctx;
}

static void check_theirs(struct work *w)
{
    EVP_PKEY_CTX *pkey;
    EVP_MD_CTX   *ctx = context(w, &pkey);
    must(EVP_DigestVerifyInit(ctx, NULL, EVP_sm3(), NULL, w->pkey) == 1);
    must(EVP_DigestVerify(ctx, w->der, w->der_n, w->text, w->text_n) == 1);
    EVP_MD_CTX_free(ctx);
    EVP_PKEY_CTX_free(pkey);
}

static void sign_theirs(struct work *w)
{
    EVP_PKEY_CTX *pkey;
    EVP_MD_CTX   *ctx = context(w, &pkey);
    w->der_n = sizeof w->der;
    must(EVP_DigestSignInit(ctx, NULL, EVP_sm3(), NULL, w->pkey) == 1);
    must(EVP_DigestSign(ctx, w->der, &w->der_n, w->text, w->text_n) == 1);
    EVP_MD_CTX_free(ctx);
    EVP_PKEY_CTX_free(pkey);
}

static uint64_t one_turn(void (*run)(struct work *), struct work *w)
{
    const int64_t start = clock_us(CLOCK_PROCESS_CPUTIME_ID);
    int64_t       spent = 0;
    uint64_t      runs = 0;
    for (; spent < TURN_US; spent = clock_us(CLOCK_PROCESS_CPUTIME_ID) - start, runs++) run(w);
    return per_second(runs, spent);
}

/* A filing as the bank signs it, read as the server reads it; text lives as long as w. */
static void prepare(const char *folder, struct work *w, char text[TEXT_MAX])
{
    static const struct http_to_sign r = {.method = "POST",
                                          .base = base,
                                          .target = target,
                                          .content_type = "application/x-ndjson",
                                          .body = {(const uint8_t *)"{}\n", 3},
                                          .created_s = NOW};
    char                             path[TEXT_MAX];
    DEFER(buf_fini) struct buf       headers = {0};
    struct signer                   *signer = NULL;
    must(snprintf(path, sizeof path, "%s/http.pem", folder) < (int)sizeof path);
    must_ok(signer_create(path, SUITE_GM, KEY_HTTP, BYTES_LIT("bank-example"), &w->key.key));
    must_ok(signer_open(path, SUITE_GM, KEY_HTTP, BYTES_LIT("bank-example"), &signer));
    must_ok(http_signature_make(signer, &r, &headers));
    FILE *pem = fopen(path, "r");
    must(pem != NULL && (w->pkey = PEM_read_PrivateKey(pem, NULL, NULL, NULL)) != NULL);
    must(fclose(pem) == 0 && remove(path) == 0);
    const int n = snprintf(text, TEXT_MAX, "POST %s HTTP/1.1\r\nHost: court\r\n%.*s\r\n", target,
                           (int)headers.n, (const char *)headers.p);
    must(n > 0 && n < TEXT_MAX);
    w->text_n = headers.n; /* about as long as the text that is signed */
    memcpy(w->text, headers.p, headers.n);
    must_ok(http_head_read(text, (size_t)n, &w->head));
    w->head.target = target;
    signer_free(&signer);
}

int main(int argc, char **argv)
{
    static char        text[TEXT_MAX];
    static struct work w = {.key = {.valid_from = {2026, 1, 1}, .valid_until = {2026, 12, 31}}};
    uint64_t           ours = 0, theirs = 0;
    must(argc == 2);
    prepare(argv[1], &w, text);
    sign_theirs(&w);
    for (unsigned turn = 0; turn < TURNS; turn++) {
        const uint64_t x = one_turn(check_ours, &w), y = one_turn(check_theirs, &w);
        ours = x > ours ? x : ours;
        theirs = y > theirs ? y : theirs;
    }
    table_head("signed HTTP requests/s, one core");
    table_row("SM2 signatures checked", ours, theirs, bar_of_core(BAR));
    EVP_PKEY_free(w.pkey);
    return 0;
}
