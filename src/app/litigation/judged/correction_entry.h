/* An officer enters a correcting ruling (补正裁定) that the court has not reported, with its paper.
 * It stops the sum like a reported one (paper_doubts.h), and changes no last day. */
#pragma once
#include "app/litigation/judged/enter_judgment_details.h"

void        correction_entry_define_form(struct form *form, const struct decided_suit_context *s);
/* GZ_MALFORMED: the day or the paper does not fit the case. GZ_CONFLICT: the ruling is known. */
enum gz_err correction_entry_enter(struct judgment_entry_request *x);
