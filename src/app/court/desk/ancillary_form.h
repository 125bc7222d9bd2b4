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
/* A judgment's remaining fields, or NULL. */
const struct form_field *ancillary_form_last_fields(enum decision_document_kind kind);
/* Copies the answers into *p, which has the shared fields already. */
void                     ancillary_form_read(struct form *form, struct operative_part *p);
