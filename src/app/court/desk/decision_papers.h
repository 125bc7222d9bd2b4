/* The papers of a decided case at the court's desk: which one a service names, and what is struck
 * together with one. */
#pragma once
#include "app/court/filing/decoded_suit.h"
#include "app/court/filing_status.h"

/* Returns the number by which a service with this code names the decision itself, or 0. */
int     decision_papers_number(const struct court_case_progress *c, enum docket_entry_code code);
/* Returns a new array of the papers that a service with this code may name, each by the number of
 * its docket entry. Returns NULL if there is no choice. */
json_t *decision_papers_choices(const struct court_case_progress *c, enum docket_entry_code code);
/* Names the paper in a service that staff enter, and gives the service of a later ruling its own
 * code. `fields` are the entry's. GZ_MALFORMED, with *why: the chosen paper does not fit. */
enum gz_err decision_papers_name_served(const struct court_case_progress *c,
                                        struct docket_entry_draft *entry, json_t *fields,
                                        struct buf *why);
/* Strikes what rests on a decision or a later ruling: services, effect, operative parts and
 * correcting rulings. Call it in the transaction that adds `strike`. */
enum gz_err decision_papers_strike_dependents(const struct decoded_suit *c, struct filing_row *suit,
                                              const struct docket_entry       *struck,
                                              const struct docket_entry_draft *strike);
