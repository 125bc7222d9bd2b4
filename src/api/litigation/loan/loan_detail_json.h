/* Encodes a loan for its page (data/api/pages/bank/loans.json). Each function returns a new
 * reference, or NULL if out of memory. */
#pragma once
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"
#include "store/people/user_account.h"

/* Returns a loan's list row: the borrower and the loan's state today. Set `has_all_records` if f
 * holds all of the loan's records; otherwise no amounts are calculated. */
json_t *loan_row_json(const struct litigation_context *l, const struct loan_facts *f,
                      bool has_all_records, struct date today);
/* Returns the loan's page (API schema Loan) with all its records, whether or not the courts have
 * cosigned them. */
json_t *loan_page_json(const struct litigation_context *l, const struct loan_facts *f,
                       const struct account *who, struct date today);
/* Returns an object that lists the fields of one record. */
json_t *loan_record_json(const struct litigation_context *l, const struct loan_facts *f,
                         const struct voucher_record *r, const struct account *who);
