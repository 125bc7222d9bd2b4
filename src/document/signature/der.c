#include "document/signature/der.h"

#include <openssl/err.h>

enum { DER_HEADER_MAX = 16, FORM_INDEFINITE = 1, FORM_ERROR = 0x80 };

bool der_take(struct bytes *rest, int tag, int class, struct bytes *content)
{
    const uint8_t *p = rest->p;
    long           n = 0;
    int            found_tag = 0, found_class = 0;
    if (rest->n == 0 || rest->n > INT32_MAX) return false;
    const int form = ASN1_get_object(&p, &n, &found_tag, &found_class, (long)rest->n);
    if ((form & FORM_ERROR) != 0) ERR_clear_error();
    if ((form & (FORM_ERROR | FORM_INDEFINITE)) != 0 || found_tag != tag || found_class != class)
        return false;
    *rest = bytes_slice(*rest, (size_t)(p - rest->p) + (size_t)n, rest->n);
    *content = (struct bytes){p, (size_t)n};
    return true;
}

enum gz_err der_add(int tag, int class, struct bytes content, struct buf *out)
{
    const bool is_made_of_parts =
        class != V_ASN1_UNIVERSAL || tag == V_ASN1_SEQUENCE || tag == V_ASN1_SET;
    if (content.n > INT32_MAX) return GZ_LIMIT;
    TRY(buf_reserve(out, DER_HEADER_MAX + content.n));
    uint8_t *p = out->p + out->n;
    ASN1_put_object(&p, is_made_of_parts, (int)content.n, tag, class);
    out->n = (size_t)(p - out->p);
    return buf_add(out, content);
}
