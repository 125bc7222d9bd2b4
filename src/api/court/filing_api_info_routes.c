/* The filing API's public endpoints: the court's filing rules, the health check, the OpenAPI
 * document and its HTML page. */
#include "api/court/filing_api_handlers.h"
#include "base/beijing.h"
#include "base/text.h"
#include "host/host.h"
#include "litigation/court_api_capabilities.h"

enum { DOCUMENT, PAGE, VERSION_MAX = 999999 };

static enum gz_err reply_with_content(struct http_reply *reply, const char *media_type,
                                      struct bytes content)
{
    reply->status = 200;
    reply->content_type = media_type;
    return buf_add(&reply->body, content);
}

enum gz_err court_get_health(void *, const struct http_request *, struct http_reply *reply)
{
    return reply_with_content(reply, "application/json", BYTES_LIT("{\"status\":\"ok\"}\n"));
}

enum gz_err court_get_openapi_document(void *, const struct http_request *,
                                       struct http_reply *reply)
{
    return reply_with_content(reply, "application/json", court_documents[DOCUMENT].content);
}

enum gz_err court_get_api_docs_page(void *, const struct http_request *, struct http_reply *reply)
{
    return reply_with_content(reply, "text/html; charset=utf-8", court_documents[PAGE].content);
}

static enum gz_err append_chain_members_json_fields(const json_t *directory, struct buf *out)
{
    const size_t n = json_dumpb(directory, NULL, 0, JSON_COMPACT | JSON_EMBED);
    if (n == 0) return GZ_OK;
    TRY(buf_reserve(out, n));
    out->n += json_dumpb(directory, (char *)out->p + out->n, n, JSON_COMPACT | JSON_EMBED);
    return buf_add_str(out, ",");
}

static enum gz_err add_capabilities_json_field(struct buf *out)
{
    TRY(buf_add_str(out, "\"capabilities\":["));
    for (size_t c = 0; c < COUNT_OF(court_capabilities); c++)
        TRY(buf_add_all(out, c == 0 ? "\"" : ",\"", court_capabilities[c], "\""));
    return buf_add_str(out, "],");
}

/* Replies with the court's filing rules as JSON. Fields that are not in the rules file, such as the
 * server's capabilities and the version number of the next rules, are inserted at the start. */
static enum gz_err reply_with_filing_rules(const struct court_filing_rules *rules,
                                           const struct court_filing_rules *next_rules,
                                           const struct filing_api_options *o,
                                           struct http_reply               *reply)
{
    const size_t brace = bytes_find(rules->text, '{') + 1;
    TRY(reply_with_content(reply, "application/json", bytes_slice(rules->text, 0, brace)));
    TRY(add_capabilities_json_field(&reply->body));
    TRY(append_chain_members_json_fields(o->court->directory, &reply->body));
    if (next_rules != NULL)
        TRY(buf_addf(&reply->body, "\"next_version\":%llu,",
                     (unsigned long long)next_rules->version));
    if (o->defendant_pages_url[0] != 0)
        TRY(buf_add_all(&reply->body, "\"party_page\":\"", o->defendant_pages_url, "\","));
    if (o->defendant_pages_url[0] != 0 && o->court->seal_secret != NULL) {
        TRY(buf_add_str(&reply->body, "\"seal_key\":\""));
        TRY(key_encode(&o->court->seal_key, &reply->body));
        TRY(buf_add_str(&reply->body, "\","));
    }
    return buf_add(&reply->body, bytes_slice(rules->text, brace, rules->text.n));
}

enum gz_err court_get_filing_rules(void *ctx, const struct http_request *r,
                                   struct http_reply *reply)
{
    const struct filing_api_state           *s = ctx;
    const struct court_filing_rule_versions *rules = s->options.court->rules;
    const char                              *text = http_query(r, "version");
    const struct date                        today = date_in_beijing(clock_now());
    const struct court_filing_rules         *now = court_rules_in_force_on(rules, today), *p = now;
    uint64_t                                 version = 0;
    if (text != NULL &&
        (text_to_u64(bytes_str(text), VERSION_MAX, &version) != GZ_OK || version == 0))
        return filing_api_refuse(r, COURT_PARAMETER, "version 须为 1 至 999999 的整数", reply);
    if (text != NULL) p = court_rules_find_version(rules, version);
    if (p == NULL) return filing_api_refuse(r, COURT_NOT_FOUND, "该版本的受理规则不存在", reply);
    return reply_with_filing_rules(p, p == now ? court_rules_next_version(rules, today) : NULL,
                                   &s->options, reply);
}
