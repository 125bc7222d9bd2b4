/* Holds an appeal's result that the bank's staff enter against its paper: their own proof, or else
 * the one that the court has sent. */
#pragma once
#include "app/litigation/deadline/enter_deadline_event.h"

/* Checks x->entry, and adds what the proof says to it. A correction without a new proof keeps what
 * the proof of `old` said. GZ_MALFORMED, with x->why: the proof is the wrong paper, or the request
 * has a blank reason for a result that the paper contradicts. A request that lacks that field is
 * accepted, and its result counts as not stated. */
enum gz_err entered_appeal_paper_check(struct deadline_action_request *x,
                                       const struct manual_entry      *old,
                                       const struct loan_event        *event);
