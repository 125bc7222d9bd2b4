/* The worked examples of the courts' filing interface, and each way to sign wrongly by its name. */
#include "host/http_signature.h"

#include <stdio.h>
#include <stdlib.h>
#include <string.h>
#include <unistd.h>

#include "base/text.h"
#include "check.h"
#include "core/base64.h"
#include "host/file.h"
#include "host/http_client.h"
#include "host/http_server.h"

enum { CREATED = 1797816600, TEXT_MAX = 4096, NONCES_MAX = 16 };

/* Test keys, as the interface publishes them. */
static const struct example_key {
    const char *secret, *vkey;
} bank_sm2 =
    {"bc345f5529bb9823c168849f179738358301acc1c776944d71f3da9784883558",
     "bank-example+255ff99d+/3NtMi1zbTMvaHR0cC92MQAEZFaAfny7aAK8iCWFHkEmaDnH6MK5ewGdRbWd7ZZI"
     "HLB5hbynaJbhcPBbOOg3ed4qQ9QC1FeSRZ8B31tY7K4VZw=="},
  bank_ed25519 =
      {"31e2e0f4c4377e319d009928a5818dc8ce04219ef8af380f937153ece5eb8fbe",
       "bank-example+e0f6a4a5+/2VkMjU1MTkvaHR0cC92MQD1dolSR9uGfW2ru5H+0080pSqNYPFB5qczBBOU"
       "0orYJw=="},
  court_sm2 = {
      "c185f8857a4b64a971773c7d081d35b96eeb60f6fa4af84a41a04885e89dd115",
      "court-example+396c3dcb+/3NtMi1zbTMvaHR0cC92MQAEPRbIrl2nXMU4Hm+JnYneJoYzjFk/o/Z0XbczBqb"
      "FfZT0972CIzkgPRGoRzNeKx/9dIEgbX0zqtRgZyTYy5khZg=="};

static const struct example {
    const struct example_key *key;
    const char               *base, *request, *body, *signed_base;
    const char *method, *target, *content_type, *webhook_id, *nonce; /* what makes it */
} with_body =
    {&bank_sm2,
     "https://court.example",
     "POST /v1/filings HTTP/1.1\r\n"
     "Host: gateway\r\n"
     "Content-Type: application/x-ndjson\r\n"
     "Content-Digest: sm3=:irPXby2Zltr7Fy18hBpMmAMEwz9bjNsyRAbP/No1URk=:\r\n"
     "Signature-Input: sig=(\"@method\" \"@target-uri\" \"content-digest\" "
     "\"content-type\");created=1797816600;nonce=\"n0nce-example-A01\";"
     "keyid=\"bank-example+255ff99d\"\r\n"
     "Signature: sig=:Cs8f3pGIMt+V6vX60Ux/VcyIMRo2E57II28DV4mjzXBERBWaaFcxI9hWrIo0lSliayPpv"
     "DNrLwxn0QTjOEMTzA==:\r\n\r\n",
     "{\"reference\":\"HT-2026-0001-C1\",\"kind\":\"withdrawal\",\"court\":\"鲁9999\","
     "\"about\":\"HT-2026-0001\"}\n",
     "\"@method\": POST\n"
     "\"@target-uri\": https://court.example/v1/filings\n"
     "\"content-digest\": sm3=:irPXby2Zltr7Fy18hBpMmAMEwz9bjNsyRAbP/No1URk=:\n"
     "\"content-type\": application/x-ndjson\n"
     "\"@signature-params\": (\"@method\" \"@target-uri\" \"content-digest\" "
     "\"content-type\");created=1797816600;nonce=\"n0nce-example-A01\";"
     "keyid=\"bank-example+255ff99d\"",
     "POST",
     "/v1/filings",
     "application/x-ndjson",
     NULL,
     "n0nce-example-A01"},
  without_body =
      {&bank_ed25519,
       "https://court.example",
       "GET /v1/filings?after=3&limit=100 HTTP/1.1\r\n"
       "Host: gateway\r\n"
       "Signature-Input: sig=(\"@method\" \"@target-uri\");created=1797816600;"
       "nonce=\"n0nce-example-B01\";keyid=\"bank-example+e0f6a4a5\"\r\n"
       "Signature: sig=:r7+6a1BBakqs99DV0jj0s1bjF7HA8K6QNEBXsUFKehbJWX8vdLCPfF20Xoxeot8n4"
       "NxCSmsmAVZ+Zi8z6jXCDg==:\r\n\r\n",
       "",
       "\"@method\": GET\n"
       "\"@target-uri\": https://court.example/v1/filings?after=3&limit=100\n"
       "\"@signature-params\": (\"@method\" \"@target-uri\");created=1797816600;"
       "nonce=\"n0nce-example-B01\";keyid=\"bank-example+e0f6a4a5\"",
       "GET",
       "/v1/filings?after=3&limit=100",
       NULL,
       NULL,
       "n0nce-example-B01"},
  call_back = {
      &court_sm2,
      "https://bank.example",
      "POST /court-calls HTTP/1.1\r\n"
      "Host: gateway\r\n"
      "Content-Type: application/json\r\n"
      "Webhook-Id: HT-2026-0001:3\r\n"
      "Webhook-Timestamp: 1797816600\r\n"
      "Content-Digest: sm3=:vC7WNvbBzX3tLg4ulRuSl/bbV8A1J6lmsuefsSOySic=:\r\n"
      "Signature-Input: sig=(\"@method\" \"@target-uri\" \"content-digest\" "
      "\"content-type\" \"webhook-id\" \"webhook-timestamp\");created=1797816600;"
      "nonce=\"n0nce-example-C01\";keyid=\"court-example+396c3dcb\"\r\n"
      "Signature: sig=:mhyst8fCEgysF7uEVOoQh/4bPEggktRgUjJpKMRiiilbrkVlgNbAgoM+600l4fW7+Pw94+"
      "0gyBZm8gnQa0T0ZA==:\r\n\r\n",
      "{\"type\":\"filing.changed\",\"timestamp\":\"2026-12-22T10:00:00.000+08:00\","
      "\"data\":{}}",
      "\"@method\": POST\n"
      "\"@target-uri\": https://bank.example/court-calls\n"
      "\"content-digest\": sm3=:vC7WNvbBzX3tLg4ulRuSl/bbV8A1J6lmsuefsSOySic=:\n"
      "\"content-type\": application/json\n"
      "\"webhook-id\": HT-2026-0001:3\n"
      "\"webhook-timestamp\": 1797816600\n"
      "\"@signature-params\": (\"@method\" \"@target-uri\" \"content-digest\" "
      "\"content-type\" \"webhook-id\" \"webhook-timestamp\");created=1797816600;"
      "nonce=\"n0nce-example-C01\";keyid=\"court-example+396c3dcb\"",
      "POST",
      "/court-calls",
      "application/json",
      "HT-2026-0001:3",
      "n0nce-example-C01"};
static const struct example *const examples[] = {&with_body, &without_body, &call_back};

/* --- the side that checks --------------------------------------------------------------------- */

static struct known {
    struct http_signing_key keys[3];
    char                    nonces[NONCES_MAX][HTTP_KEYID_MAX + HTTP_NONCE_MAX + 2];
    size_t                  nonces_n;
    int64_t                 until_s;
    enum gz_err             fails; /* what the database says */
} known;

static enum gz_err find_key(void *ctx, struct bytes keyid, struct http_signing_key *out)
{
    const struct known *k = ctx;
    char                id[2 * KEY_ID_SIZE + 1], text[HTTP_KEYID_MAX + 1];
    if (k->fails != GZ_OK) return k->fails;
    for (size_t i = 0; i < COUNT_OF(k->keys); i++) {
        text_to_hex(BYTES_OF(k->keys[i].key.id), id);
        (void)snprintf(text, sizeof text, "%s+%s", k->keys[i].key.name, id);
        if (!bytes_eq(keyid, bytes_str(text))) continue;
        *out = k->keys[i];
        return GZ_OK;
    }
    return GZ_MISSING;
}

static enum gz_err take_nonce(void *ctx, struct bytes keyid, struct bytes nonce, int64_t until_s)
{
    struct known *k = ctx;
    char          text[sizeof k->nonces[0]];
    (void)snprintf(text, sizeof text, "%.*s %.*s", (int)keyid.n, (const char *)keyid.p,
                   (int)nonce.n, (const char *)nonce.p);
    for (size_t i = 0; i < k->nonces_n; i++)
        if (strcmp(k->nonces[i], text) == 0) return GZ_CONFLICT;
    assert_true(k->nonces_n < NONCES_MAX);
    (void)strcpy(k->nonces[k->nonces_n++], text);
    k->until_s = until_s;
    return GZ_OK;
}

static int begin(void **)
{
    known = (struct known){0};
    for (size_t i = 0; i < COUNT_OF(examples); i++) {
        known.keys[i] =
            (struct http_signing_key){.valid_from = {2026, 1, 1}, .valid_until = {9999, 12, 31}};
        assert_ok(key_decode(bytes_str(examples[i]->key->vkey), &known.keys[i].key));
    }
    return 0;
}

static struct http_signature_result result;

static int end(void **)
{
    http_signature_fini(&result);
    return 0;
}

/* What a court with this base says at now_s to the request; the body's rule too. */
static enum http_signature_check_rule judge(const char *base, const char *request,
                                            struct bytes body, int64_t now_s)
{
    static char                          text[TEXT_MAX], target[TEXT_MAX];
    const struct http_signature_verifier j = {base,       now_s, &known, find_key,
                                              take_nonce, NULL,  NULL};
    const struct bytes                   at = http_target_find(bytes_str(request));
    struct http_head                     head;
    (void)snprintf(text, sizeof text, "%s", request);
    (void)snprintf(target, sizeof target, "%.*s", (int)at.n, (const char *)at.p);
    assert_ok(http_head_read(text, strlen(text), &head));
    head.target = target;
    http_signature_fini(&result);
    enum gz_err e = http_signature_check(&head, &j, &result);
    if (e == GZ_OK) e = http_signature_check_body(&result, hash_of(result.key.suite, body));
    assert_int_equal(e, result.failed_rule == HTTP_SIGNATURE_FITS ? GZ_OK : GZ_DENIED);
    assert_int_equal(result.detail.n > 0, result.failed_rule != HTTP_SIGNATURE_FITS);
    return result.failed_rule;
}

static enum http_signature_check_rule judge_example(const struct example *x)
{
    return judge(x->base, x->request, bytes_str(x->body), CREATED);
}

/* The example with one text in it replaced. */
static const char *changed(const char *request, const char *from, const char *to)
{
    static char out[2][TEXT_MAX];
    static int  turn;
    const char *at = strstr(request, from);
    assert_non_null(at);
    turn = !turn;
    (void)snprintf(out[turn], TEXT_MAX, "%.*s%s%s", (int)(at - request), request, to,
                   at + strlen(from));
    return out[turn];
}

static bool says(const char *text)
{
    return memmem(result.detail.p, result.detail.n, text, strlen(text)) != NULL;
}

static void the_examples_are_right(void **)
{
    for (size_t i = 0; i < COUNT_OF(examples); i++) {
        assert_int_equal(judge_example(examples[i]), HTTP_SIGNATURE_FITS);
        assert_string_equal(result.key.name, i == 2 ? "court-example" : "bank-example");
        assert_int_equal(known.until_s, CREATED + 600);
        assert_int_equal(judge_example(examples[i]), HTTP_SIGNATURE_NONCE);
    }
}

static void each_defect_has_its_name(void **)
{
    static const char first[] = "\"@method\" \"@target-uri\" \"content-digest\"";
    static const struct {
        const char                    *from, *to;
        enum http_signature_check_rule rule;
    } cases[] = {
        {"Signature-Input: ", "X: ", HTTP_SIGNATURE_MISSING},
        {"Signature: ", "X: ", HTTP_SIGNATURE_MISSING},
        {"Signature: ", "Signature: sig=:aaaa:\r\nSignature: ", HTTP_SIGNATURE_FORM},
        {"Signature-Input: sig=", "Signature-Input: ", HTTP_SIGNATURE_FORM},
        {"Signature-Input: sig=", "Signature-Input: Sig=", HTTP_SIGNATURE_FORM},
        {"Signature-Input: sig=", "Signature-Input: other=", HTTP_SIGNATURE_FORM},
        {"Signature: sig=:", "Signature: sig=", HTTP_SIGNATURE_FORM},
        {"Signature: sig=:", "Signature: sig=:*", HTTP_SIGNATURE_FORM},
        {"==:\r\n\r\n", "==:, b=:aaaa:\r\n\r\n", HTTP_SIGNATURE_FORM},
        {"ff99d\"\r\n", "ff99d\", b=()\r\n", HTTP_SIGNATURE_FORM},
        {"ff99d\"\r\n", "ff99d\";alg=\"sm2\"\r\n", HTTP_SIGNATURE_FORM},
        {"ff99d\"\r\n", "ff99d\";created=1797816600\r\n", HTTP_SIGNATURE_FORM},
        {";created=1797816600", "", HTTP_SIGNATURE_FORM},
        {";created=1797816600", ";created=\"1797816600\"", HTTP_SIGNATURE_FORM},
        {";created=1797816600", ";created=-1", HTTP_SIGNATURE_FORM},
        {";created=1797816600", ";created=1797816600000000", HTTP_SIGNATURE_FORM},
        {";created=", ";created=99999999999999999;created=", HTTP_SIGNATURE_FORM},
        {";created=", "; created=", HTTP_SIGNATURE_FORM},
        {";nonce=", ";nonce=\"\";nonce=", HTTP_SIGNATURE_FORM},
        {";nonce=\"n0nce-example-A01\"", "", HTTP_SIGNATURE_FORM},
        {"n0nce-example-A01", "n0nce-example-A", HTTP_SIGNATURE_FORM},
        {"n0nce-example-A01", "n0nce-example-A 1", HTTP_SIGNATURE_FORM},
        {";keyid=\"bank-example+255ff99d\"", "", HTTP_SIGNATURE_FORM},
        {"\"@method\" \"", "\"@method\"  \"", HTTP_SIGNATURE_FORM},
        {"\"@method\"", "@method", HTTP_SIGNATURE_FORM},
        {"\"content-type\")", "\"content-type\";sf)", HTTP_SIGNATURE_FORM},
        {"\"content-type\")", "\"content-type\"", HTTP_SIGNATURE_FORM},
        {"/v1/filings", "/v1/固", HTTP_SIGNATURE_FORM},
        {"Content-Type: ", "Content-Type: a\r\nContent-Type: ", HTTP_SIGNATURE_FORM},
        {first, "\"@method\" \"content-digest\"", HTTP_SIGNATURE_COVERAGE},
        {first, "\"@method\" \"@target-uri\"", HTTP_SIGNATURE_COVERAGE},
        {first, "\"@method\" \"@target-uri\" \"content-digest\" \"host\"", HTTP_SIGNATURE_COVERAGE},
        {first, "\"@method\" \"@target-uri\" \"content-digest\" \"@method\"",
         HTTP_SIGNATURE_COVERAGE},
        {"Host: ", "Webhook-Id: 1\r\nHost: ", HTTP_SIGNATURE_COVERAGE},
        {"Content-Type: ", "X: ", HTTP_SIGNATURE_COVERAGE},
        {"Content-Digest: ", "X: ", HTTP_SIGNATURE_COVERAGE},
        {"bank-example+255ff99d", "bank-example+255ff99e", HTTP_SIGNATURE_KEY},
        {";created=1797816600", ";created=1797816900", HTTP_SIGNATURE_WRONG},
        {";created=1797816600", ";created=1797816901", HTTP_SIGNATURE_TIME},
        {";created=1797816600", ";created=1797816299", HTTP_SIGNATURE_TIME},
        {"POST ", "PUT ", HTTP_SIGNATURE_WRONG},
        {"/v1/filings", "/v1/filings?", HTTP_SIGNATURE_WRONG},
        {"/v1/filings", "/v1/filing%73", HTTP_SIGNATURE_WRONG},
        {"x-ndjson", "json", HTTP_SIGNATURE_WRONG},
        {"n0nce-example-A01", "n0nce-example-A02", HTTP_SIGNATURE_WRONG},
        {"sm3=:i", "sm3=:j", HTTP_SIGNATURE_WRONG},
        {"bank-example+255ff99d", "court-example+396c3dcb", HTTP_SIGNATURE_WRONG},
        {"sig=:Cs8f3", "sig=:Cs8f", HTTP_SIGNATURE_FORM},
        {"sig=:Cs8f", "sig=:", HTTP_SIGNATURE_WRONG},
        {"sig=:Cs8f", "sig=:Cs8fCs8f", HTTP_SIGNATURE_WRONG},
    };
    for (size_t i = 0; i < COUNT_OF(cases); i++) {
        const char *request = changed(with_body.request, cases[i].from, cases[i].to);
        const enum http_signature_check_rule rule =
            judge(with_body.base, request, bytes_str(with_body.body), CREATED);
        if (rule != cases[i].rule)
            fail_msg("%s → %s: %s", cases[i].from, cases[i].to, http_signature_error_code(rule));
    }
    assert_int_equal(known.nonces_n, 0); /* who cannot sign burns none */
    assert_int_equal(judge_example(&with_body), HTTP_SIGNATURE_FITS);
}

static void a_body_must_be_the_signed_one(void **)
{
    assert_int_equal(judge(with_body.base, with_body.request, BYTES_LIT("{}"), CREATED),
                     HTTP_SIGNATURE_DIGEST);
    assert_true(says("is not the sm3 of the body"));
    const char *bodied = changed(without_body.request, "Host: ", "Content-Length: 1\r\nHost: ");
    assert_int_equal(judge(without_body.base, bodied, BYTES_LIT("a"), CREATED),
                     HTTP_SIGNATURE_COVERAGE);
    assert_true(says("@method @target-uri content-digest content-type"));
}

static void the_first_rule_that_fails_is_named(void **)
{
    const char *request = with_body.request;
    request = changed(request, "sig=:Cs8f", "sig=:Cs8g");
    assert_int_equal(judge(with_body.base, request, BYTES_LIT("{}"), CREATED),
                     HTTP_SIGNATURE_WRONG);
    assert_int_equal(judge(with_body.base, request, BYTES_LIT("{}"), CREATED + 301),
                     HTTP_SIGNATURE_TIME);
    request = changed(request, "+255ff99d", "+255ff99e");
    assert_int_equal(judge(with_body.base, request, BYTES_LIT("{}"), CREATED + 301),
                     HTTP_SIGNATURE_KEY);
    request = changed(request, " \"content-type\"", "");
    assert_int_equal(judge(with_body.base, request, BYTES_LIT("{}"), CREATED + 301),
                     HTTP_SIGNATURE_COVERAGE);
    request = changed(request, ";created=", ";made=");
    assert_int_equal(judge(with_body.base, request, BYTES_LIT("{}"), CREATED + 301),
                     HTTP_SIGNATURE_FORM);
    request = changed(request, "Signature: ", "X: ");
    assert_int_equal(judge(with_body.base, request, BYTES_LIT("{}"), CREATED + 301),
                     HTTP_SIGNATURE_MISSING);
    assert_int_equal(judge_example(&with_body), HTTP_SIGNATURE_FITS);
    assert_int_equal(judge(with_body.base, with_body.request, BYTES_LIT("{}"), CREATED),
                     HTTP_SIGNATURE_NONCE);
}

static void who_signs_wrongly_sees_the_base(void **)
{
    for (size_t i = 0; i < COUNT_OF(examples); i++) {
        const struct example *x = examples[i];
        const char *request = changed(x->request, "Signature: sig=:", "Signature: sig=:aaaa");
        assert_int_equal(judge(x->base, request, bytes_str(x->body), CREATED),
                         HTTP_SIGNATURE_WRONG);
        assert_true(says(x->signed_base));
    }
    assert_int_equal(
        judge("https://other.example", with_body.request, bytes_str(with_body.body), CREATED),
        HTTP_SIGNATURE_WRONG);
    assert_true(says("\"@target-uri\": https://other.example/v1/filings\n"));
}

static void a_key_has_its_days(void **)
{
    struct http_signing_key *k = &known.keys[0]; /* CREATED is 2026-12-21 in Beijing */
    k->valid_from = (struct date){2026, 12, 22};
    assert_int_equal(judge_example(&with_body), HTTP_SIGNATURE_KEY);
    assert_string_equal(http_signature_key_rejection_reason(&result), "key_not_yet_valid");
    k->valid_from = k->valid_until = (struct date){2026, 12, 21};
    assert_int_equal(judge_example(&with_body), HTTP_SIGNATURE_FITS);
    k->valid_until = (struct date){2026, 12, 20};
    assert_int_equal(judge_example(&with_body), HTTP_SIGNATURE_KEY);
    assert_string_equal(http_signature_key_rejection_reason(&result), "key_expired");
    k->valid_until = (struct date){9999, 12, 31};
    k->key.purpose = KEY_SUBMISSION;
    assert_int_equal(judge_example(&with_body), HTTP_SIGNATURE_KEY);
}

static void a_broken_store_is_no_refusal(void **)
{
    char text[] = "GET / HTTP/1.0\r\nSignature-Input: a=(\"@method\" \"@target-uri\");created=1;"
                  "nonce=\"1234567890123456\";keyid=\"a\"\r\nSignature: a=:aaaa:\r\n\r\n";
    const struct http_signature_verifier j = {"http://a", 1,    &known, find_key,
                                              take_nonce, NULL, NULL};
    struct http_head                     head;
    known.fails = GZ_IO;
    assert_ok(http_head_read(text, sizeof text - 1, &head));
    head.target = "/";
    assert_err(http_signature_check(&head, &j, &result), GZ_IO);
    assert_int_equal(result.failed_rule, HTTP_SIGNATURE_FITS);
}

/* --- the side that signs ---------------------------------------------------------------------- */

/* The PKCS#8 file of a secret given in hex. */
static struct signer *open_signer(const struct example_key *k, const char *name)
{
    static const char sm2[] =
        "3041020100301306072a8648ce3d020106082a811ccf5501822d042730250201010420",
                      ed25519[] = "302e020100300506032b657004220420";
    char                       path[] = "/tmp/http_signature_XXXXXX", hex[256];
    uint8_t                    der[128];
    DEFER(buf_fini) struct buf pem = {0};
    struct key                 key;
    struct signer             *s = NULL;
    const int                  fd = mkstemp(path);
    assert_ok(key_decode(bytes_str(k->vkey), &key));
    const size_t n = (size_t)snprintf(hex, sizeof hex, "%s%s",
                                      key.suite == SUITE_GM ? sm2 : ed25519, k->secret) /
                     2;
    assert_ok(text_from_hex(bytes_str(hex), der, n));
    assert_ok(buf_add_str(&pem, "-----BEGIN PRIVATE KEY-----\n"));
    assert_ok(base64_add(BASE64_STD_PADDED, (struct bytes){der, n}, &pem));
    assert_ok(buf_add_str(&pem, "\n-----END PRIVATE KEY-----\n"));
    assert_ok(file_write_all(fd, pem.p, pem.n, 0));
    (void)close(fd);
    assert_ok(
        signer_open(path, key.suite, KEY_HTTP, bytes_str(name == NULL ? key.name : name), &s));
    (void)unlink(path);
    return s;
}

static struct http_to_sign as_made(const struct example *x)
{
    return (struct http_to_sign){.method = x->method,
                                 .base = x->base,
                                 .target = x->target,
                                 .content_type = x->content_type,
                                 .webhook_id = x->webhook_id,
                                 .body = bytes_str(x->body),
                                 .created_s = CREATED,
                                 .nonce = x->nonce};
}

static const char *made(struct signer *s, const struct http_to_sign *r)
{
    static char                text[TEXT_MAX];
    DEFER(buf_fini) struct buf headers = {0};
    assert_ok(http_signature_make(s, r, &headers));
    (void)snprintf(text, sizeof text, "%s %s HTTP/1.1\r\nHost: gateway\r\n%.*s\r\n", r->method,
                   r->target, (int)headers.n, (const char *)headers.p);
    return text;
}

/* Each line of ours is one of the example's, but for the case of names; SM2 signs with chance. */
static void our_headers_are_the_examples(void **)
{
    for (size_t i = 0; i < COUNT_OF(examples); i++) {
        const struct example     *x = examples[i];
        struct signer            *s = open_signer(x->key, NULL);
        const struct http_to_sign r = as_made(x);
        const char               *request = made(s, &r);
        const bool                has_chance = x->key != &bank_ed25519;
        for (const char *line = request; *line != '\r'; line = strstr(line, "\r\n") + 2) {
            char one[TEXT_MAX];
            (void)snprintf(one, sizeof one, "%.*s", (int)(strstr(line, "\r\n") - line + 2), line);
            if (!has_chance || strncmp(one, "signature:", 10) != 0)
                assert_non_null(strcasestr(x->request, one));
        }
        assert_int_equal(judge(x->base, request, r.body, CREATED), HTTP_SIGNATURE_FITS);
        signer_free(&s);
    }
}

/* Signed by the right key, so that nothing else is wrong with it. */
static void an_empty_digest_fits_no_body(void **)
{
    static const char parameters[] = "(\"@method\" \"@target-uri\" \"content-digest\" "
                                     "\"content-type\");created=1797816600;"
                                     "nonce=\"0123456789abcdef\";keyid=\"bank-example+255ff99d\"";
    struct signer    *s = open_signer(&bank_sm2, NULL);
    char              text[TEXT_MAX], encoded[128] = {0};
    uint8_t           signature[KEY_SIGNATURE_SIZE];
    (void)snprintf(text, sizeof text,
                   "\"@method\": POST\n\"@target-uri\": https://court.example/a\n"
                   "\"content-digest\": \n\"content-type\": a/b\n\"@signature-params\": %s",
                   parameters);
    assert_ok(signer_sign(s, bytes_str(text), signature));
    base64_encode(BASE64_STD_PADDED, BYTES_OF(signature), encoded);
    (void)snprintf(text, sizeof text,
                   "POST /a HTTP/1.1\r\nHost: x\r\nContent-Type: a/b\r\nContent-Digest:\r\n"
                   "Signature-Input: a=%s\r\nSignature: a=:%s:\r\n\r\n",
                   parameters, encoded);
    assert_int_equal(judge("https://court.example", text, BYTES_LIT("{}"), CREATED),
                     HTTP_SIGNATURE_DIGEST);
    signer_free(&s);
}

static void each_sending_has_its_own_nonce(void **)
{
    struct signer      *s = open_signer(&bank_sm2, NULL);
    struct http_to_sign r = as_made(&with_body);
    r.nonce = NULL;
    r.method = "PUT";
    r.body = (struct bytes){0};
    for (int i = 0; i < 3; i++)
        assert_int_equal(judge(r.base, made(s, &r), r.body, CREATED + 300), HTTP_SIGNATURE_FITS);
    signer_free(&s);
}

static void what_no_header_carries_is_not_signed(void **)
{
    struct signer             *s = open_signer(&bank_sm2, NULL), *chinese = NULL;
    const struct http_to_sign  good = as_made(&call_back);
    struct http_to_sign        tries[11];
    DEFER(buf_fini) struct buf headers = {0};
    for (size_t i = 0; i < COUNT_OF(tries); i++) tries[i] = good;
    tries[0].base = "https://court.example/";
    tries[1].base = "";
    tries[2].target = "v1";
    tries[3].target = "/a b";
    tries[4].target = "/固";
    tries[5].target = "/a#b";
    tries[6].content_type = NULL;
    tries[7].content_type = "a\r\nb: c";
    tries[8].webhook_id = "";
    tries[9].webhook_id = "1 ";
    tries[10].nonce = "short";
    for (size_t i = 0; i < COUNT_OF(tries); i++)
        assert_err(http_signature_make(s, &tries[i], &headers), GZ_MALFORMED);
    chinese = open_signer(&bank_sm2, "银行");
    assert_err(http_signature_make(chinese, &good, &headers), GZ_MALFORMED);
    assert_int_equal(headers.n, 0);
    signer_free(&chinese);
    signer_free(&s);
}

/* --- over the wire ---------------------------------------------------------------------------- */

/* As a court does it: the key's rules before the body, which is hashed while it comes. */
struct arriving {
    struct http_signature_result signature;
    struct hasher                hasher;
};

static enum gz_err answer_refusal(const struct http_signature_result *s, struct http_reply *reply)
{
    reply->status = 401;
    reply->content_type = "text/plain";
    return buf_add_str(&reply->body, http_signature_error_code(s->failed_rule));
}

static enum gz_err open_body(void *ctx, const struct http_request *r, struct http_reply *reply,
                             void **state)
{
    struct arriving                     *a = calloc(1, sizeof *a);
    const struct http_signature_verifier j = {ctx,        CREATED, &known, find_key,
                                              take_nonce, NULL,    NULL};
    *state = a;
    const enum gz_err e = http_signature_check(http_request_head(r), &j, &a->signature);
    if (e == GZ_DENIED) return answer_refusal(&a->signature, reply);
    hasher_init(&a->hasher, a->signature.key.suite);
    return e;
}

static enum gz_err take_body(void *state, struct bytes piece, struct http_reply *)
{
    hasher_add(&((struct arriving *)state)->hasher, piece);
    return GZ_OK;
}

static void close_body(void *state)
{
    http_signature_fini(&((struct arriving *)state)->signature);
    free(state);
}

static enum gz_err end_body(void *, const struct http_request *r, struct http_reply *reply)
{
    struct arriving  *a = r->upload;
    const enum gz_err e = http_signature_check_body(&a->signature, hasher_end(&a->hasher));
    return e == GZ_DENIED ? answer_refusal(&a->signature, reply) : e;
}

/* No target may end in "?", because newer libcurl drops an empty query. */
static void a_request_arrives_as_it_was_signed(void **)
{
    static char                     base[] = "https://court.example";
    static const char *const        targets[] = {"/a/x?offset=0&size=7", "/a/../a/./b//c?d=../e",
                                                 "/a/%e5%9B%ba+%2f?q=%20&&=", "/a/?b"};
    static const struct http_route  route = {"PUT", "/", end_body, 0};
    static const struct http_upload upload = {"/", open_body, take_body, close_body, false};
    const struct http_options       o = {.address = "127.0.0.1",
                                         .threads = 1,
                                         .ctx = base,
                                         .routes = &route,
                                         .routes_n = 1,
                                         .uploads = &upload,
                                         .uploads_n = 1};
    struct signer                  *s = open_signer(&bank_ed25519, NULL);
    struct http_server             *server = NULL;
    struct http_client             *client = NULL;
    struct http_answer              answer = {0};
    assert_ok(http_server_open(&o, &server));
    assert_ok(http_client_new(&client));
    for (size_t i = 0; i < 2 * COUNT_OF(targets); i++) {
        const bool                 is_changed = i % 2 == 1;
        DEFER(buf_fini) struct buf headers = {0};
        char                       url[256];
        const struct http_to_sign  r = {.method = "PUT",
                                        .base = base,
                                        .target = targets[i / 2],
                                        .content_type = "application/octet-stream",
                                        .body = BYTES_LIT("content"),
                                        .created_s = CREATED};
        (void)snprintf(url, sizeof url, "http://127.0.0.1:%u%s", http_server_port(server),
                       r.target);
        assert_ok(http_signature_make(s, &r, &headers));
        const struct http_client_request q = {.method = "PUT",
                                              .url = url,
                                              .headers = buf_bytes(&headers),
                                              .body = is_changed ? BYTES_LIT("another") : r.body,
                                              .timeout_ms = 10000,
                                              .body_max = 1000};
        assert_ok(http_client_send(client, &q, &answer));
        assert_int_equal(answer.status, is_changed ? 401 : 200);
        if (is_changed) assert_true(bytes_eq(buf_bytes(&answer.body), BYTES_LIT("content_digest")));
    }
    http_answer_fini(&answer);
    http_client_free(&client);
    http_server_close(&server);
    signer_free(&s);
}

int main(void)
{
#define ONE(f) cmocka_unit_test_setup_teardown(f, begin, end)
    const struct CMUnitTest tests[] = {
        ONE(the_examples_are_right),
        ONE(each_defect_has_its_name),
        ONE(a_body_must_be_the_signed_one),
        ONE(the_first_rule_that_fails_is_named),
        ONE(who_signs_wrongly_sees_the_base),
        ONE(a_key_has_its_days),
        ONE(a_broken_store_is_no_refusal),
        ONE(our_headers_are_the_examples),
        ONE(an_empty_digest_fits_no_body),
        ONE(each_sending_has_its_own_nonce),
        ONE(what_no_header_carries_is_not_signed),
        ONE(a_request_arrives_as_it_was_signed),
    };
    RUN_TESTS(tests);
}
