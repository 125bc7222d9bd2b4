/* The fields of the operative part's form that only a judge has: the parts of the fee, and what a
 * judgment orders beside the payment. */
#pragma once
#include "app/court/party/case_with_defendants.h"
#include "app/form/input_form.h"
#include "litigation/judged/operative_part.h"

/* The fields on the fee, which stand among the shared ones. The list ends with {0}. */
const struct form_field *ancillary_form_fee_fields(enum decision_document_kind kind);
struct collateral_names  ancillary_form_collateral(const struct case_with_defendants *c,
                                                   struct memory_pool                *pool);
/* Adds a judgment's remaining fields. `known` may be NULL. */
void                     ancillary_form_declare(struct form *form, const json_t *known);
/* Copies the answers into *p, which has the shared fields already. */
enum gz_err ancillary_form_read(const struct form *form, struct operative_part *p, struct buf *why);
/* Adds the values of `p` to `answers`, where these have none. */
enum gz_err ancillary_form_prefill(const struct operative_part *p, json_t *answers);
/* Returns false for the answers of a program that was written before these fields. */
bool        ancillary_form_is_answered(const json_t *answers);
