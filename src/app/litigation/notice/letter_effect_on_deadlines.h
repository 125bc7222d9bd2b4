/* Explains how a letter's delivery (compose_debtor_letter.h) affects the loan's deadlines. It
 * calculates no dates itself, but compares the deadlines (calculate_loan_deadlines.h) with and
 * without the delivery. */
#pragma once
#include <jansson.h>

#include "app/litigation/deadline/calculate_loan_deadlines.h"
#include "base/buf.h"
#include "base/date.h"
#include "litigation/debtor_notice_letter.h"

/* Sets *out to the kind of letter that preserves the bank's right if it is delivered by `deadline`.
 * Returns false if no letter can: the period has not begun, is over, or requires a suit. */
bool find_letter_kind_to_meet_deadline(const struct loan_history *history,
                                       const struct deadline *deadline, struct date today,
                                       enum debtor_letter_kind *out);
/* Whether the deadline concerns the letter's addressee and is one that this kind of letter
 * affects. */
bool letter_affects_deadline(const json_t *letter, const struct deadline *deadline);

/* Appends an explanation of how delivering the letter today would affect the loan's deadlines. Sets
 * *due to the day by which the letter must arrive, or to year 0 if no deadline depends on it. */
enum gz_err describe_effect_if_letter_delivered(const struct loan_history *history,
                                                const json_t *letter, struct date today,
                                                struct date *due, struct buf *out);
enum gz_err describe_effect_of_delivered_letter(const struct loan_history *history,
                                                const json_t *letter, struct date today,
                                                struct buf *out);
