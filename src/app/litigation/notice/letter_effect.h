/* What the arrival of a letter (letter_text.h) does to the loan's last days. No day is counted
 * here: the list (deadline_rows.h) is asked, as it is and as it would be. */
#pragma once
#include <jansson.h>

#include "app/litigation/deadline/deadline_rows.h"
#include "base/buf.h"
#include "base/date.h"
#include "litigation/notice_paper.h"

/* Which kind of letter saves the right of this row, if it arrives by the row's `last`. False: none
 * does, since the period has not begun or is over, or only a suit will do. */
bool letter_saves_row(const struct loan_history *history, const struct last_day *row,
                      struct date today, enum notice_kind *out);
/* Is the row about the addressee, and about what a letter of this kind is written for? */
bool letter_is_about_row(const json_t *letter, const struct last_day *row);

/* Both append sentences. *due: by when it must arrive; the year 0: no day depends on it. */
enum gz_err letter_effect_to_come(const struct loan_history *history, const json_t *letter,
                                  struct date today, struct date *due, struct buf *out);
enum gz_err letter_effect_reached(const struct loan_history *history, const json_t *letter,
                                  struct date today, struct buf *out);
