/* What a draft's papers assume or leave open about its securities. The reviewer confirms each. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_facts_from_records.h"
#include "litigation/suit_claim_amounts.h"

/* Appends the sentences to `list`. The suit must have its derived values. */
enum gz_err security_questions_add(const struct loan_facts *f, const struct suit_facts *s,
                                   json_t *list);
