/* The room `course` answers questions about a suit: whether it is filed, served, decided or in
 * force, and which of its days nobody knows. It may ask `acts` and `state`, but no debt. It takes a
 * const history, so a rule belongs here if it is about the procedure and changes nothing. `gather`
 * asks it too, and then gets the answer for the events that are known so far.
 *
 * Suppose that a suit is filed on 5 January and decided on 10 March, and that the borrower appeals
 * on 20 March. suit_last_event_of_kinds finds each of those steps, and suit_decision.h says that
 * the judgment is of 10 March and that its appeal is pending. What it leaves to pay is a question
 * for `debt`.
 *
 * This header has the questions about a suit's steps. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/loan_event.h"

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

/* The event that says whether this party of the suit has a domicile in the mainland, or NULL. */
const struct loan_event *suit_party_domicile_event(const struct loan_history *history,
                                                   struct bytes suit, struct bytes party);
/* Whether the party was entered by mistake, and no court has him as a defendant either. */
bool party_is_struck_out(const struct loan_history *history, const struct party_in_history *party);

/* Follows a complaint that declares the loan due (以起诉状宣布提前到期). No record says that the
 * loan has fallen due: that follows from the filed complaint and its service, so it ends when the
 * service is struck. Every calculation of the loan must therefore be told of the service. */

/* Returns the day on which the suit's complaint reached the borrower. It is absent if that is
 * unknown, or if the suit had ended by then. */
struct date due_by_complaint_service_day(const struct loan_history *h, const char *suit);

/* Tells calculations on `f` of the served complaints in `h`, which may be NULL. */
enum gz_err due_by_complaint_apply(const struct loan_history *h, struct loan_facts *f);

bool is_hearing_of_same_suit(const struct loan_event *e, const struct loan_event *hearing);

int32_t day_of_hearing(const struct loan_event *e);

/* How a suit's summonses follow each other. The newest one counts (suit_last_event_of_kinds), and a
 * sheet states a hearing without the day of its summons. */

/* Whether a later summons is known to have replaced this event of the history before its day. */
bool hearing_order_is_moved(const struct loan_history *h, const struct loan_event *hearing,
                            struct date today);
/* Whether the suit ended or was decided between the summons and the hearing. */
bool hearing_order_is_needless(const struct loan_history *h, const struct loan_event *hearing);

/* A loan note as the loan's history knows it. */

/* Whether the suit claims the note. One that lists no notes claims all, and so does NULL. */
bool note_in_history_is_claimed(const struct loan_history *h, const char *suit, const char *key);

/* Returns the day of the newest balance if it lags, among the suit's own and those of its notes.
 * Otherwise the year is 0. */
struct date note_in_history_lagging_day(const struct loan_history *h, const char *suit);
#define LAGGING_BALANCE_WORDS "账面未见全部回款"
/* Whether the suit's notes have lost money since its filing that no known payment explains. */
bool note_in_history_shows_unknown_cash(const struct loan_history *h, const char *suit);

#define ON_FIRST_DECISION (ON(DECIDED) | ON(SETTLEMENT_SERVED))

bool is_undated(const struct loan_event *e);

/* Returns the suit's decision or effect that has no day, or NULL. A remand voids both. */
const struct loan_event *find_undated_step(const struct loan_history *h, const char *suit,
                                           loan_event_set kinds);

/* Whether an imported suit is decided, but no entry says when. */
bool unknown_days_hide_decision(const struct loan_history *h, const char *suit);
/* Whether the import has named a 调解书 without its day. */
bool unknown_days_hide_settlement(const struct loan_history *h, const char *suit);
