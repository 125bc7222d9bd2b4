/* From the answers about an operative part (judged_form.h) to its entry (judgment_entries.h).
 */
#pragma once
#include "app/litigation/judged/judged_form.h"

/* Sets its members in entry. GZ_MALFORMED: an answer is wrong, or does not fit the others; *why. */
enum gz_err read_judged_part(const struct judged_suit *s, enum decided_by paper, const json_t *said,
                             json_t *entry, struct buf *why);
