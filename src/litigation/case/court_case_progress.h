/* A case's progress in the court's record: its state, docket and participants. From these follow
 * the parties' appeal periods and the day on which the decision takes effect. A party is identified
 * by its participant number in the case, counted from 1. Pure. */
#pragma once
#include "litigation/case_decisions.h"

enum case_party_role { CASE_NO_PARTY, CASE_PLAINTIFF, CASE_DEFENDANT, CASE_THIRD_PARTY };

/* The court's record of one case: its state, docket and participants. court_progress_decode
 * (app/docket_decoding.h) fills it. */
struct court_case_progress {
    /* The case's state at the court; 0 if this release of the program does not know the state. */
    enum court_filing_state    state;
    struct docket              docket;
    /* The judgment, settlement, dismissal or refusal that ended the first instance, or NULL. */
    const struct docket_entry *decision;
    enum docket_entry_outcome  appeal_result; /* `result` in struct case_decisions */
    enum case_party_role      *roles; /* each participant's role; participant 1 is roles[0] */
    int                        participants_n;
    bool                       is_fee_unpaid; /* the court fee is not paid in full */
};

/* Sets `decision` and `appeal_result` from the docket, and reopens a remanded case. */
void                       court_case_read_decisions(struct court_case_progress *c);
/* Returns the Beijing date on which the docket entry's step happened, or on which its hearing is
 * held. The result is always a valid date to which legal periods can be added. */
struct date                docket_entry_event_date(const struct docket_entry *e);
/* Returns the newest docket entry with one of these codes that is not older than the case's
 * decision, or NULL. Unless `party_number` is 0, the entry must name that party. */
const struct docket_entry *court_case_find_entry_since_decision(const struct court_case_progress *c,
                                                                docket_code_set codes,
                                                                int             party_number);

/* Returns the day of the newest hearing. The year is 0 if there is none, or if a decision or a
 * withdrawal followed. */
struct date court_case_hearing_date(const struct court_case_progress *c);

/* Returns a message for the filer that says why the case cannot accept this kind of filing now, or
 * NULL if it can. A missed deadline does not bar a filing, because the judge decides on that. */
const char *court_case_explain_why_filing_is_barred(const struct court_case_progress *c,
                                                    const char                       *filing_kind);

/* Whether participant number `party_number` is a party who has not been dropped from the case. */
bool court_case_has_party(const struct court_case_progress *c, int party_number);
/* Whether the case's decision cannot be appealed, as with a small claim or a settlement. */
bool court_case_is_unappealable(const struct court_case_progress *c);
/* Returns a party's appeal period in days. Party 0 gives the default period. */
int  court_case_appeal_period_days(const struct court_case_progress *c, int party_number);
/* Returns the publication of the decision that is to become the party's service, or NULL. */
const struct docket_entry *court_case_find_publication(const struct court_case_progress *c,
                                                       int party_number);
/* Finds a party's appeal deadline. Returns false if the decision is final, or neither served on
 * them nor published. */
bool court_case_find_appeal_deadline(const struct court_case_progress *c, int party_number,
                                     struct date *out);

enum decision_finality_stage {
    FINALITY_UNDECIDED,
    FINALITY_UNSERVED, /* the newest decision has not been served on every party */
    FINALITY_APPEALED,
    /* The day on which the decision takes effect was computed from the dates of its service on the
     * parties. That day may be in the future. */
    FINALITY_COMPUTED,
    FINALITY_CONFIRMED /* the court has recorded the effective day */
};
/* Whether and when the decision takes effect (生效). */
struct decision_finality {
    enum decision_finality_stage stage;
    /* If the decision has not reached all parties, the number of the first party not served. */
    int                          unserved_party;
    /* The day on which the decision takes effect. It and the payment dates below are set only if
     * `stage` says that this day was computed or confirmed. */
    struct date                  effective_on;
    struct date                  pay_by; /* the last day to pay everything; year 0: unknown */
    /* The due date of a settlement's first instalment; year 0 if there are no instalments. */
    struct date                  first_instalment_due;
    /* The day on which the decision takes effect may still move, because that year's public
     * holidays are not known yet. */
    bool                         is_provisional;
};
struct decision_finality court_case_decision_finality(const struct court_case_progress *c);

/* Returns the payment deadline if the decision takes effect on `effective_on`. The year is 0 if the
 * decision sets no payment period. */
struct date court_case_payment_deadline(const struct court_case_progress *c,
                                        struct date                       effective_on);
