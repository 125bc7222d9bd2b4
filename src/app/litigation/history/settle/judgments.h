/* Gives each decided suit its orders, balances, payments and stops, and finds the day on which
 * it was paid. */
#pragma once
#include "app/litigation/history/acts/loan_sources.h"
#include "app/litigation/history/state/history.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/loan/loan_claim.h"

/* Notes in suit->judged what the verdicts need of the loan's records, so that it is cached. */
void case_balances_note_facts(const struct loan_calc_result *a, struct loan_history *h,
                              struct suit_in_history *suit);

/* Returns the stand-in for a suit that has a balance but no operative part, or else NULL. */
struct operative_part *confirmed_balance_stand_in(struct loan_history          *h,
                                                  const struct suit_in_history *suit);
/* Notes in suit->judgment_json, which is cached, the balances that an imported suit got before any
 * decision was recorded, and those beside its orders. An operative part replaces both. */
enum gz_err            confirmed_balance_note_undecided(const struct loan_facts *f,
                                                        struct suit_in_history  *suit);

/* Adds the balances that count (case_balances.h) to suit->judged. */
void confirmed_balance_apply_all(struct loan_history *h, struct suit_in_history *suit);

/* Notes in suit->judgment_json whether the decision's newest entry is of that sort. */
void decision_paper_name_note_unstated(const struct loan_facts *f, struct suit_in_history *suit);

/* Judges the balances of a decided suit's note again, with the transfers that the books have not
 * taken. A transfer names no note, so this does nothing if the suit has several. */
void note_in_history_add_transfers(struct loan_history *h, const struct suit_in_history *suit);

/* Replaces the money that the suit has received with its shares of its case's money. */
void shared_case_set_payments(struct loan_history *h, struct suit_in_history *suit);

/* Restores a decided suit's staff entries and received payments from the cached JSON in
 * suit->judgment_json, because the debt calculation needs them. The history must already have its
 * events and parties. */
void restore_judgment_details_from_json(struct loan_history *history, struct suit_in_history *suit);

/* Adds the operative part, the money received and the payment state to each decided suit. Once a
 * final judgment is paid, EVENT_SETTLED is added for its loan notes, even if the bank's books still
 * show a balance. */
enum gz_err judgments_add_to_history(const struct loan_sources *s, struct loan_history *history);
