/* Parsers for values in JSON input. Each returns false, with *out unchanged, if the text has the
 * wrong format. Pure. */
#pragma once
#include "base/date.h"
#include "base/money.h"

enum { INPUT_YEAR_FIRST = 1990, INPUT_YEAR_LAST = 2099, INPUT_TEXT_MAX = 100 };
constexpr int64_t INPUT_MONEY_MAX_FEN = 99999999999999;

/* Parses yuan: 1 to 12 digits without a leading zero, and at most two decimals. Zero is valid. */
bool input_money_decode(struct bytes text, struct money *out);
/* Parses an annual percentage from 0 to 100, with at most six decimals, into 10⁻¹². A rate that the
 * program has derived can have more, and needs rate_parse_percent. */
bool input_rate_decode(struct bytes text, int64_t *out);
/* Parses a quote of the loan prime rate (LPR), which has at most four decimals, into ppm. */
bool input_prime_rate_decode(struct bytes text, int32_t *ppm);
/* Parses YYYY-MM-DD, which must be a real day in the years INPUT_YEAR_FIRST to INPUT_YEAR_LAST. */
bool input_date_decode(struct bytes text, struct date *out);
bool input_date_is_in_accepted_years(struct date d);
/* Whether the UTF-8 text has 1 to INPUT_TEXT_MAX characters. */
bool input_text_has_valid_length(struct bytes text);
/* Parses a JSON number without a fraction or exponent. Digits after the 18th are dropped, so a huge
 * number stays huge and does not overflow. */
bool input_integer_decode(struct bytes number, int64_t *out);
