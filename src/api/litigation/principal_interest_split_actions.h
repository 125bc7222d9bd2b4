/* The staff's actions for splitting a loan repayment into principal and interest: splitting a new
 * repayment, and correcting wrong splits that block a suit. */
#pragma once
#include "api/page_site.h"
#include "app/evidence/enter_record_by_hand.h"
#include "app/form_field.h"
#include "app/litigation/litigation_context.h"
#include "app/loan/loan_facts_from_records.h"

#define RESPLIT_KEY "resplit"

/* What the repayment form answers. */
struct repayment_effect {
    struct buf  *says;
    struct bytes balance_record; /* of a balance that is taken to include it; borrowed, or empty */
};

/* Adds two fields to the repayment form: the total amount, and how to split it into principal and
 * interest. `fields` has n elements and needs space for two more. */
void        repayment_form_add_total_and_split_fields(const struct loan_facts *f,
                                                      struct form_field *fields, size_t n);
/* Splits a repayment's total into principal and interest, and describes the split in *effect. If
 * the user chose to split by the contract, the amounts are written to `body`, a copy of call->body.
 */
enum gz_err repayment_split_into_principal_interest(const struct litigation_context *l,
                                                    const struct loan_facts         *f,
                                                    struct page_call *call, json_t *body,
                                                    struct repayment_effect *effect);

/* Returns a new action that splits the recorded repayments into principal and interest again, by
 * the contract. Returns NULL if all splits already agree with the contract. */
json_t     *correct_repayment_splits_button_json(const struct litigation_context *l,
                                                 const struct loan_facts *f, struct date today);
/* Corrects the repayments whose split into principal and interest differs from the contract's. It
 * records all corrections or none. `id` receives the first correction's evidence number. */
enum gz_err repayment_correct_recorded_splits(const struct litigation_context *l,
                                              const struct loan_facts *f, struct page_call *call,
                                              char id[ENTRY_ID_SIZE + 1]);
