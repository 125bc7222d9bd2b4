/* What the fees that the bank has paid add to the officer's form of an operative part. */
#pragma once
#include "app/litigation/judged/officer_form.h"

struct advanced_fees officer_fees_advanced(const struct decided_suit_context *s,
                                           int32_t                            decided_on);
/* Adds a note to the form if its paper omits a fee that the bank had paid by its day. */
enum gz_err          officer_fees_note_omitted(struct officer_form *f);
