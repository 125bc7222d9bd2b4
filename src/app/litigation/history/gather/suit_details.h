/* Completes each suit with what follows from its gathered events and records. */
#pragma once
#include "app/litigation/history/state/history.h"
#include "app/loan/loan_facts_from_records.h"
#include "litigation/docket_to_loan_events.h"

/* Stops the sums and adds the reviewer's task while a conflict with an imported ledger
 * (app/loan/ledger_conflict.h) leaves something unassigned. */
enum gz_err other_borrower_add_to_history(const struct loan_facts *f, struct loan_history *h);

/* Staff enter who has signed for a court settlement (调解书) that was served on paper, and when.
 * Derives its effective date from the last signature. A date that is already known is kept. */
void settlement_derive_effective_dates(struct loan_history *h);

/* Sets h->built->served_complaints and each suit's `awaits_service`. */
void due_by_complaint_follow_suits(struct loan_history *h);

/* Takes those persons out of the entered suits who, as staff have said since, were not sued. An
 * imported suit also gains those whom staff have added as defendants. */
struct loan_obligations;
void entered_suit_correct_defendants(const struct loan_obligations *o, struct loan_history *h);

/* Reads an amount of a record of the kind case.totals. */
struct optional_amount suit_totals_read_amount(const struct loan_facts     *f,
                                               const struct voucher_record *r, const char *field);

/* Sets what each suit had claimed, which its fees need. */
void suit_totals_add_claims(const struct loan_facts *f, struct loan_history *h);

/* Gives each suit staff's entries about its decision. Nothing else in a pass decodes them. They can
 * change a decision's day, but not whether or in which instance the suit is decided. */
enum gz_err suit_details_decode_entries(const struct loan_facts *f, struct loan_history *h);
/* Finds from the final events which suits are judged, and sets the other suits' entries aside. */
void        suit_details_find_judged(const struct loan_facts *f, struct loan_history *h);
