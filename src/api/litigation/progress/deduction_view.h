/* What a decided suit's page shows and offers about deducted payments (deduction_question.h). */
#pragma once
#include "api/litigation/progress/post_judgment_stage_views.h"

/* Appends the button for the asked bookings, if there are any. */
void deduction_view_offer_question(const struct post_judgment_context *o, json_t *actions);
/* Appends the button that corrects what is known of this payment, if that can matter. */
void deduction_view_offer_correction(const struct post_judgment_context *o,
                                     const struct received_payment *m, json_t *actions);
/* Appends the button that closes the line with this key, if there is such an open line. */
void deduction_view_offer_closing(const struct post_judgment_context *o, const char *line_key,
                                  json_t *actions);
/* Adds the payments that the paper has deducted and the complaint lacks to the judgment's stage. */
void deduction_view_add_lines(const struct post_judgment_context *o,
                              struct post_judgment_stage         *stage);
/* Says that the bank demands less than the judgment, if it deducts a declined payment. */
void deduction_view_add_declined(const struct post_judgment_context *o,
                                 struct post_judgment_stage         *stage);
