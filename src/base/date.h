/* Calendar days (proleptic Gregorian). Pure. */
#pragma once
#include "base/bytes.h"
#include "base/err.h"

struct date {
    int year, month, day; /* a real date, year 1 to 9999; all zero if the day is unknown */
};

enum { DATE_TEXT_SIZE = 11 };

bool        date_is_real(struct date d);
/* Days since 1970-01-01. */
int64_t     date_to_days(struct date d);
struct date date_of_days(int64_t days);
/* "YYYY-MM-DD". GZ_MALFORMED: another form or no real date. */
enum gz_err date_decode(struct bytes text, struct date *out);
const char *date_encode(struct date d, char out[DATE_TEXT_SIZE]);

/* An unknown day is neither before, after nor the same as any day. A caller that wants it to count
 * as the earliest or the latest says so with date_is_known. */
bool        date_is_known(struct date d);
bool        date_is_before(struct date a, struct date b);
bool        date_is_same(struct date a, struct date b);
/* These return the other day if one is unknown. */
struct date date_earlier(struct date a, struct date b);
struct date date_later(struct date a, struct date b);
