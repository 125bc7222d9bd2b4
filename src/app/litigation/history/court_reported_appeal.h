/* Applies the appeals in a court's docket to the events that staff have entered. While an appeal is
 * pending or the case is remanded, the judgment's effective date as entered by staff is ignored and
 * flagged for verification. A date in the year 0 is absent. */
#pragma once
#include "app/litigation/history/void_entries.h"
#include "app/litigation/suit/suit_as_filed.h"

struct reported_appeal {
    const char        *suit;
    /* When an appeal against the newest decision was lodged, withdrawn and decided. */
    struct date        lodged_on, withdrawn_on, decided_on;
    struct date        remanded_on;
    /* The day on which the opposing parties' last pending appeal was withdrawn, leaving the bank no
     * appeal to answer. */
    struct date        no_appeal_to_answer_on;
    struct void_papers void_papers;
    struct {
        struct loan_event *all; /* the services that the court's publications are to become */
        size_t             n;
    } publications;
};
struct reported_appeals {
    struct reported_appeal *all; /* the array is allocated in the loan history's memory pool */
    size_t                  n;
};

/* Reads the dates of a suit's appeal from the court's docket. The result borrows `suit`, the suit's
 * reference. */
struct reported_appeal reported_appeal_from_docket(const char                 *suit,
                                                   const struct suit_as_filed *on_file);
/* Adds the court's running publications, which overrule earlier services and effects by hand. */
void reported_appeal_add_publications(const struct suit_as_filed *on_file, struct memory_pool *pool,
                                      struct reported_appeal *a);
/* Returns the result that an EVENT_APPEAL_DECIDED states, or RESULT_UNKNOWN. */
enum docket_entry_outcome reported_appeal_result_of(const struct loan_event *e);
/* Returns what the paper of that event says: `proof_says`, or else what the court's paper says. */
enum docket_entry_outcome reported_appeal_paper_says(const struct suit_in_history *suit,
                                                     const struct loan_event      *e,
                                                     enum docket_entry_outcome     proof_says);

/* Raises the conflict `text` between an entered event and the court's step of that day. Returns
 * false instead if a reviewer has preferred the entry. */
bool reported_appeal_overrules(struct loan_history *h, const struct reported_appeal *a,
                               const struct loan_event *entered, struct date on, const char *text);

/* Removes from the history the manually entered events that the reported appeals contradict or
 * supersede, and applies the results that staff have entered where the court states none. Call this
 * before date_conflicts_resolve. */
enum gz_err drop_staff_events_contradicted_by_appeals(struct reported_appeals appeals,
                                                      struct loan_history    *h);
