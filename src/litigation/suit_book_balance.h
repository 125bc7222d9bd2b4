/* What a suit's documents print if its claim starts from the bank's books. Pure. */
#pragma once
#include "base/bytes.h"
#include "base/date.h"
#include "base/money.h"

/* The balance from which one note starts. An unknown overdue principal is zero. */
struct suit_balance {
    struct bytes at;
    struct date  as_of, default_on; /* the latter is absent if the books do not give it */
    struct money principal, overdue_principal;
    bool         is_lump, is_complete; /* as in struct book_balance */
    bool         is_rate_current;      /* the note's rate is today's, and may not be the first */
    bool         lacks_compound;       /* the books are silent about compound interest */
};

/* What holds for all balances of a suit together. */
struct suit_on_books {
    struct bytes at;
    bool         has_lump, reserves_interest, has_current_rate, lacks_compound;
    bool         lacks_default_day; /* the suit's `overdue_since` is only the latest possible day */
};

/* The bank's balances of a note that starts from its records, if they differ from the claim. */
struct suit_books {
    struct bytes at, no, reason;
    struct date  as_of;
    struct money principal, interest, difference;
    bool         has_interest;
};
