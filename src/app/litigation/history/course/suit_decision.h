/* How a suit was decided on its merits, and the operative part (判项) that staff have entered from
 * the decision. loan_debt.h calculates what is owed under it. */
#pragma once
#include "app/litigation/history/acts/staff_judgment_entries.h"
#include "app/litigation/history/state/debt_stop.h"
#include "litigation/loan_event.h"

struct suit_decision_summary {
    struct date                 on; /* the decision's date; year 0 if undecided or unknown */
    /* Whether the decision is a judgment or a court settlement; DECIDED_BY_UNKNOWN if only its
     * effective date was reported. */
    enum decision_document_kind document_kind;
    bool is_decided_on_appeal;               /* true if the appeal court made this decision */
    enum docket_entry_outcome appeal_result; /* `result` in struct case_decisions */
    /* The days of the first instance's decision, and of the decision that has the orders. */
    struct date               first_on, orders_on;
    bool                      has_first_orders; /* No appeal is known to have replaced them. */
    bool                      is_decided;
    /* `on`, or if that is unknown the day of a later step. Like `orders_on`, it is then only for
     * calculation, and absent if no such step is dated. */
    struct date               latest_on;
};
struct suit_decision_summary suit_summarise_decision(const struct loan_history *history,
                                                     const char                *suit);
static inline bool suit_has_known_decision(const struct loan_history *history, const char *suit)
{
    return suit_summarise_decision(history, suit).is_decided;
}

/* Whether an appeal against the judgment is neither decided nor withdrawn. */
bool suit_appeal_is_pending(const struct loan_history *history, const char *suit);

/* Whether the paper may order something other than the entered operative part. Customers are then
 * not told what it says. */
static inline bool suit_judgment_is_in_doubt(const struct suit_in_history *suit)
{
    return debt_stop_has_cause(suit, STOP_FURTHER_ORDERS) ||
           debt_stop_has_cause(suit, STOP_PAPER_DIFFERS) ||
           debt_stop_has_cause(suit, STOP_PAPER_CONTRADICTS) ||
           debt_stop_has_cause(suit, STOP_SUPPLIED_VALUE) ||
           debt_stop_has_cause(suit, STOP_APPEAL_UNSTATED) || later_papers_are_open(suit);
}

/* Whether the first judgment's entered part counts only because the appeal's result is unknown. */
bool suit_lacks_appeal_result(const struct loan_history *history, const char *suit);

/* Both functions return staff's newest entry of what the court ordered, or NULL if there is none or
 * its decision is void. They differ after an appeal has replaced the decision:
 * judgment_current_operative_part then returns NULL. */
const struct judgment_entry *judgment_last_entered_operative_part(
    const struct loan_history *history, const char *suit);
const struct judgment_entry *judgment_current_operative_part(const struct loan_history *history,
                                                             const char                *suit);

/* Returns the day of the paper whose sums the entry has. 维持原判 has those of the first judgment.
 */
int32_t judgment_day_of_orders(const struct loan_history *history, const char *suit,
                               const struct judgment_entry *entry);

/* Returns the entry that a new one would correct, or NULL. */
static inline const struct judgment_entry *judgment_part_to_correct(
    const struct loan_history *history, const char *suit)
{
    return suit_lacks_appeal_result(history, suit) ? NULL
                                                   : judgment_current_operative_part(history, suit);
}

/* A decision's own date, for which no later day stands in. A first judgment and an appeal's result
 * have events for it. For any other paper, staff state it in an ENTRY_IS_PAPER without a file. */

/* Returns the newest stated date that fits the decision, or an absent one. */
struct date decision_date_find_stated(const struct suit_in_history *suit,
                                      struct suit_decision_summary  decision);
/* Replaces each day of *j that only a service or the effect has given by the stated date. Without
 * one, such a day remains only as `latest_on` and `orders_on`. */
void        decision_date_keep_own(const struct loan_history *h, const struct suit_in_history *suit,
                                   struct suit_decision_summary *j);

/* What the bank's papers call a suit's decision. A ledger may give its day without its kind. The
 * deadlines then follow a judgment, which is the safer reading, but no paper calls it one. */

/* An import appends this to the reason of such a decision's entry. */
#define PAPER_UNSTATED_REASON "；结案方式不详"

/* Returns 民事判决书, 民事调解书, or 裁判文书 if nobody has said which. */
const char *decision_paper_name(const struct loan_history *h, const char *suit);

/* Returns the result that an EVENT_APPEAL_DECIDED states, or RESULT_UNKNOWN. */
enum docket_entry_outcome reported_appeal_result_of(const struct loan_event *e);
/* Returns what the paper of that event says: `proof_says`, or else what the court's paper says. */
enum docket_entry_outcome reported_appeal_paper_says(const struct suit_in_history *suit,
                                                     const struct loan_event      *e,
                                                     enum docket_entry_outcome     proof_says);

/* Returns the number of days that the judgment allows for payment, as staff have entered it.
 * Returns -1 if staff entered none, or if the number that the court reported applies instead. */
int staff_entered_days_to_pay(const struct suit_in_history *suit);
