/* Elements of DER (ITU-T X.690), where the library has no type for what is read. */
#pragma once
#include <openssl/asn1.h>

#include "base/buf.h"

/* The content of the element that *rest begins with; *rest goes on behind it, or into it where
 * both are the same. False, and both unchanged: there is another one, or none of definite length.
 */
bool               der_take(struct bytes *rest, int tag, int class, struct bytes *content);
static inline bool der_take_universal(struct bytes *rest, int tag, struct bytes *content)
{
    return der_take(rest, tag, V_ASN1_UNIVERSAL, content);
}
/* Append an element: its header and its content. */
enum gz_err der_add(int tag, int class, struct bytes content, struct buf *out);
