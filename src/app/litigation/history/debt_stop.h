/* The events that change a decided suit's debt in a way that the program does not calculate. Each
 * stops the sum (待核定) until its cause is answered or a balance is confirmed. Stops are derived
 * from the stored acts whenever the history is built, and are cached with it. */
#pragma once
#include "litigation/loan_event.h"

struct loan_history;
struct suit_in_history;

/* Caches and records store these numbers. */
enum debt_stop_cause {
    STOP_NONE = 0,
    STOP_FURTHER_ORDERS = 1,     /* the paper has orders that the data cannot hold (另有判项) */
    STOP_PAPER_DIFFERS = 2,      /* a stored operative part was found to differ from its paper */
    STOP_ENFORCEMENT_STAYED = 3, /* for a retrial, or a review that the debtor did not ask for */
    STOP_SETTLEMENT_TERMS = 4,   /* the terms of an 执行和解 are not entered */
    STOP_SETTLEMENT_PAID_LATE = 5, /* an 执行和解 was paid in full, but late */
    STOP_PROPERTY_VALUE = 6,       /* the value of property taken in payment is not entered */
    STOP_SAME_MONEY = 7,           /* a payment may or may not be a transfer already entered */
    STOP_MARKED = 8,               /* staff have marked an event as changing the debt */
    STOP_CAUSES
};
struct debt_stop {
    enum debt_stop_cause cause;
    struct date          since; /* the event's day, up to which the sum is still calculated */
    /* Tells this event from the suit's others of the same cause, and never changes: an evidence
     * number, say. It has no spaces. Stored answers refer to it. */
    const char          *source;
    const char          *detail; /* display text for staff, or "" */
    /* The event was stored by a release that did not stop for it. It then raises no task of its
     * own, and does not stop a debt that is paid. */
    bool                 is_from_old_data;
};
struct debt_stops {
    struct debt_stop *all;
    size_t            n;
};

/* Adds a cause to the suit and copies its texts, of which NULL means "". The caller need not check
 * whether a reviewer or a confirmed balance has answered it. It must be added before
 * judgments_add_to_history decides whether the suit is paid. */
void debt_stop_add(struct loan_history *h, struct suit_in_history *suit, struct debt_stop stop);
