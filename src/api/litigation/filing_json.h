/* What was filed of suits, as JSON for staff:
 *
 *   {"suits":[{"reference","filings":[{"reference","kind","state","label","sent_s","due_s",
 *     "tasks":[{"task","words","told_ms","detail"}],"status": the court's newest, or null}]}]} */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation.h"
#include "store/people/account.h"
#include "store/db/db.h"

/* Of one suit, or of all that were filed where reference is empty; then also "found", as below. New
 * references. GZ_MISSING: no such suit. */
enum gz_err filings_json(struct db *db, struct bytes reference, json_t **out, struct buf *why);
/* Filings that only the court knows, and that wait for a person:
 * [{"reference","task","words","label","found_ms","status"}]. */
enum gz_err found_filings_json(struct db *db, json_t **out);
/* Adds "papers":[{"name","pdf": Base64}]: what the courts have issued on the answer's filings, and
 * their receipts. */
enum gz_err filings_add_papers(const struct bank *bank, struct db *db, json_t *answer);
/* request: {"task","reason"}; the reason is for "changed" (changed_filing_go_on). GZ_MISSING: the
 * filing has no such task; of other errors *why says what to do. */
enum gz_err filing_finish_task(struct db *db, const struct account *by, struct bytes reference,
                               const json_t *request, struct buf *why);
/* To an answer of filings_json: what each task `changed` is about (suit_changes_set), and to a
 * task `fee` the payment that is on its way. */
enum gz_err filings_complete_tasks(const struct litigation *l, json_t *answer);
