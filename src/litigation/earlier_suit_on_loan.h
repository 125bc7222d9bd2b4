/* An earlier suit on the same loan that ended without a judgment, or whose judgment has left
 * principal open, as the new suit cites it. Pure. */
#pragma once
#include "base/bytes.h"
#include "base/date.h"
#include "base/money.h"

enum { SUIT_EARLIER_MAX = 10 };

struct suit_earlier {
    /* `end` names the event that ended the suit, such as "withdrawn". */
    struct bytes at, court, case_no, end;
    struct date  filed_on, ended_on;
    struct money awarded, not_due; /* the principal, if the end is "decided" */
};
