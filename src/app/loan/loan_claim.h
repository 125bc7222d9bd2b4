/* The claim (债权) of a loan in default, made of its records: which notes are sued upon, the
 * question for `guzheng calc claim`, and its answer. docs/litigation.md says the rules. */
#pragma once
#include <jansson.h>

#include "app/loan/loan_note.h"

struct loan_claim {
    json_t           *question, *answer; /* as the command takes and gives them; owned */
    size_t            notes_n;
    struct loan_note *notes; /* those sued upon, in the order of the question */
};
void loan_claim_fini(struct loan_claim *c); /* for DEFER */

/* costs: a list as in the question, or NULL; cutoff: the first day that is not counted. GZ_MISSING:
 * nothing is overdue; GZ_MALFORMED: the records do not make a claim. *why says what to do. */
enum gz_err loan_claim_make(const struct loan_facts *f, struct date cutoff, json_t *costs,
                            struct loan_claim *out, struct buf *why);

/* Does the suit (its JSON) rest on the note of this number? */
bool suit_has_note(const json_t *suit, struct bytes no);

/* The penalty interest that each further day adds to the claim of a suit (its JSON). GZ_MALFORMED:
 * it has none. */
enum gz_err claim_daily(const json_t *suit, struct money *out);
/* The same with compound interest: all that a day adds. GZ_MALFORMED: the suit does not say it, as
 * one that was taken over from the court. */
enum gz_err claim_daily_all(const json_t *suit, struct money *out);

/* Money and days as a suit writes them: "240000.00", "2026-12-01". New references. */
json_t *json_money(struct money m);
json_t *json_day(struct date d);
