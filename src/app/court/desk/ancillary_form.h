/* The fields of the operative part's form that only a judge has: what a judgment orders beside
 * the payment. */
#pragma once
#include "app/court/party/case_with_defendants.h"
#include "app/form/input_form.h"
#include "litigation/judged/operative_part.h"

struct collateral_names  ancillary_form_collateral(const struct case_with_defendants *c,
                                                   struct memory_pool                *pool);
/* A judgment's remaining fields, or NULL. */
const struct form_field *ancillary_form_last_fields(enum decision_document_kind kind);
/* Copies the answers into *p, which has the shared fields already. */
void                     ancillary_form_read(struct form *form, struct operative_part *p);
