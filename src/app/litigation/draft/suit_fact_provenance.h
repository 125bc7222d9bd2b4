/* Traces the facts of a suit to their sources: the record and field, the event time, and how soon
 * the event was recorded. The web UI shows this to staff who question a figure in a document. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"

/* Returns a new JSON object that maps each field of the suit, by a path such as "/contract/amount",
 * to the evidence record that supplied its value. Fields that do not come from a record are
 * omitted. */
enum gz_err suit_field_source_records_json(const struct loan_facts *f, const json_t *suit,
                                           json_t **out);

/* Returns a new copy of the suit's evidence list, in which each item has these fields where known:
 * - "fixing": the delay between its event and its recording;
 * - "records": how many records the item prints. */
enum gz_err suit_evidence_json_with_recording_delays(const struct litigation_context *l,
                                                     const struct loan_facts         *f,
                                                     const json_t *evidence, json_t **out);

/* Returns the loan's timeline as a new array [{"at","what","tone"}]: contract, drawdowns, the last
 * repayment and notices. "what" is display text, and "tone" is "" or "warn". */
enum gz_err suit_loan_timeline_json(const struct loan_facts *f, const json_t *suit, json_t **out);
/* Returns a new array that compares each loan note's remaining principal in the bank's books
 * ("own") with the calculated one ("ours"). "at" is when the books stated that balance, and
 * "repaid_since" counts later repayments. Notes without such a balance are omitted. */
enum gz_err suit_compare_principal_with_bank_books(const struct loan_facts *f, const json_t *suit,
                                                   json_t **out);
