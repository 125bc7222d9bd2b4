/* Adds to a loan's history the events and details of each suit that a court has received. A suit
 * that is only drafted, or still in transit to the court, adds nothing. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/gather/court_reported_appeal.h"
#include "app/litigation/suit/suit_as_filed.h"

/* Adds the events of the loan's filed suits to its history. Unknown defendants and frozen assets
 * are added to its parties and assets. *appeals receives each suit's appeal dates. */
enum gz_err docket_events_add_to_history(const struct loan_sources *s, struct loan_history *history,
                                         struct reported_appeals *appeals);
/* Adds the events of one filed suit to the loan's history. The suit's defendants, loan notes and
 * collateral must already carry the identifiers that the history uses. A NULL list of notes or
 * assets means all of them. */
enum gz_err docket_events_add_for_suit(const struct suit_as_filed                 *on_file,
                                       enum side_that_deadlines_are_calculated_for viewpoint,
                                       struct loan_history                        *history);
/* Flags each concluded suit whose outcome is unknown (is_end_unknown). Also removes from each
 * suit's list of unserved parties those who were served later. */
void        mark_closed_suits_with_unknown_outcome(struct loan_history *history);
/* Sets the costs of each suit that was drafted in this system and filed on paper, as its complaint
 * claims them, and its court unless staff have named one. */
void set_costs_of_suits_filed_on_paper(const struct loan_sources *s, struct loan_history *history);

/* Sets suit->built->court_part if the court has sent the decision's operative part in
 * machine-readable form. The defendants in `on_file` must already be matched to the loan's parties.
 */
enum gz_err court_operative_part_add_to_suit(const struct suit_as_filed *on_file,
                                             struct loan_history *h, struct suit_in_history *suit);

/* Notes a paper, and copies its key. Does nothing if the key is empty or `suit` is NULL. */
void received_decision_add(struct received_decision paper, struct loan_history *h,
                           struct suit_in_history *suit);

/* Notes the court's PDF of the decision. */
void received_decision_add_from_docket(const struct suit_as_filed *on_file, struct loan_history *h,
                                       struct suit_in_history *suit);
