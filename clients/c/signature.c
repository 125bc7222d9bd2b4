#include "signature.h"

#include <inttypes.h>
#include <openssl/rand.h>
#include <stdarg.h>
#include <string.h>
#include <time.h>

enum { CLOCK_SKEW_S = 300, SIGNATURE_TEXT = 88, COVERED = 6 };

bool gzc_append(struct gzc_text *t, const char *format, ...)
{
    const size_t used = strlen(t->s);
    va_list      values;
    va_start(values, format);
    const int n = vsnprintf(t->s + used, sizeof t->s - used, format, values);
    va_end(values);
    return n >= 0 && (size_t)n < sizeof t->s - used;
}

static bool add_header(struct curl_slist **headers, const char *start, const char *value)
{
    struct gzc_text line = {0};
    if (!gzc_append(&line, "%s%s", start, value)) return false;
    struct curl_slist *longer = curl_slist_append(*headers, line.s);
    if (longer != NULL) *headers = longer;
    return longer != NULL;
}

static bool cover_body(const struct gzc_key *key, const struct gzc_request *r,
                       struct gzc_text *base, struct curl_slist **headers)
{
    char digest[GZC_DIGEST_FIELD_SIZE];
    return gzc_key_digest(key, r->body, r->size, digest) &&
           gzc_append(base, "\"content-digest\": %s\n\"content-type\": %s\n", digest,
                      r->media_type) &&
           add_header(headers, "Content-Digest: ", digest) &&
           add_header(headers, "Content-Type: ", r->media_type);
}

bool gzc_sign(const struct gzc_key *key, const char *url, const struct gzc_request *r,
              struct curl_slist **headers)
{
    struct gzc_text base = {0}, parameters = {0};
    uint64_t        nonce[2];
    uint8_t         signature[GZC_SIGNATURE_SIZE], text[SIGNATURE_TEXT + 2] = {0};
    if (RAND_bytes((uint8_t *)nonce, sizeof nonce) != 1 ||
        !gzc_append(&parameters, "(\"@method\" \"@target-uri\"%s);created=%lld;keyid=\"%s\"",
                    r->media_type == NULL ? "" : " \"content-digest\" \"content-type\"",
                    (long long)time(NULL), key->id) ||
        !gzc_append(&parameters, ";nonce=\"%016" PRIx64 "%016" PRIx64 "\"", nonce[0], nonce[1]) ||
        !gzc_append(&base, "\"@method\": %s\n\"@target-uri\": %s\n", r->method, url) ||
        (r->media_type != NULL && !cover_body(key, r, &base, headers)) ||
        !gzc_append(&base, "\"@signature-params\": %s", parameters.s) ||
        !gzc_key_sign(key, base.s, signature))
        return false;
    text[EVP_EncodeBlock(text, signature, sizeof signature)] = ':';
    return add_header(headers, "Signature-Input: sig=", parameters.s) &&
           add_header(headers, "Signature: sig=:", (const char *)text);
}

/* Fails unless the parameters list each of these components exactly once. */
static bool build_callback_base(const struct gzc_callback *c, const char *parameters,
                                struct gzc_text *base)
{
    static const char *const names[COVERED] = {"@method",      "@target-uri", "content-digest",
                                               "content-type", "webhook-id",  "webhook-timestamp"};
    const char              *unused[COVERED] = {"POST", c->url}, *rest = parameters + 1;
    for (size_t i = 2; i < COVERED; i++) unused[i] = c->header(c->ctx, names[i]);
    for (size_t n = 0; n < COVERED; n++) {
        char   name[32];
        int    length = 0;
        size_t i = 0;
        if (sscanf(rest, " \"%31[^\"]\"%n", name, &length) != 1 || length == 0) return false;
        while (i < COVERED && strcmp(names[i], name) != 0) i++;
        if (i == COVERED || unused[i] == NULL || !gzc_append(base, "\"%s\": %s\n", name, unused[i]))
            return false;
        unused[i] = NULL;
        rest += length;
    }
    return *rest == ')' && gzc_append(base, "\"@signature-params\": %s", parameters);
}

/* Returns the parameters from their opening parenthesis on, or NULL if a header is malformed. */
static const char *read_signature(const struct gzc_callback *c, uint8_t out[SIGNATURE_TEXT])
{
    const char *input = c->header(c->ctx, "signature-input");
    const char *value = c->header(c->ctx, "signature");
    const char *label_end = input == NULL ? NULL : strstr(input, "=(");
    if (label_end == NULL || value == NULL) return NULL;
    const size_t n = (size_t)(label_end - input) + 1;
    if (strlen(value) != n + SIGNATURE_TEXT + 2 || strncmp(input, value, n) != 0 ||
        EVP_DecodeBlock(out, (const uint8_t *)value + n + 1, SIGNATURE_TEXT) < GZC_SIGNATURE_SIZE)
        return NULL;
    return input + n;
}

static const char *find_failed_rule(const struct gzc_key *key, const struct gzc_callback *c)
{
    struct gzc_text base = {0}, keyid = {0};
    uint8_t         signature[SIGNATURE_TEXT];
    char            digest[GZC_DIGEST_FIELD_SIZE];
    const char     *parameters = read_signature(c, signature);
    if (parameters == NULL) return "signature_form";
    if (!build_callback_base(c, parameters, &base)) return "signature_coverage";
    if (!gzc_append(&keyid, ";keyid=\"%s\"", key->id) || strstr(parameters, keyid.s) == NULL)
        return "key_unknown";
    const char     *created = strstr(parameters, ";created=");
    const long long at = created == NULL ? 0 : strtoll(created + strlen(";created="), NULL, 10);
    if (at < time(NULL) - CLOCK_SKEW_S || at > time(NULL) + CLOCK_SKEW_S) return "signature_time";
    if (!gzc_key_verifies(key, base.s, signature)) return "signature_wrong";
    if (!gzc_key_digest(key, c->body, c->size, digest) ||
        strcmp(digest, c->header(c->ctx, "content-digest")) != 0)
        return "content_digest";
    return NULL;
}

bool gzc_verify_callback(const char *vkey, const struct gzc_callback *callback, const char **code)
{
    struct gzc_key key;
    *code = gzc_key_read_public(vkey, &key) ? find_failed_rule(&key, callback) : "key_unknown";
    EVP_PKEY_free(key.pkey);
    return *code == NULL;
}
