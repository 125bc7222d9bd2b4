/* Applies one staff correction to a loan's suit, before or after drafting. A party's details are
 * corrected in the party's evidence record where possible. Uploaded files are recorded as evidence.
 * Any other change is stored with the loan as a manual edit. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/litigation/correction/suit_correction_forms.h"
#include "store/people/user_account.h"

struct correction_request {
    const struct account            *by;
    const struct permission_request *permit;
    struct time                      now;
    const char                      *loan;      /* The loan's internal identifier. */
    const char                      *reference; /* the reference of the loan's suit, or "" */
    /* The JSON request body: "act", "form" and the user's input. What is corrected is named by
     * "party" (a defendant's identity number or name), "member" (a field), "part" (a section of the
     * complaint), "item" (a whole list item) or "record" (an evidence ID). */
    const json_t                    *body;
    size_t                           files_n;
    struct bytes                     files[CORRECTION_FILES_MAX];
};
/* Applies one correction to a loan's suit. Checks all fields and files before it writes anything.
 * GZ_MALFORMED: a value or a file is wrong. GZ_CONFLICT: the subject has changed since the user saw
 * it. *why then says what to do. */
enum gz_err suit_apply_correction(const struct litigation_context *l,
                                  const struct correction_request *r, struct buf *why);
