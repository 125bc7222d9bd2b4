/* Traces the facts of a suit to their sources: the record and field, the event time, and how soon
 * the event was recorded. The web UI shows this to staff who question a figure in a document. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"

/* Returns a new object such as {"/contract/amount":{"label","value","record","system","at","id"}},
 * with one item for each field of the suit that comes from a record. The other fields were
 * calculated, or come from settings or staff. */
enum gz_err suit_field_source_records_json(const struct loan_facts *f, const json_t *suit,
                                           json_t **out);

/* Returns a new copy of the suit's evidence list. Each item gains these fields, where known:
 * "happened" (event time), "lag_s" (seconds from the event until it was recorded), "is_late" (the
 * lag exceeds its kind's limit), "records" (how many records it prints) and "fixing" (the delay in
 * days and as text; app/verify/report_fixing.h). An exhibit has the time of its last record and the
 * longest lag of its records. */
enum gz_err suit_evidence_list_with_times(const struct litigation_context *l,
                                          const struct loan_facts *f, const json_t *evidence,
                                          json_t **out);

/* Returns the loan's timeline as a new array [{"at","what","tone"}]: contract, drawdowns, the last
 * repayment and notices. "what" is display text, and "tone" is "" or "warn". */
enum gz_err suit_loan_timeline_json(const struct loan_facts *f, const json_t *suit, json_t **out);
/* Returns a new array [{"note","own","ours","at"}] that compares each loan note's remaining
 * principal in the bank's books ("own") with the calculated one ("ours"). "repaid_since" counts
 * later repayments that state no balance. Notes without a balance before the claim's cutoff are
 * omitted. */
enum gz_err suit_compare_principal_with_bank_books(const struct loan_facts *f, const json_t *suit,
                                                   json_t **out);
