/* Signatures of HTTP requests: whatever a head says, one rule is named, and only who holds the key
 * is let in. */
#include "fuzz.h"
#include "host/http_signature.h"

#include <string.h>

/* Of the seeds' signatures, at the time of which it is. */
static const char vkey[] = "bank-example+e0f6a4a5+/2VkMjU1MTkvaHR0cC92MQD1dolSR9uGfW2ru5H+0080pSqNY"
                           "PFB5qczBBOU0orYJw==";
enum { NOW = 1797816600 };

static enum gz_err find_key(void *, struct bytes keyid, struct http_signing_key *out)
{
    *out = (struct http_signing_key){.valid_from = {2026, 1, 1}, .valid_until = {2026, 12, 31}};
    require(keyid.n > 0);
    return key_decode(BYTES_LIT(vkey), &out->key);
}

static enum gz_err take_nonce(void *ctx, struct bytes, struct bytes nonce, int64_t until_s)
{
    *(bool *)ctx = true;
    require(nonce.n >= HTTP_NONCE_MIN && nonce.n <= HTTP_NONCE_MAX && until_s == NOW + 600);
    return GZ_OK;
}

int LLVMFuzzerTestOneInput(const uint8_t *data, size_t size)
{
    bool                                 is_taken = false;
    const struct http_signature_verifier j = {
        "https://court.example", NOW, &is_taken, find_key, take_nonce, NULL, NULL};
    const struct bytes           target = http_target_find((struct bytes){data, size});
    static struct http_head      head;
    struct http_signature_result s = {0};
    char                        *text = malloc(size + 1), *copy = calloc(1, target.n + 1);
    if (target.n > 0) memcpy(copy, target.p, target.n);
    if (size > 0) memcpy(text, data, size);
    if (http_head_read(text, size, &head) == GZ_OK) {
        head.target = copy;
        const enum gz_err e = http_signature_check(&head, &j, &s);
        require(e == (s.failed_rule == HTTP_SIGNATURE_FITS ? GZ_OK : GZ_DENIED));
        require((e == GZ_OK) == is_taken && (e == GZ_OK) == (s.detail.n == 0));
        require(http_signature_error_code(s.failed_rule)[0] != 0 || e == GZ_OK);
        /* The one text of the seeds that this key has signed. */
        require(e != GZ_OK || strcmp(head.target, "/v1/filings?after=3&limit=100") == 0);
    }
    http_signature_fini(&s);
    free(copy);
    free(text);
    return 0;
}
