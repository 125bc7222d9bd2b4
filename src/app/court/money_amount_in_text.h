/* Parses amounts of money that a complaint states only inside a sentence, not in a field. */
#pragma once
#include "base/money.h"

/* Finds the next amount of money in *text, such as 8,000.00元 or 50万元, and moves *text past its
 * digits. Returns false if there is none. */
bool parse_next_amount_in_text(const char **text, struct money *out);
