/* Verifies that a signing service returned the bank's own document, unchanged, with the bank's seal
 * on it. */
#pragma once
#include "base/time.h"
#include "document/signature/signature_roots.h"

/* The allowed width and height of a seal's signature field, in points. Official seals measure 38 to
 * 45 mm, and a larger field could cover the page with other text. */
enum { PDF_SEAL_SIDE_MIN = 56, PDF_SEAL_SIDE_MAX = 170 };

struct pdf_seal_question {
    /* The PDF as sent to the signing service, without signatures or annotations. */
    struct bytes                  paper;
    struct bytes                  answer; /* The signing service's response, which is untrusted. */
    /* The seal owner's name. The certificate's common name must contain it, with no Chinese
     * character directly before or after it. */
    struct bytes                  owner;
    const struct signature_roots *roots;
    struct time                   now;
};
/* Checks that the signing service returned the PDF that was sent, with only one trusted signature
 * over the whole file and one seal-sized field added. Validation data may follow. The seal's image
 * is not examined. On GZ_MISMATCH, *why is a static Chinese message. May also return GZ_MEMORY. */
enum gz_err pdf_seal_check(const struct pdf_seal_question *q, const char **why);
