/* A suit about the same loan that has ended without a judgment, as the new one names it. Pure. */
#pragma once
#include "base/bytes.h"
#include "base/date.h"

enum { SUIT_EARLIER_MAX = 10 };

struct suit_earlier {
    struct bytes at, court, case_no, end; /* end: the event of the last days that has ended it */
    struct date  filed_on, ended_on;
};
