/* Tells whether a paper from a court's delivery proves the event that staff are entering, and for
 * which of their cases. It reads no sums, days or rooms, because notices state them in too many
 * ways. Pure. */
#pragma once
#include "litigation/judged/judgment_heading.h"
#include "litigation/loan_event_kinds.h"

/* The field in which staff say why a fee notice repeats no earlier one. */
#define FEE_REASON_KEY   "fee_reason"
#define FEE_REASON_LABEL "另行缴费的理由"

enum { DELIVERY_CASES_MAX = 200 };
struct delivery_case {
    const char *case_number; /* the trial's; "" if it has none yet */
    struct {
        const char **all;
        size_t       n;
    } defendants;
    const char *enforcement_number; /* NULL or "" if it has none */
};
enum delivery_outcome {
    DELIVERY_UNUSED,    /* a leaflet, or the paper for another event */
    DELIVERY_MATCHED,   /* it belongs to every case that fits */
    DELIVERY_UNDECIDED, /* a person must choose; the cases that fit are only candidates */
};
struct delivery_match {
    enum delivery_outcome outcome;
    bool                  fits[DELIVERY_CASES_MAX];
};

/* Whether the paper has the title that usually proves this event. */
bool        delivered_paper_is_for(const struct judgment_heading *head, enum loan_event_kind event);
/* Whether the event gives a case a number that the bank does not know yet. */
bool        delivered_paper_brings_number(enum loan_event_kind event);
/* Finds the paper's cases among n <= DELIVERY_CASES_MAX. */
struct delivery_match delivered_paper_match(const struct judgment_heading *head,
                                            enum loan_event_kind           event,
                                            const struct delivery_case *cases, size_t n);
