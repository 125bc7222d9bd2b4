/* Drafts the file that maps the columns of a bank's export to record fields, from a sample export.
 * Anything that a person must confirm or fill in is marked by a comment that starts with 请核对
 * ("please check"). Only short codes are copied from the sample's data. */
#pragma once
#include "intake/column_mapping_guess.h"

#define DRAFT_MARK "请核对："

struct mapping_draft_options {
    /* The mapping's settings `file_name_prefix` (the prefix of the batch files' names) and
     * `source_system_code` (the code of the exporting system). */
    const char        *file_name_prefix, *source_system_code;
    const struct kind *runner_up_kind; /* Another record type that fits the sample, or NULL. */
    struct time        now;
};
/* Appends a draft mapping file to *out, and sets *review_comments_n to the number of comments in it
 * that ask a person to confirm or fill in something. */
enum gz_err mapping_draft_write(const struct sample *s, const struct guessed_column_mapping *g,
                                const struct mapping_draft_options *o, struct buf *out,
                                size_t *review_comments_n);
