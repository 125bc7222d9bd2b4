/* Adds the events that staff have entered by hand (manual_entries.h) to a loan's history. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/acts/manual_entries.h"
#include "app/litigation/history/state/history.h"

/* Adds the loan's manual entries to its history, as events, remarks, or details of a suit such as
 * its court. An entry that no longer fits the loan, such as one about a removed party, adds
 * nothing. */
enum gz_err manual_entries_add_to_history(const struct loan_sources *s,
                                          struct loan_history       *history);

/* Puts a sheet's hearing after each earlier one that was over at its import, whenever staff
 * enter that one's summons. */
void hearing_order_place_undated(const struct loan_facts *f, struct loan_history *h);

/* Sets aside each presumption that does not count. */
enum gz_err presumed_effect_judge_all(const struct loan_facts     *f,
                                      const struct manual_entries *entries, struct loan_history *h);

/* Notes the entry's scan, if it is usually a decision. */
void received_decision_add_from_entry(const struct manual_entry *e, struct loan_history *h);

/* Whether the event must be a remark, because a period would otherwise run from its place. */
bool unknown_days_is_remark(const struct loan_event *event);
/* Keeps the undated events in order with the days that staff have supplied since the import. */
void unknown_days_place_events(struct loan_history *h);
