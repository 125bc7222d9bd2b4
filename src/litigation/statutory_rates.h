/* Defines a constant LEGAL_<name>_PPM (parts per million) for each statutory rate in
 * data/legal/figures.tbl, which cites the legal sources. Pure. */
#pragma once
#include "base/date.h"

#define LEGAL_FIGURE(name, ppm, from, source) LEGAL_##name##_PPM = (ppm),
#define LEGAL_END(name, year, month, day, source)                                                  \
    LEGAL_##name##_END = (year) * 10000 + (month) * 100 + (day),
enum {
#include "../../data/legal/figures.tbl"
};
#undef LEGAL_FIGURE
#undef LEGAL_END

/* Whether the central bank's range for the penalty surcharge governs a contract of this day. A
 * later contract has the penalty rate that its parties agreed, so none may be assumed. A contract
 * without a day (year 0) counts as an earlier one. */
static inline bool statutory_surcharge_range_applies(struct date signed_on)
{
    return signed_on.year * 10000 + signed_on.month * 100 + signed_on.day < LEGAL_SURCHARGE_END;
}
