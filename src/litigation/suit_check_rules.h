/* Checks a suit's documents before filing. A failed check blocks the filing or warns staff.
 * Pure. */
#pragma once
#include "litigation/suit_document_problems.h"
#include "litigation/suit_data_model.h"

/* Checks a decoded suit against all rules and adds the problems found to `defects`. If the suit
 * lacks required fields (s->derived is NULL), only the rules that work on an incomplete suit are
 * applied. */
enum gz_err suit_check_all_rules(const struct suit_facts       *s,
                                 struct suit_document_problems *defects);

/* suit_check_all_rules calls these to check the parties' identity numbers and credit codes, the
 * defendants' liability, and the evidence. */
enum gz_err suit_check_party_id_numbers(const struct suit_facts       *s,
                                        struct suit_document_problems *d);
enum gz_err suit_check_defendant_liability(const struct suit_facts       *s,
                                           struct suit_document_problems *d);
enum gz_err suit_check_evidence(const struct suit_facts *s, struct suit_document_problems *d);
/* Whether a cost with this name is a court fee. */
bool        suit_cost_is_court_fee(struct bytes cost_name);
