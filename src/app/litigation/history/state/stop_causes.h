/* The causes that stop a decided suit's sum (待核定). debt_stop.h has the questions about them. */
#pragma once
#include "base/date.h"

/* Caches store these numbers. Older ones have 4 and 31 for STOP_DEDUCTION_UNSTATED. */
enum debt_stop_cause {
    STOP_NONE = 0,
    STOP_FURTHER_ORDERS = 1, /* the paper has orders that the data cannot hold (另有判项) */
    STOP_PAPER_DIFFERS = 2,  /* a stored operative part was found to differ from its paper */
    STOP_MARKED = 3,         /* staff have marked an event as changing the debt */
    STOP_NEWER_PART = 5,     /* the operative part was entered again after a confirmed balance */
    STOP_REMAINDER_UNSTATED = 6, /* less principal is awarded than is open, and no reason given */
    STOP_REMAINDER_UNCLEAR = 7,  /* what a judgment has left open cannot be calculated */
    STOP_SAME_MONEY = 8,         /* a repayment may be the booking of a transfer */
    STOP_IN_KIND = 9,            /* property was taken in payment, and its value is not entered */
    STOP_AGREEMENT = 10,         /* the terms of an 执行和解 are not entered */
    STOP_AGREEMENT_LATE = 11,    /* an 执行和解 was paid in full, but late */
    STOP_STAY = 12,              /* a stay during which no delay interest runs */
    STOP_STAY_UNSTATED = 13,     /* a stay whose reason is not entered */
    STOP_MEASURE_LIFTED = 14,    /* the debt still allows for a measure that has ended */
    STOP_APPEAL_UNSTATED = 15,   /* nobody has said what an appeal has left of the judgment */
    STOP_UNMATCHED_MONEY = 16,   /* a repayment fits no note, or may be recorded twice */
    STOP_EFFECT_UNKNOWN = 17,    /* only the day itself answers this (unknown_days.h) */
    STOP_PAY_BY_UNKNOWN = 18,    /* delay interest may have begun, but nobody knows when */
    STOP_OTHER_BORROWER = 19,    /* only an assignment answers this (ledger_conflict.h) */
    STOP_EARLY_SERVICE = 20,     /* the decision's publication leaves its effect in doubt */
    STOP_CORRECTION = 21,        /* a correcting ruling that the data lack (paper_doubts.h) */
    STOP_NEWER_DATA = 22,        /* the court has sent or struck data since the part was entered */
    STOP_PAPER_CONTRADICTS = 23, /* the paper contradicts a value, and nobody gave a reason */
    STOP_SUPPLIED_VALUE = 24,    /* nobody has seen a value that was read from the paper */
    STOP_WAIVER = 25,            /* the books have a waiver (减免) that the debt has not deducted */
    STOP_WAIVER_CHANGED = 26,    /* a deducted waiver was corrected or reversed since */
    STOP_CASE_SHARE = 27,    /* the loan's share of its case's money is in doubt (shared_case.h) */
    STOP_BOOKS = 28,         /* a newer balance shows money that no record explains */
    STOP_SERVICE_ENDED = 29, /* no source system reports repayments any more */
    STOP_DEDUCTION_UNSTATED = 30, /* a payment has no place (payment_places.h) */
    STOP_RATE_UNSTATED = 32,      /* own periods leave several rates to the contract */
    STOP_SALE_UNRULED = 33,       /* money has come from a sale whose ruling is not entered */
    STOP_REFUND_UNCONFIRMED = 34, /* a refund may be of the fee in a balance (fee_account.h) */
    STOP_CAUSES
};

struct debt_stop {
    enum debt_stop_cause cause;
    struct date          since; /* the event's day, up to which the sum is still calculated */
    /* Tells this event from the suit's others of the same cause, and never changes: an evidence
     * number, say. It has no spaces. Stored answers refer to it. */
    const char          *source;
    const char          *detail; /* display text for staff, or "" */
};

struct debt_stops {
    struct debt_stop *all;
    size_t            n;
};
