/* A note's balance in the bank's books (账面余额), at the end of a day. Amounts are in fen, and
 * days are counted since 1970. Pure. */
#pragma once
#include "litigation/prefiling_screening_results.h"
#include "litigation/loan/balance_verdict.h"
#include "litigation/loan/parsed_loan_record.h"

enum { BOOK_BALANCE_UNKNOWN = -1 };

struct book_balance {
    const struct loan_entry *entry;
    int32_t                  day;
    int64_t                  principal, interest, penalty, compound;
    int64_t                  overdue_principal; /* or BOOK_BALANCE_UNKNOWN */
    int32_t                  overdue_since;     /* as stated or implied; or BOOK_BALANCE_UNKNOWN */
    bool                     is_whole;          /* it states the unpaid interest */
    bool                     is_lump;           /* `interest` may include penalty interest */
    bool                     is_complete;       /* the stated parts hold all its interest */
    bool                     denies_arrears;    /* it counts zero overdue days */
};
struct book_balance   book_balance_decode(const struct loan_entry *e);
static inline int64_t book_balance_interest(const struct book_balance *b)
{
    return b->interest + b->penalty + b->compound;
}
/* Whether a balance counts in place of one that was recorded before it. A later day's does. Of two
 * for one day, a typed one yields to a source system's. */
bool book_balance_supersedes(const struct loan_entry *e, const struct loan_entry *earlier);
/* Whether a result of this code says that a note's records do not explain its balance, or cannot be
 * calculated. */
bool book_balance_is_disputed_by(enum screening_finding_code code);

/* Why a note has left the basis of its suit for a balance. */
enum books_departure {
    DEPARTURE_NONE,
    DEPARTURE_MONEY,          /* The books fell by more than the known money. */
    DEPARTURE_NO_ARREARS,     /* The known money has cured or settled the books. */
    DEPARTURE_RISE,           /* The books have corrected the principal upwards. */
    DEPARTURE_LESS_PRINCIPAL, /* They have less principal than the suit would claim. */
};

/* What a note that starts from a balance has besides. */
struct note_books {
    struct book_balance  balance;
    /* The day of the default if the books or the maturity give one. Otherwise the note's own
     * `overdue_since` is only the latest possible day. */
    bool                 is_default_day_known;
    int32_t              earliest_default_day;
    bool                 is_estimate;      /* the overdue part of the principal is unknown */
    bool                 awaits_choice;    /* a source system sent the note */
    bool                 may_keep_records; /* they can be calculated, and claim no more principal */
    bool                 is_above_later_principal; /* a later record states less principal */
    bool                 keeps_default; /* It is blank where the last one stated arrears. */
    enum books_departure departure;
    /* The money by which newer balances have departed from a suit's basis. */
    int64_t              unexplained;
};
