/* Turns the officer's answers into an operative part as the bank stores it. */
#pragma once
#include "app/litigation/judged/officer_form.h"

/* Reads the request, holds it against the form's paper, and adds what the decision leaves to the
 * contract. The record's fields go into `entry`. GZ_MALFORMED: *why names what is wrong. */
enum gz_err parse_operative_part_form(struct officer_form *f, const json_t *request, json_t *entry,
                                      struct buf *why);
/* Returns the question about deducted payments (deduction_question.h) that the values typed so far
 * raise, as a new object with `says`, `fields` and `with`. NULL: they raise none. */
json_t     *parse_operative_part_question(struct officer_form *f, const json_t *request);
