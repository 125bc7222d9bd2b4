/* Says which case numbers a step may give a case. Pure. */
#pragma once
#include "base/buf.h"
#include "base/case_number.h"
#include "base/date.h"
#include "litigation/loan_event_kinds.h"

/* The field in which a person says why a doubted case number is right. */
#define NUMBER_REASON_KEY   "number_reason"
#define NUMBER_REASON_LABEL "案号无误的理由"

/* Whether the step gives a case a number of this type. */
bool        step_number_has_type(enum loan_event_kind step, enum case_type type);
/* Whether the text is one whole number of such a type. */
bool        step_number_fits(enum loan_event_kind step, struct bytes text);
/* Appends a clause that ends in "；" if the text does not fit the step, or its year is to come. */
enum gz_err step_number_add_doubt(enum loan_event_kind step, struct bytes text, struct date today,
                                  struct buf *doubts);
