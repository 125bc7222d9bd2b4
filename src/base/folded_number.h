/* Numbers of loans and notes as they are compared: whoever types jj—1 or ＪＪ－１ means JJ-1. Full
 * width is narrow, small letters are capitals, and each run of characters of ASCII that are neither
 * letter nor digit, or of dashes, is one '-', none at either end. Pure. */
#pragma once
#include "base/buf.h"

/* Appends it. number: UTF-8. */
enum gz_err folded_number_add(struct bytes number, struct buf *out);
/* Appends its parts with '-' between: runs of digits without leading zeros, and runs of other
 * characters. Numbers with equal parts, such as JJ01 and jj-1, are alike. */
enum gz_err folded_number_add_parts(struct bytes number, struct buf *out);
/* Is it the same already, as nearly all are? */
bool        folded_number_is(struct bytes number);
