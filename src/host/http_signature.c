#include "host/http_signature.h"

#include <stdio.h>
#include <string.h>
#include <strings.h>

#include "base/beijing.h"
#include "base/refusal.h"
#include "base/text.h"
#include "core/base64.h"
#include "host/host.h"

enum {
    CREATED_MAX = 999999999999999, /* The largest Integer of RFC 8941. */
    /* Room for a Content-Digest value: "sha-256=:", 44 Base64 characters, ":" and NUL. */
    DIGEST_SIZE = 64,
};

/* The components that a signature covers, in the order in which http_signature_make lists them. */
enum signature_component {
    METHOD,
    TARGET_URI,
    CONTENT_DIGEST,
    CONTENT_TYPE,
    WEBHOOK_ID,
    WEBHOOK_TIMESTAMP,
    COMPONENTS
};
static const char *const names[COMPONENTS] = {"@method",      "@target-uri", "content-digest",
                                              "content-type", "webhook-id",  "webhook-timestamp"};

/* The parts of an HTTP request that its signature covers. An absent header is NULL. The URL is
 * split into `base_url` and a value with the path and query. */
struct signed_components {
    const char *base_url, *value[COMPONENTS];
};

static bool method_has_body(const char *method)
{
    return strcmp(method, "POST") == 0 || strcmp(method, "PUT") == 0;
}

static enum gz_err append_to_signature_base(const struct signed_components *c,
                                            enum signature_component i, struct buf *base)
{
    return buf_add_all(base, "\"", names[i], "\": ", i == TARGET_URI ? c->base_url : "",
                       c->value[i], "\n");
}

/* Formats the value of Content-Digest: "sm3=:…:" or "sha-256=:…:". */
static const char *format_content_digest(enum suite suite, struct hash body, char out[DIGEST_SIZE])
{
    char encoded[DIGEST_SIZE] = {0};
    base64_encode(BASE64_STD_PADDED, BYTES_OF(body.b), encoded);
    (void)snprintf(out, DIGEST_SIZE, "%s=:%.44s:", suite_hash_name(suite), encoded);
    return out;
}

/* Returns whether text survives unchanged as a header value: printable ASCII without a leading or
 * trailing space. */
static bool is_valid_header_value(const char *text)
{
    const size_t n = strlen(text);
    return text_is_plain(bytes_str(text)) && (n == 0 || (text[0] != ' ' && text[n - 1] != ' '));
}

/* Returns whether text is an RFC 8941 String that needs no escapes. */
static bool is_unescaped_rfc8941_string(struct bytes text)
{
    return text_is_plain(text) && bytes_find(text, '"') == text.n &&
           bytes_find(text, '\\') == text.n;
}

static bool is_valid_nonce(struct bytes text)
{
    for (size_t i = 0; i < text.n; i++) {
        const uint8_t c = text.p[i], letter = c | 0x20;
        if (!(letter >= 'a' && letter <= 'z') && !(c >= '0' && c <= '9') && c != '_' && c != '-')
            return false;
    }
    return text.n >= HTTP_NONCE_MIN && text.n <= HTTP_NONCE_MAX;
}

/* --- Signing an outgoing request -------------------------------------------------------------- */

static enum gz_err check_components_can_be_signed(const struct signed_components *c)
{
    const char *target = c->value[TARGET_URI];
    if (c->base_url[0] == 0 || c->base_url[strlen(c->base_url) - 1] == '/' ||
        !is_valid_header_value(c->base_url) || target[0] != '/' || strpbrk(target, " #") != NULL)
        return GZ_MALFORMED;
    for (size_t i = 0; i < COMPONENTS; i++)
        if (c->value[i] != NULL && (c->value[i][0] == 0 || !is_valid_header_value(c->value[i])))
            return GZ_MALFORMED;
    return method_has_body(c->value[METHOD]) && c->value[CONTENT_TYPE] == NULL ? GZ_MALFORMED
                                                                               : GZ_OK;
}

/* Appends the signature parameters: ("@method" …);created=…;nonce="…";keyid="…" */
static enum gz_err add_signature_parameters(const struct signed_components *c, const struct key *k,
                                            const char *created, const char *nonce, struct buf *out)
{
    char id[HTTP_KEYID_MAX + 1];
    for (size_t i = 0; i < COMPONENTS; i++)
        if (c->value[i] != NULL) TRY(buf_add_all(out, i == 0 ? "(\"" : " \"", names[i], "\""));
    return buf_add_all(out, ");created=", created, ";nonce=\"", nonce, "\";keyid=\"",
                       http_signature_format_keyid(k, id), "\"");
}

static enum gz_err sign_request_components(struct signer *s, const struct signed_components *c,
                                           struct bytes parameters, struct buf *headers)
{
    DEFER(buf_fini) struct buf base = {0};
    uint8_t                    signature[KEY_SIGNATURE_SIZE];
    for (size_t i = 0; i < COMPONENTS; i++)
        if (c->value[i] != NULL) TRY(append_to_signature_base(c, i, &base));
    TRY(buf_add_str(&base, "\"@signature-params\": "));
    TRY(buf_add(&base, parameters));
    TRY(signer_sign(s, buf_bytes(&base), signature));
    TRY(buf_add_str(headers, "signature-input: sig="));
    TRY(buf_add(headers, parameters));
    TRY(buf_add_str(headers, "\r\nsignature: sig=:"));
    TRY(base64_add(BASE64_STD_PADDED, BYTES_OF(signature), headers));
    return buf_add_str(headers, ":\r\n");
}

enum gz_err http_signature_make(struct signer *s, const struct http_to_sign *r, struct buf *headers)
{
    DEFER(buf_fini) struct buf made = {0}, parameters = {0};
    const struct key          *k = signer_key(s);
    uint8_t                    random[HTTP_NONCE_MIN];
    char fresh[2 * sizeof random + 1], created[TEXT_U64_SIZE], digest[DIGEST_SIZE];
    assert(k->purpose == KEY_HTTP && r->created_s >= 0);
    random_nonce(random, sizeof random);
    text_to_hex(BYTES_OF(random), fresh);
    const char                    *nonce = r->nonce != NULL ? r->nonce : fresh;
    const struct signed_components c = {
        .base_url = r->base,
        .value = {r->method, r->target,
                  method_has_body(r->method)
                      ? format_content_digest(k->suite, hash_of(k->suite, r->body), digest)
                      : NULL,
                  r->content_type, r->webhook_id,
                  r->webhook_id != NULL ? text_of_u64((uint64_t)r->created_s, created) : NULL}};
    TRY(check_components_can_be_signed(&c));
    if (!is_valid_nonce(bytes_str(nonce)) || !is_unescaped_rfc8941_string(bytes_str(k->name)))
        return GZ_MALFORMED;
    TRY(add_signature_parameters(&c, k, text_of_u64((uint64_t)r->created_s, created), nonce,
                                 &parameters));
    for (size_t i = CONTENT_DIGEST; i < COMPONENTS; i++)
        if (c.value[i] != NULL) TRY(buf_add_all(&made, names[i], ": ", c.value[i], "\r\n"));
    TRY(sign_request_components(s, &c, buf_bytes(&parameters), &made));
    return buf_add(headers, buf_bytes(&made));
}

/* --- parsing Signature-Input and Signature ---------------------------------------------------- */

/* The parsed Signature-Input and Signature headers. The strings are borrowed from the request's
 * head. */
struct received_signature {
    struct bytes             label, parameters;
    /* The components in the order in which the header lists them. */
    enum signature_component order[COMPONENTS];
    size_t                   order_n;
    bool         has_invalid_component; /* The header lists an unknown or a duplicate component. */
    struct bytes created, nonce, keyid;
    int64_t      created_s;
    uint8_t      value[KEY_SIGNATURE_SIZE];
    /* The signature's length as received, which may exceed the buffer that stores it. */
    size_t       value_n;
};

static bool consume_literal(struct bytes *rest, const char *text)
{
    const struct bytes t = bytes_str(text);
    if (!bytes_starts(*rest, t)) return false;
    *rest = bytes_slice(*rest, t.n, rest->n);
    return true;
}

/* Reads the text before the character `delimiter` into out, and consumes `delimiter` too. */
static bool consume_until_delimiter(struct bytes *rest, uint8_t delimiter, struct bytes *out)
{
    const size_t n = bytes_find(*rest, delimiter);
    if (n == rest->n) return false;
    *out = bytes_slice(*rest, 0, n);
    *rest = bytes_slice(*rest, n + 1, rest->n);
    return true;
}

static bool parse_quoted_string(struct bytes *rest, struct bytes *out)
{
    return consume_literal(rest, "\"") && consume_until_delimiter(rest, '"', out) &&
           is_unescaped_rfc8941_string(*out);
}

static bool take_signature_label(struct bytes *rest, struct bytes *out)
{
    if (!consume_until_delimiter(rest, '=', out) || out->n == 0) return false;
    for (size_t i = 0; i < out->n; i++) {
        const uint8_t c = out->p[i];
        const bool    begins = (c >= 'a' && c <= 'z') || c == '*';
        const bool    follows = (c >= '0' && c <= '9') || c == '_' || c == '-' || c == '.';
        if (!begins && (i == 0 || !follows)) return false;
    }
    return true;
}

static void add_covered_component(struct received_signature *g, struct bytes name)
{
    enum signature_component which = METHOD;
    while (which < COMPONENTS && !bytes_eq(name, bytes_str(names[which]))) which++;
    g->has_invalid_component = g->has_invalid_component || which == COMPONENTS;
    for (size_t i = 0; i < g->order_n; i++)
        g->has_invalid_component = g->has_invalid_component || g->order[i] == which;
    if (!g->has_invalid_component) g->order[g->order_n++] = which;
}

static bool parse_component_list(struct bytes *rest, struct received_signature *g)
{
    struct bytes name;
    if (!consume_literal(rest, "(")) return false;
    for (bool is_first = true; !consume_literal(rest, ")"); is_first = false) {
        if (!is_first && !consume_literal(rest, " ")) return false;
        if (!parse_quoted_string(rest, &name)) return false;
        add_covered_component(g, name);
    }
    return true;
}

static bool parse_created_seconds(struct bytes *rest, struct bytes *text, int64_t *out)
{
    size_t   n = 0;
    uint64_t v;
    while (n < rest->n && rest->p[n] >= '0' && rest->p[n] <= '9') n++;
    *text = bytes_slice(*rest, 0, n);
    *rest = bytes_slice(*rest, n, rest->n);
    if (text_to_u64(*text, CREATED_MAX, &v) != GZ_OK) return false;
    *out = (int64_t)v;
    return true;
}

/* Parses one parameter. Only created, nonce and keyid are allowed, each once. */
static bool parse_signature_parameter(struct bytes *rest, struct received_signature *g)
{
    if (g->created.p == NULL && consume_literal(rest, ";created="))
        return parse_created_seconds(rest, &g->created, &g->created_s);
    if (g->nonce.p == NULL && consume_literal(rest, ";nonce="))
        return parse_quoted_string(rest, &g->nonce) && is_valid_nonce(g->nonce);
    return g->keyid.p == NULL && consume_literal(rest, ";keyid=") &&
           parse_quoted_string(rest, &g->keyid);
}

static bool parse_signature_parameters(struct bytes *rest, struct received_signature *g)
{
    while (rest->n > 0)
        if (!parse_signature_parameter(rest, g)) return false;
    return g->created.p != NULL && g->nonce.p != NULL && g->keyid.n > 0;
}

/* Parses Signature-Input, and returns an error message or NULL. Only the canonical serialisation of
 * RFC 8941 is accepted, so that the parameters can be copied verbatim into the signature base. */
static const char *parse_signature_input(struct bytes text, struct received_signature *g)
{
    if (!take_signature_label(&text, &g->label))
        return "Signature-Input does not begin with a label";
    g->parameters = text;
    if (!parse_component_list(&text, g))
        return "Signature-Input needs a list of names in quotes, one space between them";
    if (!parse_signature_parameters(&text, g))
        return "the parameters are created, nonce (16 to 64 of A-Z a-z 0-9 _ -) and keyid, each "
               "once; there is one signature";
    return NULL;
}

static const char *parse_signature_header(struct bytes text, struct received_signature *g)
{
    struct bytes label, value;
    if (!take_signature_label(&text, &label) || !consume_literal(&text, ":") ||
        !consume_until_delimiter(&text, ':', &value) || text.n > 0 || value.n == 0 ||
        base64_decode_front(BASE64_STD_PADDED, value, g->value, sizeof g->value, &g->value_n) !=
            GZ_OK)
        return "Signature is a label and one value: sig=:base64:";
    return bytes_eq(label, g->label) ? NULL : "the two headers have different labels";
}

const char *http_signature_format_keyid(const struct key *k, char out[HTTP_KEYID_MAX + 1])
{
    text_to_hex(BYTES_OF(k->id), stpcpy(stpcpy(out, k->name), "+"));
    return out;
}

/* --- Verifying the signature of an incoming request ------------------------------------------- */

static const struct {
    const char *code, *title;
} rules[] = {
#define HTTP_SIGNATURE_ROW(name, code, title) {code, title},
    HTTP_SIGNATURE_TABLE(HTTP_SIGNATURE_ROW)
#undef HTTP_SIGNATURE_ROW
};

static const struct {
    const char *state, *title, *detail;
} bars[] = {[HTTP_BLOCK_NONE] = {0},
#define HTTP_BAR_ROW(name, state, title, detail) {state, title, detail},
            HTTP_BLOCK_TABLE(HTTP_BAR_ROW)
#undef HTTP_BAR_ROW
};

const char *http_signature_error_code(enum http_signature_check_rule rule)
{
    return rules[rule].code;
}

const char *http_signature_error_title(const struct http_signature_result *s)
{
    return s->block_reason == HTTP_BLOCK_NONE ? rules[s->failed_rule].title
                                              : bars[s->block_reason].title;
}

const char *http_signature_key_rejection_reason(const struct http_signature_result *s)
{
    return bars[s->block_reason].state;
}

void http_signature_fini(struct http_signature_result *s)
{
    buf_fini(&s->detail);
}

static enum gz_err refuse_request(struct http_signature_result  *s,
                                  enum http_signature_check_rule rule, const char *why)
{
    s->failed_rule = rule;
    return refuse(&s->detail, GZ_DENIED, why);
}

/* Returns a header's value, or NULL if it is absent. A duplicate sets *has_duplicate, because
 * programs disagree on whether the first or the last value counts. */
static const char *find_unique_header(const struct http_head *head, const char *name,
                                      bool *has_duplicate)
{
    const char *found = NULL;
    for (size_t i = 0; i < head->fields.n; i++) {
        if (strcasecmp(head->fields.list[i].name, name) != 0) continue;
        *has_duplicate = *has_duplicate || found != NULL;
        found = head->fields.list[i].value;
    }
    return found;
}

static enum gz_err parse_signature_headers(const struct http_head       *head,
                                           struct signed_components     *c,
                                           struct received_signature    *g,
                                           struct http_signature_result *s)
{
    bool        has_duplicate = false;
    const char *input = find_unique_header(head, "signature-input", &has_duplicate);
    const char *value = find_unique_header(head, "signature", &has_duplicate);
    if (input == NULL || value == NULL)
        return refuse_request(s, HTTP_SIGNATURE_MISSING,
                              "Signature-Input and Signature are both needed");
    const char *why = parse_signature_input(bytes_str(input), g);
    if (why == NULL) why = parse_signature_header(bytes_str(value), g);
    for (size_t i = CONTENT_DIGEST; i < COMPONENTS; i++)
        c->value[i] = find_unique_header(head, names[i], &has_duplicate);
    for (size_t i = 0; i < COMPONENTS && why == NULL; i++)
        if (c->value[i] != NULL && !is_valid_header_value(c->value[i]))
            why = "the address and signed headers have printable ASCII only";
    if (why == NULL && has_duplicate)
        why = "a signed header, or one of the signature, stands there twice";
    return why == NULL ? GZ_OK : refuse_request(s, HTTP_SIGNATURE_FORM, why);
}

static enum gz_err refuse_signature_with_wrong_coverage(struct http_signature_result *s,
                                                        const bool needed[COMPONENTS])
{
    TRY(buf_add_str(&s->detail, "must cover exactly:"));
    for (size_t i = 0; i < COMPONENTS; i++)
        if (needed[i]) TRY(buf_add_all(&s->detail, " ", names[i]));
    return refuse_request(s, HTTP_SIGNATURE_COVERAGE, "");
}

static enum gz_err check_signed_components(const struct http_head          *head,
                                           const struct signed_components  *c,
                                           const struct received_signature *g,
                                           struct http_signature_result    *s)
{
    const bool brings = method_has_body(head->method) || head->length > 0 || head->is_chunked;
    bool       needed[COMPONENTS], named[COMPONENTS] = {0}, fits = !g->has_invalid_component;
    for (size_t i = 0; i < g->order_n; i++) named[g->order[i]] = true;
    for (size_t i = 0; i < COMPONENTS; i++) {
        needed[i] = c->value[i] != NULL || (brings && (i == CONTENT_DIGEST || i == CONTENT_TYPE));
        fits = fits && named[i] == needed[i] && (c->value[i] != NULL || !needed[i]);
    }
    return fits ? GZ_OK : refuse_signature_with_wrong_coverage(s, needed);
}

static enum gz_err check_signature_created_time(const struct http_signature_verifier *j,
                                                const struct received_signature      *g,
                                                struct http_signature_result         *s)
{
    if (g->created_s < j->now_s - HTTP_SIGNATURE_WINDOW_S ||
        g->created_s > j->now_s + HTTP_SIGNATURE_WINDOW_S)
        return refuse_request(s, HTTP_SIGNATURE_TIME,
                              "created is more than 300 s from the clock here; see Date");
    return GZ_OK;
}

static enum gz_err verify_signature_value(const struct http_signature_verifier *j,
                                          const struct signed_components       *c,
                                          const struct received_signature      *g,
                                          struct http_signature_result         *s)
{
    DEFER(buf_fini) struct buf base = {0};
    for (size_t i = 0; i < g->order_n; i++) TRY(append_to_signature_base(c, g->order[i], &base));
    TRY(buf_add_str(&base, "\"@signature-params\": "));
    TRY(buf_add(&base, g->parameters));
    if (g->value_n == sizeof g->value &&
        (j->verify != NULL ? j->verify(j->ctx, &s->key, buf_bytes(&base), g->value)
                           : key_verify(&s->key, buf_bytes(&base), g->value)) == GZ_OK)
        return GZ_OK;
    TRY(buf_add_str(&s->detail, "does not verify over this base: "));
    TRY(buf_add(&s->detail, buf_bytes(&base)));
    return refuse_request(s, HTTP_SIGNATURE_WRONG, "");
}

static enum signing_key_rejection_reason find_reason_to_reject_signing_key(
    const struct http_signature_verifier *j, const struct http_signing_key *k)
{
    const int64_t today = date_to_days(date_in_beijing((struct time){j->now_s, 0}));
    const enum signing_key_rejection_reason bar =
        j->find_block_reason == NULL ? HTTP_BLOCK_NONE : j->find_block_reason(j->ctx);
    if (bar != HTTP_BLOCK_NONE) return bar;
    if (today < date_to_days(k->valid_from)) return HTTP_BLOCK_KEY_EARLY;
    return today > date_to_days(k->valid_until) ? HTTP_BLOCK_KEY_EXPIRED : HTTP_BLOCK_NONE;
}

static enum gz_err refuse_unknown_key(struct http_signature_result *s)
{
    return refuse_request(s, HTTP_SIGNATURE_KEY, "no key for HTTP is registered under this keyid");
}

/* Looks up the key and verifies the signature. A blocked key without a valid signature gets the
 * same response as an unregistered key, so only the key's owner learns why it is blocked. */
static enum gz_err verify_key_and_signature(const struct http_signature_verifier *j,
                                            const struct signed_components       *c,
                                            const struct received_signature      *g,
                                            struct http_signature_result         *s)
{
    struct http_signing_key k;
    enum gz_err             e = j->find_key(j->ctx, g->keyid, &k);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    if (e == GZ_MISSING || k.key.purpose != KEY_HTTP) return refuse_unknown_key(s);
    const enum signing_key_rejection_reason block_reason = find_reason_to_reject_signing_key(j, &k);
    s->key = k.key;
    e = check_signature_created_time(j, g, s);
    if (e == GZ_OK) e = verify_signature_value(j, c, g, s);
    if (block_reason == HTTP_BLOCK_NONE || (e != GZ_OK && e != GZ_DENIED)) return e;
    s->key = (struct key){0};
    s->detail.n = 0;
    if (e == GZ_DENIED) return refuse_unknown_key(s);
    s->block_reason = block_reason;
    return refuse_request(s, HTTP_SIGNATURE_KEY, bars[block_reason].detail);
}

enum gz_err http_signature_check(const struct http_head               *head,
                                 const struct http_signature_verifier *j,
                                 struct http_signature_result         *out)
{
    struct signed_components  c = {.base_url = j->base_url, .value = {head->method, head->target}};
    struct received_signature g = {0};
    *out = (struct http_signature_result){0};
    TRY(parse_signature_headers(head, &c, &g, out));
    TRY(check_signed_components(head, &c, &g, out));
    TRY(verify_key_and_signature(j, &c, &g, out));
    const enum gz_err e =
        j->store_nonce(j->ctx, g.keyid, g.nonce, j->now_s + 2 * (int64_t)HTTP_SIGNATURE_WINDOW_S);
    if (e == GZ_CONFLICT)
        return refuse_request(out, HTTP_SIGNATURE_NONCE,
                              "sign each sending anew, with a fresh nonce");
    TRY(e);
    if (c.value[CONTENT_DIGEST] != NULL) out->digest = bytes_str(c.value[CONTENT_DIGEST]);
    return GZ_OK;
}

enum gz_err http_signature_check_body(struct http_signature_result *s, struct hash body)
{
    char text[DIGEST_SIZE];
    /* A NULL pointer means that the request has no Content-Digest header to check. An empty header
     * is not NULL, and is rejected below. */
    if (s->digest.p == NULL) return GZ_OK;
    if (bytes_eq(s->digest, bytes_str(format_content_digest(s->key.suite, body, text))))
        return GZ_OK;
    TRY(buf_add_all(&s->detail, "Content-Digest is not the ", suite_hash_name(s->key.suite),
                    " of the body"));
    return refuse_request(s, HTTP_SIGNATURE_DIGEST, "");
}
