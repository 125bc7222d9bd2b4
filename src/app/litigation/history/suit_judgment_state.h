/* How a suit was decided on its merits, and the operative part (判项) that staff have entered from
 * the decision. loan_debt.h calculates what is owed under it. */
#pragma once
#include "app/litigation/history/staff_judgment_entries.h"
#include "app/litigation/history/later_papers.h"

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

/* Restores a decided suit's staff entries and received payments from the cached JSON in
 * suit->judgment_json, because the debt calculation needs them. The history must already have its
 * events and parties. */
void restore_judgment_details_from_json(struct loan_history *history, struct suit_in_history *suit);

/* Whether this list of suit->judgment_json, where the history notes what it caches, has the word.
 */
bool suit_judgment_notes(const struct suit_in_history *suit, const char *list, const char *word);

/* Records store this reason when an officer enters that the judgment was upheld. */
#define JUDGMENT_UPHELD_REASON "驳回上诉，维持原判"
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

/* Adds the operative part, the money received and the payment state to each decided suit. The
 * history must already have all other events. Once a final judgment is paid, EVENT_SETTLED is added
 * for its loan notes, even if the bank's books still show a balance. */
enum gz_err judgments_add_to_history(const struct litigation_context *l, const struct loan_facts *f,
                                     struct loaded_suit            *already_loaded,
                                     const struct loan_calc_result *calculation,
                                     struct loan_history           *history);
/* Returns the filter that selects the repayments that count for this suit: those on the suit's loan
 * notes, from a certain day on. */
struct suit_repayment_filter suit_repayment_filter_build(const struct loan_facts       *f,
                                                         const struct loan_calc_result *a,
                                                         const struct loan_history     *history,
                                                         const char                    *suit);

/* Returns the day from which the payment reduces the debt, or 0 if its place is not after the
 * sums. */
int32_t judgment_day_of_recovery(const struct received_payment   *m,
                                 const struct judged_debt_inputs *judged);
/* Inserts the payment and its payer into the recoveries, if it reduces the debt. */
void    judgment_add_recovery(struct loan_history *history, const struct received_payment *m,
                              struct judged_debt_inputs *judged);
/* Returns the item of suit->judged.recoveries for one of suit->received_payments, or NULL. */
const struct dated_sum *judgment_recovery_of_payment(const struct suit_in_history  *suit,
                                                     const struct received_payment *m);
