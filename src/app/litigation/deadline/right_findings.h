/* Whether the rights that a suit claims are still there: findings from the list of last days
 * (deadline_rows.h), asked anew on the day of each step. In the product they stand in the place of
 * the papers' own three rules on periods, which know one file and nothing of what has happened. */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "app/litigation/litigation.h"
#include "app/litigation/suit/loaded_suit.h"
#include "app/litigation/suit_findings.h"
#include "store/litigation/suit.h"

/* Is this one of those three rules? */
bool right_findings_replace(enum finding rule);

/* About the notes that the suit claims and the guarantors whom it sues. One
 * that is about a guarantor has the member "guarantor", his name. */
enum gz_err right_findings_add(const struct loan_history *history, const json_t *suit,
                               struct date day, struct suit_findings *f);

/* Adds the findings that a draft has kept (loaded_suit.h), those about rights as they are
 * today. A person's reason holds as long as its finding says the same. Papers that have left for a
 * court, and a suit that was given up, keep what they had. Outside of a transaction. */
enum gz_err right_findings_renew(const struct litigation *l, struct loaded_suit *s,
                                 struct date today, struct suit_findings *out);
/* GZ_CONFLICT: a right is over and nobody has given a reason; *why says which, and what to do. */
enum gz_err right_findings_refuse(const struct suit_findings *f, struct buf *why);
