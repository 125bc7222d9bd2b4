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
/* Reduces a court's case number to its digits without leading zeros, its letters and its
 * significant Chinese characters. So （2026）鲁9902民初5137号 equals "2026 鲁9902 民初 第05137". */
enum gz_err append_normalised_case_number(struct bytes typed, struct buf *out);
/* A fast check that the number is already normalised, which nearly all numbers are. */
bool        loan_number_is_normalised(struct bytes number);
