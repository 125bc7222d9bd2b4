/* The parts of a loan's acts (record_acts.h) that split repayments: the form 补录还款 takes one
 * sum, and 按合同顺序重新拆分 corrects the splits that stop a suit. */
#pragma once
#include "api/page_site.h"
#include "app/evidence/enter_record.h"
#include "app/form/form_field.h"
#include "app/litigation/litigation.h"
#include "app/loan/loan_facts.h"

#define RESPLIT_KEY "resplit"

/* Inserts the sum and the choice of a split into the n fields of 补录还款, which need room for
 * both. The four parts are then asked only for the books' split. */
void        repayment_fields_complete(struct form_field *fields, size_t n);
/* Reads the sum of a repayment. If the contract splits it, sets its four parts in `body`, a copy of
 * the call's. Appends the split to *says, which a page shows before saving. A body without `total`
 * comes from a released program and stays as it is. */
enum gz_err repayment_act_split(const struct litigation *l, const struct loan_facts *f,
                                struct page_call *call, json_t *body, struct buf *says);

/* Returns a new act, or NULL if all splits agree with the contract. */
json_t *resplit_act_json(const struct litigation *l, const struct loan_facts *f, struct date today);
/* Records all its corrections or none. id: the evidence number of the first. */
enum gz_err resplit_act_run(const struct litigation *l, const struct loan_facts *f,
                            struct page_call *call, char id[ENTRY_ID_SIZE + 1]);
