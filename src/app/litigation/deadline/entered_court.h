/* Asks whether a suit has moved (suit_transfer.h) when an entered number or a notice is of another
 * court of first instance. A decision is held against the court in suit_papers.h. */
#pragma once
#include "app/decision_paper.h"
#include "app/litigation/deadline/enter_deadline_event.h"

/* Appends a clause that ends in "；" for each sign that 法院立案 is of another court. `old` is the
 * corrected entry, or NULL. GZ_MALFORMED, with x->why: the named court lacks its name or number. */
enum gz_err entered_court_add_doubts(const struct deadline_action_request *x,
                                     const struct manual_entry *old, const struct loan_event *event,
                                     const struct decision_paper *proof, struct buf *doubts);
/* GZ_CONFLICT, with x->why: the proof of a step in the trial is another court's notice. */
enum gz_err entered_court_check_notice(const struct deadline_action_request *x,
                                       const struct loan_event              *event,
                                       const struct decision_paper          *proof);
