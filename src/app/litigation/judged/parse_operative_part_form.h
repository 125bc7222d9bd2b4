/* Converts the form in which staff enter a judgment's orders to the JSON that is stored in the
 * loan's records. */
#pragma once
#include "app/litigation/judged/judgment_forms.h"

/* Validates the submitted form `submitted`, and sets the operative part's fields in `entry`.
 * GZ_MALFORMED: a value is invalid or contradicts another; *why has the message. */
enum gz_err parse_operative_part_form(const struct decided_suit_context *s,
                                      enum decision_document_kind        document_kind,
                                      const json_t *submitted, json_t *entry, struct buf *why);
