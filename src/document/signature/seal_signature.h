/* An electronic seal upon a document (SES_Signature): GB/T 38540 and the older GM/T 0031, by SM2
 * with SM3. Some programs put one where a PDF says that there is a CMS signature. */
#pragma once
#include "document/signature/cms_signature.h"

bool        is_seal_signature(struct bytes der);
/* As cms_signature_check does, of a question whose cms is one. GZ_MEMORY. */
enum gz_err seal_signature_check(const struct cms_question *q, struct cms_answer *out);
