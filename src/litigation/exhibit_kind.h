/* The stored names of the kinds of evidence in a suit, as space-separated lists. */
#pragma once

/* The kinds of main evidence, in the order in which they appear in a suit's evidence list. */
#define SUIT_EXHIBIT_KINDS                                                                         \
    "identity check contract guarantee security drawdown repayment reminder acceleration "         \
    "succession cost calculation other"

/* The kinds of annex, which is supporting material for a main exhibit. The adverse kinds are
 * unfavourable to the bank, such as a failed check or an undelivered notice. */
#define SUIT_ADVERSE_ANNEXES "failed_check withdrawn undelivered"
#define SUIT_ANNEXES         "original operator check consent demand " SUIT_ADVERSE_ANNEXES
