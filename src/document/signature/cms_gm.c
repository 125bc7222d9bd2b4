#include "document/signature/cms_gm.h"

#include "document/signature/der.h"

/* 1.2.156.10197.6.1.4.2.2, and 1.2.840.113549.1.7.2 with its tag and length. */
static const uint8_t gm_signed[] = {0x2a, 0x81, 0x1c, 0xcf, 0x55, 0x06, 0x01, 0x04, 0x02, 0x02};
static const uint8_t cms_signed[] = {0x06, 0x09, 0x2a, 0x86, 0x48, 0x86,
                                     0xf7, 0x0d, 0x01, 0x07, 0x02};

enum gz_err cms_from_gm(struct bytes gm, struct buf *out)
{
    DEFER(buf_fini) struct buf inner = {0};
    struct bytes               all, type, content;
    if (!der_take_universal(&gm, V_ASN1_SEQUENCE, &all) ||
        !der_take_universal(&all, V_ASN1_OBJECT, &type) || !bytes_eq(type, BYTES_OF(gm_signed)) ||
        !der_take(&all, 0, V_ASN1_CONTEXT_SPECIFIC, &content) || all.n > 0)
        return GZ_MISSING;
    TRY(buf_add(&inner, BYTES_OF(cms_signed)));
    TRY(der_add(0, V_ASN1_CONTEXT_SPECIFIC, content, &inner));
    TRY(der_add(V_ASN1_SEQUENCE, V_ASN1_UNIVERSAL, buf_bytes(&inner), out));
    return buf_add(out, gm);
}
