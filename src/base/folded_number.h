/* Normalises (folds) the numbers of loans and loan notes for comparison, so that jj—1 and ＪＪ－１
 * both equal JJ-1. Full-width characters become ASCII, and letters become upper case. Each run of
 * dashes or other non-alphanumeric ASCII becomes one '-', or is dropped at either end. */
#pragma once
#include "base/buf.h"

/* Appends the normalised form of `number`, which is UTF-8. */
enum gz_err folded_number_add(struct bytes number, struct buf *out);
/* Appends a looser form that finds similar numbers: JJ01 and jj-1 both give JJ-1. Runs of digits
 * lose their leading zeros, and '-' separates them from runs of other characters. */
enum gz_err append_number_for_fuzzy_match(struct bytes number, struct buf *out);
/* A fast check that the number is already normalised, which nearly all numbers are. */
bool        loan_number_is_normalised(struct bytes number);
