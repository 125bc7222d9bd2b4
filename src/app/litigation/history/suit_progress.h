/* Queries about a suit's progress, answered from the events of its loan's history
 * (loan_history.h). */
#pragma once
#include "app/litigation/history/loan_history.h"
#include "store/litigation/suit_table.h"

#define SUIT_ENDS "returned refused withdrawn deemed_withdrawn dismissed"
/* The error message for an attempt to withdraw a suit that is on appeal. */
extern const char suit_progress_stop[];

/* Returns the suit's latest event of one of the kinds in the bit mask `kinds`, or NULL. If `suit`
 * is "", searches the loan's events that belong to no suit. */
const struct loan_event *suit_last_event_of_kinds(const struct loan_history *history,
                                                  const char *suit, loan_event_set kinds);
/* Returns the event that ended the suit without a judgment. Returns NULL if there is none, or if a
 * court has reopened the suit. */
const struct loan_event *suit_event_ending_without_judgment(const struct loan_history *history,
                                                            const char                *suit);
/* Returns the event that reports the suit's enforcement as complete (执行完毕). Returns NULL if
 * there is none, or if enforcement has resumed since. */
const struct loan_event *suit_enforcement_completed_event(const struct loan_history *history,
                                                          const char                *suit);
/* Whether the suit's judgment was appealed. An appeal against a ruling does not count. */
bool        suit_judgment_is_appealed(const struct loan_history *history, const char *suit);
/* Whether an appeal against the judgment was lodged, and every appellant has withdrawn. */
bool        suit_appeals_are_withdrawn(const struct loan_history *history, const char *suit);
/* Returns the name of an event that has ended a suit without a judgment. */
const char *suit_end_title(const struct loan_event *end);
/* Returns whether the party is a defendant in the suit, and has not been dropped from it. */
bool        suit_has_current_defendant(const struct loan_history *history, const char *suit,
                                       const char *party_key);
/* Whether staff have entered that the suit was filed at the court's counter. */
bool        suit_was_filed_at_counter(const struct loan_history *history, const char *suit);
/* Returns whether the loan has a pending or decided suit, other than `suit`, that was filed at the
 * court's counter. `suit` may be "" to include all suits. */
bool loan_has_other_suit_filed_on_paper(const struct loan_history *history, const char *suit);

/* Returns whether a suit that a court had has ended without a judgment; false if the loan
 * cannot be read. Call this function and the check below outside a transaction, because they
 * load the loan. */
bool suit_has_ended_without_judgment(const struct litigation_context *l, struct bytes reference);
/* Returns GZ_CONFLICT, with a message in *why, if the suit is on appeal and so cannot be
 * withdrawn. */
enum gz_err suit_check_withdrawal_allowed(const struct litigation_context *l, const struct suit *s,
                                          struct buf *why);
/* The event that says whether this party of the suit has a domicile in the mainland, or NULL. */
const struct loan_event *suit_party_domicile_event(const struct loan_history *history,
                                                   struct bytes suit, struct bytes party);
/* Whether the party was entered by mistake, and no court has him as a defendant either. */
bool party_is_struck_out(const struct loan_history *history, const struct party_in_history *party);
