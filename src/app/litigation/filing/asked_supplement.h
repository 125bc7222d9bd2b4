/* A supplement against what the court has asked for. It has what is new, and beside that each paper
 * that was asked for, also where the court has had the same bytes; and staff are told plainly which
 * request gets nothing new, since the court will see that too. */
#pragma once
#include <jansson.h>
#include <stdbool.h>

#include "app/court_status.h"
#include "base/err.h"

struct asked_supplement {
    const struct court_status *status; /* the court's newest of the suit */
    const json_t              *rules;  /* its rules of receiving; NULL: it has only a site */
    const json_t              *had;    /* what it has of the suit so far (filing_merge) */
    const json_t              *whole;  /* the approved papers as a first filing would have them */
};
/* The members of the supplement, without reference and kind. A new reference; NULL: no memory. */
json_t *asked_supplement_members(const struct asked_supplement *a);
/* [{"code","asked","answer": "new" | "same" | "none" | "unknown","says"}], one for each reason of
 * the court, in its order. A new reference; NULL: no memory. */
json_t *asked_supplement_answers(const struct asked_supplement *a);
