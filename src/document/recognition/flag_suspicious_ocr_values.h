/* Flags values that were read with high confidence, but may be incomplete or come from the wrong
 * place in the document. The model's confidence cannot reveal such errors. Pure. */
#pragma once
#include "document/recognition/ocr_field_validation.h"
#include "document/recognition/ocr_rules.h"

/* Flags suspicious values for human review, by setting their review_reason. Applies only to
 * identity cards, licences and bank slips. */
enum gz_err flag_suspicious_values(struct recognised_field *values, size_t n,
                                   const struct document_type_rules *kind);

struct extracted_fields_with_rules {
    const struct recognised_field    *list;
    size_t                            n;
    const struct document_type_rules *kind;
};
/* Finds a number in an OCR line that was not extracted into any field, such as a second identity
 * number on a card's scan, or an account number on a bank slip. Returns GZ_MISSING if there is
 * none. */
enum gz_err find_number_not_in_any_field(const struct extracted_fields_with_rules *extracted,
                                         struct bytes line, struct date today,
                                         struct value_found_in_text *out);
