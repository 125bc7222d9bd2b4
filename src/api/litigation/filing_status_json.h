/* Encodes suits with their court filings as JSON for bank staff. Each filing has its open staff
 * tasks and the latest "status" that the court reported, or that staff have entered (or null):
 *
 * {"suits":[{"reference","filings":[{"reference","kind","state","label","sent_s","due_s",
 * "tasks":[{"task","words","told_ms","detail"}],"status"}]}]} */
#pragma once
#include <jansson.h>

#include "app/litigation/litigation_context.h"
#include "store/people/user_account.h"
#include "store/db/db.h"

/* Returns a new JSON object with the filings of one suit. With an empty `reference` it covers all
 * filed suits that `permit` lists, and adds the filings that only the court knows as "found".
 * GZ_MISSING: no such suit. */
enum gz_err filings_of_suits_json(const struct litigation_context *l,
                                  const struct permission_request *permit, struct bytes reference,
                                  json_t **out, struct buf *why);
/* Lists, as a JSON array, the filings that the court has but the bank's database lacks, and that
 * staff have yet to resolve. */
enum gz_err filings_known_only_to_court_json(struct db *db, json_t **out);
/* Adds "papers":[{"name","pdf": Base64}] to a result of filings_of_suits_json: the receipts of its
 * filings and the documents that the courts have issued. */
enum gz_err filings_add_documents_to_json(const struct bank *bank, struct db *db, json_t *answer);
/* Marks the filing's to-do task request["task"] as done. If the task warns that the loan has
 * changed, request["reason"] must say why the suit goes ahead anyway. GZ_MISSING: the filing has no
 * such task. For other errors, *why says what to do. */
enum gz_err filing_finish_task(struct db *db, const struct account *by, struct bytes reference,
                               const json_t *request, struct buf *why);
/* Adds details to the staff tasks in a result of filings_of_suits_json: what changed in the loan
 * for a task of the type `changed`, and any unconfirmed payment for a task of the type `fee`. */
enum gz_err filings_add_task_details_to_json(const struct litigation_context *l, json_t *answer);
