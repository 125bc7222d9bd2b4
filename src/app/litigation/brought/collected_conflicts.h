/* Do other systems say the same of a loan as its records? What differs stops the suit until it is
 * mended or a person has decided, and what a person should only look at is a notice. */
#pragma once
#include "app/litigation/suit_findings.h"
#include "app/loan/loan_facts.h"

/* Findings of the codes conflict_…, each with "values": [{"value" (masked), "source"}] beside what
 * every finding has. suit: as composed; collected: app/record/collected.h, or NULL. */
enum gz_err collected_compare(const struct loan_facts *f, const json_t *suit,
                              const json_t *collected, struct suit_findings *out);
