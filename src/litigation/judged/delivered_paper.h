/* Tells the bank and the court whether a paper proves the event that staff are entering, and for
 * which of their cases. It reads no sums, days or rooms, because notices state them in too many
 * ways. Pure. */
#pragma once
#include "litigation/judged/judgment_heading.h"
#include "litigation/loan_event_kinds.h"

/* The field in which staff say why a fee notice repeats no earlier one. */
#define FEE_REASON_KEY   "fee_reason"
#define FEE_REASON_LABEL "另行缴费的理由"

enum { DELIVERY_CASES_MAX = 200 };
struct delivery_names {
    const char **all;
    size_t       n;
};
struct delivery_case {
    const char           *case_number; /* the trial's; "" if it has none yet */
    struct delivery_names defendants;
    const char           *enforcement_number; /* NULL or "" if it has none */
};
struct delivery {
    enum loan_event_kind event;
    struct {
        struct delivery_case *all;
        size_t                n; /* at most DELIVERY_CASES_MAX */
    } cases;
    struct delivery_names other_borrowers; /* of the open suits that staff have not ticked */
};
enum delivery_outcome {
    DELIVERY_UNUSED,    /* a leaflet, or the paper for another event */
    DELIVERY_MATCHED,   /* it belongs to every case that fits */
    DELIVERY_UNDECIDED, /* a person must choose; the cases that fit are only candidates */
    DELIVERY_BUNDLED,   /* the file holds several cases' papers, and belongs to none */
};
struct delivery_match {
    enum delivery_outcome outcome;
    bool                  fits[DELIVERY_CASES_MAX];
    const char           *doubt; /* why even a single candidate is undecided, or NULL */
};

/* Whether the event is proved by a court's paper for a single case. */
bool                  delivered_paper_is_usual_for(enum loan_event_kind event);
/* Whether the event gives a case a number that the bank does not know yet. */
bool                  delivered_paper_brings_number(enum loan_event_kind event);
struct delivery_match delivered_paper_match(const struct judgment_heading *head,
                                            const struct delivery         *d);
