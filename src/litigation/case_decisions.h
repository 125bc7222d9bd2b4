/* A case's decisions, and the state that follows from them. Court and bank both read it here.
 * Results point into the docket. LAW 民事诉讼法#177 #179. Pure. */
#pragma once
#include "base/case_number.h"
#include "litigation/case_docket.h"

enum { CASE_DECISIONS_MAX = 12 };

/* A judgment, 调解书, dismissal or refusal, or an appeal court's decision on one. It has several
 * docket entries if both staff and the case system reported it. */
struct case_decision {
    const struct docket_entry *newest_entry; /* NULL: there is no such decision */
    size_t                     first_entry_index;
    const struct docket_entry *operative_part_entry, *correction; /* the newest of each, or NULL */
    const struct docket_entry *paper; /* the entry that has its PDF, or NULL */
    enum docket_entry_outcome  result;
};
struct case_decisions {
    struct case_decision      all[CASE_DECISIONS_MAX]; /* the newest ones, oldest first */
    size_t                    n;
    /* What ended the first instance, unless it was remanded, and the newest appeal decision. */
    struct case_decision      first, appeal;
    /* What the appeal has left of the judgment: one of the appeal results, RESULT_DATA if only a
     * later operative part says so, or RESULT_UNKNOWN if nothing does. RESULT_ABSENT: no appeal
     * court has decided on a judgment since the last remand was retried. */
    enum docket_entry_outcome result;
    /* The decision that can be enforced once it is in force, and the one whose paper has the
     * orders. They differ if the appeal has left the first orders, or may have. */
    struct case_decision      title, orders;
};
struct case_decisions case_decisions_read(const struct docket *d);
/* Returns the title. */
struct case_decision  docket_find_standing_court_decision(const struct docket *d);

/* Sets `trial` in each entry of a docket that is otherwise complete. It also clears a result that
 * an appeal against a ruling cannot have. */
void                        case_decisions_number_trials(struct docket *d);
/* Returns the decision on which a service, later ruling, operative part or effect rests, or NULL.
 */
const struct case_decision *case_decisions_owner(const struct case_decisions *list,
                                                 const struct docket_entry   *e);

/* Whether `e` has a paper that is opened together with the decision `seen`: a correcting ruling, or
 * the judgment that it reviews. */
bool case_decisions_is_further_paper(const struct case_decisions *list,
                                     const struct docket_entry *seen, const struct docket_entry *e);
/* Whether a correcting ruling has restarted the time to appeal since this service. */
bool case_decisions_is_service_outdated(const struct docket *d, const struct docket_entry *service);

/* Whether an appeal with this result ends the suit without a decision on the merits. */
static inline bool case_decisions_ends_suit(enum docket_entry_outcome result)
{
    return result == RESULT_SUIT_DISMISSED || result == RESULT_SUIT_WITHDRAWN;
}
static inline bool case_decisions_is_appeal_result(enum docket_entry_outcome result)
{
    return result >= RESULT_REMANDED && result <= RESULT_SUIT_WITHDRAWN;
}
/* Returns the result of an appeal if `text` says that and nothing else, or RESULT_ABSENT. */
enum docket_entry_outcome case_decisions_result_of_text(const char *text);

/* The court that made an appeal decision, and its case number there. Each is "" if unknown. */
struct appeal_citation {
    const char *court;
    char        number[CASE_NUMBER_SIZE];
};
struct appeal_citation case_decisions_cite_appeal(const struct docket       *d,
                                                  const struct docket_entry *decision);

/* Returns the payment deadline from the docket entry that declares a decision final. The date is
 * unset (year 0) if the entry has none, or if instalments or a later payment period replace it. */
struct date case_decisions_stated_deadline(const struct docket       *d,
                                           const struct docket_entry *in_force_entry);
/* Returns how many days the orders allow for payment, or -1. The operative part takes precedence
 * over the decision's own entry. */
int         case_decisions_days_to_pay(const struct docket *d);
