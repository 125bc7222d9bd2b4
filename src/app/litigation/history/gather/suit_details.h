/* Completes each suit with what follows from its gathered events and records. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/docket_to_loan_events.h"

/* What a conflict with an imported ledger (app/loan/ledger_conflict.h) means for a history. */

/* Stops the sums and adds the reviewer's task while something is not assigned. Call it before
 * judgments_add_to_history. */
enum gz_err other_borrower_add_to_history(const struct loan_facts *f, struct loan_history *h);

/* Handles a court settlement (调解书) that was served on paper. Staff enter who has signed for the
 * document, and when. */

/* Derives a court settlement's effective date from the last of the signatures that staff have
 * entered. A date that is already known is kept. Call this after date_conflicts_resolve. */
void settlement_derive_effective_dates(struct loan_history *h);

/* Sets h->served_complaints and each suit's `awaits_service`. Call it once the suits' events are
 * final. */
void due_by_complaint_follow_suits(struct loan_history *h);

/* Takes those persons out of the entered suits who, as staff have said since, were not sued. Call
 * this once the history has staff's entries. */
void entered_suit_correct_defendants(struct loan_history *h);

struct optional_amount suit_totals_read_amount(const struct loan_facts     *f,
                                               const struct voucher_record *r, const char *field);

/* Sets what each suit had claimed, which its fees need. */
void suit_totals_add_claims(const struct loan_facts *f, struct loan_history *h);
