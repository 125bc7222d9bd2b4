/* The rules that stop the papers of a suit, or ask for a person's word (finding.h). Pure. */
#pragma once
#include "litigation/suit_defect.h"
#include "litigation/suit_facts.h"

/* Judge what suit_read has read, and add to what it found. Without s->derived only what can be told
 * of an incomplete suit. */
enum gz_err suit_check(const struct suit_facts *s, struct suit_defects *d);

/* Its parts: numbers of people and firms; who is sued; what proves it. */
enum gz_err suit_check_numbers(const struct suit_facts *s, struct suit_defects *d);
enum gz_err suit_check_parties(const struct suit_facts *s, struct suit_defects *d);
enum gz_err suit_check_proof(const struct suit_facts *s, struct suit_defects *d);
/* Is a cost of this name one that the court itself takes? */
bool        suit_cost_is_courts(struct bytes name);
