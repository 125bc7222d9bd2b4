/* Validates the fields that OCR read from a document: check digits, birth date against identity
 * number, amount in figures against amount in words, and the order of dates. Fields that fail are
 * flagged for human review. Pure. */
#pragma once
#include "base/date.h"
#include "document/recognition/ocr_text_excerpt.h"
#include "document/recognition/typed_value_parser.h"

struct recognised_field {
    struct bytes               name; /* The field's name in the OCR rules. */
    enum value_format          format;
    bool                       is_required;
    struct buf                 text; /* Empty if the field was not found. */
    struct ocr_text_region     region;
    enum incomplete_value_hint layout_warning;
    /* True if the text beside the label does not parse as the field's type, and is kept as read. */
    bool                       is_unparsed;
    struct buf review_reason; /* Why the field needs review, as a sentence; empty if it does not. */
    /* True if the field needs review only to confirm a name, such as one with a rare character.
     * Finding the same name in another source is then enough. */
    bool       settled_by_name;
};
void        recognised_field_fini(struct recognised_field *v);
/* Flags the field for review with the reason `why`. An existing flag is kept. */
enum gz_err recognised_field_flag_for_review(struct recognised_field *v, const char *why);
/* Flags only impossible values, such as a wrong check digit, whether they were recognised or typed.
 * Values that are merely unusual or hard to read are not flagged. */
enum gz_err recognised_fields_flag_invalid(struct recognised_field *values, size_t n,
                                           struct date today);
/* Runs all checks: flags impossible values, and any other value that a person should review. */
enum gz_err recognised_fields_flag_invalid_or_doubtful(struct recognised_field *values, size_t n,
                                                       struct date today);
