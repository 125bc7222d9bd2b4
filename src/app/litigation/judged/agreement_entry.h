/* The act that enters the terms of an 执行和解 from its paper (plan_status.h). Storage
 * and errors are those of enter_judgment_details.h. */
#pragma once
#include "app/litigation/judged/enter_judgment_details.h"

void        agreement_entry_define_form(struct form *form, const struct decided_suit_context *s);
/* Returns why no terms can be entered now, or NULL. */
const char *agreement_entry_obstacle(const struct decided_suit_context *s);
enum gz_err agreement_entry_enter(struct judgment_entry_request *x);
