#include "vault/s3_xml_parser.h"

#include <libxml/parser.h>
#include <pthread.h>

static void free_xml_document(xmlDoc **d)
{
    xmlFreeDoc(*d);
}

/* Parses XML, or returns NULL. A DTD is rejected: no store sends one, and its entities could expand
 * a short text enormously. */
static xmlDoc *parse_xml_document(struct bytes text)
{
    static pthread_once_t begun = PTHREAD_ONCE_INIT;
    if (text.n == 0 || text.n > S3_XML_MAX) return NULL;
    if (memmem(text.p, text.n, "<!DOCTYPE", strlen("<!DOCTYPE")) != NULL) return NULL;
    (void)pthread_once(&begun, xmlInitParser);
    return xmlReadMemory((const char *)text.p, (int)text.n, NULL, "UTF-8",
                         XML_PARSE_NONET | XML_PARSE_NOERROR | XML_PARSE_NOWARNING |
                             XML_PARSE_NOCDATA | XML_PARSE_IGNORE_ENC);
}

static bool is_element(const xmlNode *n, const char *name)
{
    return n != NULL && n->type == XML_ELEMENT_NODE && strcmp((const char *)n->name, name) == 0;
}

/* Returns a child element's text, or "" if the child is missing or contains more than text. */
static const char *child_text(const xmlNode *parent, const char *name)
{
    const xmlNode *n = parent->children;
    while (n != NULL && !is_element(n, name)) n = n->next;
    const xmlNode *text = n == NULL ? NULL : n->children;
    if (text == NULL || text->type != XML_TEXT_NODE || text->next != NULL) return "";
    return text->content == NULL ? "" : (const char *)text->content;
}

void s3_xml_error_code(struct bytes text, char out[S3_CODE_SIZE])
{
    static const char allowed[] = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789.";
    DEFER(free_xml_document) xmlDoc *d = parse_xml_document(text);
    const xmlNode                   *root = xmlDocGetRootElement(d);
    const char  *code = is_element(root, "Error") ? child_text(root, "Code") : "";
    const size_t n = strspn(code, allowed);
    out[0] = 0;
    if (code[n] == 0 && n < S3_CODE_SIZE) memcpy(out, code, n + 1);
}

void s3_cursor_fini(struct s3_cursor *c)
{
    buf_fini(&c->text);
}

static enum gz_err find_next_page_cursor(const xmlNode *root, const struct s3_cursor *current,
                                         struct s3_cursor *next)
{
    const char *is_truncated = child_text(root, "IsTruncated");
    if (strcmp(is_truncated, "false") == 0) return GZ_OK;
    const struct bytes token = bytes_str(child_text(root, "NextContinuationToken"));
    if (token.n > 0 && !current->is_object_key)
        return bytes_eq(token, buf_bytes(&current->text)) ? GZ_MALFORMED
                                                          : buf_add(&next->text, token);
    struct bytes last = BYTES_LIT("");
    for (const xmlNode *n = root->children; n != NULL; n = n->next)
        if (is_element(n, "Contents")) last = bytes_str(child_text(n, "Key"));
    /* Keys are listed in byte order, so the last key must come after the previous cursor. */
    const struct bytes before = current->is_object_key ? buf_bytes(&current->text) : BYTES_LIT("");
    if (strcmp(is_truncated, "true") != 0 || bytes_cmp(last, before) <= 0) return GZ_MALFORMED;
    next->is_object_key = true;
    return buf_add(&next->text, last);
}

enum gz_err s3_xml_parse_listing_page(struct bytes text, const struct s3_cursor *current,
                                      s3_key_visitor visit, void *ctx, struct s3_cursor *next)
{
    DEFER(free_xml_document) xmlDoc *d = parse_xml_document(text);
    const xmlNode                   *root = xmlDocGetRootElement(d);
    if (!is_element(root, "ListBucketResult")) return GZ_MALFORMED;
    TRY(find_next_page_cursor(root, current, next));
    for (const xmlNode *n = root->children; n != NULL; n = n->next) {
        struct time written;
        if (!is_element(n, "Contents")) continue;
        const char *key = child_text(n, "Key");
        if (key[0] == 0) return GZ_MALFORMED;
        TRY(time_decode(bytes_str(child_text(n, "LastModified")), &written));
        TRY(visit(ctx, key, written));
    }
    return GZ_OK;
}
