/* Normalises the amounts and interest rates that a robot reads from web pages. A text is converted
 * only if every part of it is understood. */
#pragma once
#include "robot/normalise_field_value.h"

/* Appends the amount in yuan with two decimals. Appends nothing unless *result is NORMALISE_DONE.
 */
enum gz_err normalise_money_amount(const struct displayed_value *from, struct buf *out,
                                   enum normalise_result *result);
/* Appends the rate in per cent a year, without trailing zeros. Appends nothing unless *result is
 * NORMALISE_DONE. */
enum gz_err normalise_interest_rate(const struct displayed_value *from, struct buf *out,
                                    enum normalise_result *result);
