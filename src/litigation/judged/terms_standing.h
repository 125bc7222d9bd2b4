/* Whether the instalments of a plan or of a 调解书 are being paid. The answer follows from the
 * terms, the payments and the day alone. Pure. Sums are fen, and days count from 1970. */
#pragma once
#include <stddef.h>
#include <stdint.h>

enum { OWED_NEVER = INT32_MAX, OWED_INSTALMENTS_MAX = 120 };

struct owed_terms; /* owed_debt.h */
struct dated_sum {
    int32_t day;
    int64_t amount;
};
struct dated_sums {
    struct dated_sum *all;
    size_t            n;
};

/* Caches store these by number: only add. */
enum terms_state {
    TERMS_NONE, /* there are no instalments */
    TERMS_RUNNING,
    TERMS_KEPT,   /* the payments have reached the total, and none was late */
    TERMS_BROKEN, /* an instalment's day has passed, and the payments through that day fall short */
};
enum instalment_state {
    INSTALMENT_OPEN,
    INSTALMENT_PAID,
    INSTALMENT_PAID_LATE,
    INSTALMENT_OVERDUE,
};
struct instalment_standing {
    enum instalment_state state;
    int64_t               left;
};

struct terms_standing {
    enum terms_state state;
    /* Kept: the day of the payment that reached the total. Broken: the day after the first missed
     * instalment. Otherwise 0. */
    int32_t          since;
    int64_t          total, paid;
    /* The first instalment that is not paid in full: its place from 1, its working day and what is
     * left of it. All are 0 once everything is paid. */
    size_t           next_place;
    struct dated_sum next;
    int32_t first_short_day; /* of the first instalment that was not paid by its day; 0: none */
};

/* Reads only the terms' instalments and deducted_until. The payments are sorted by the day on which
 * they were paid, exclude reversed ones, and go to the earliest instalment first. Instalments
 * before `open_day` have passed; that day is yesterday until the night's files are due. Unless
 * `each` is NULL, it gets one element for each instalment. */
struct terms_standing terms_standing_on(const struct owed_terms *t,
                                        const struct dated_sum *payments, size_t n,
                                        int32_t open_day, struct instalment_standing *each);
