/* Derives a loan's events from its records, as input for calculating deadlines
 * (docs/dev/deadlines.md). Unlike the claim calculation, this never stops because records are
 * faulty, missing or too many, and it includes today's repayments and delivered notices. Pure. */
#pragma once
#include "litigation/loan_event_kinds.h"
#include "litigation/loan/loan_claim.h"

/* One event in the loan's history. Days are counted since 1970. */
struct derived_loan_event {
    enum loan_event_kind     kind;
    int32_t                  on, until;    /* `until` is 0 if the event has no end date */
    struct bytes             note;         /* the loan note's number; empty: all notes */
    bool                     is_delivered; /* for a demand for payment: its delivery is proved */
    const struct loan_entry *entry; /* the source record, which may name a party; may be NULL */
};
struct derived_loan_events {
    size_t n;
    struct derived_loan_event
           *events; /* unsorted, but events of the same note and day are in order */
    /* The next day on which the same records may give new events, or LOAN_NEVER. */
    int32_t recheck_on;
};

/* Finds the events up to and including q->day. A loan without a drawdown gets one loan note,
 * numbered contract_no. The result is stored in `memory`, and is valid until that is reused. */
enum gz_err loan_derive_events_from_records(const struct loan_calc_input *q,
                                            struct bytes contract_no, struct buf *memory,
                                            struct derived_loan_events *out);
