/* Returns true if `der` is an electronic seal signature (SES_Signature) under the Chinese standard
 * GB/T 38540 or the older GM/T 0031. Both use SM2 with SM3. A PDF may declare such a signature as
 * GM.sm2seal or as an ordinary CMS signature. */
#pragma once
#include "document/signature/cms_signature.h"

bool        is_seal_signature(struct bytes der);
/* Verifies the electronic seal signature in q->cms and the trust in its certificates, and writes
 * the verdict to *out. Fails only with GZ_MEMORY. */
enum gz_err seal_signature_check(const struct cms_question *q, struct cms_answer *out);
