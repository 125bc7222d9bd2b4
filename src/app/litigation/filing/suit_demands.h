/* Somebody says what a suit lacks, and a person answers: the reviewer who gives a draft back, a
 * court that asks for a supplement or does not take a filing, and the screening. Answers belong to
 * the loan, so that they can be given before any draft, and the next draft takes them in.
 *
 * An answer is {"key","words","by","at_ms"} with one of "why" (a reason to leave things as they
 * are), "changes" (rows as of suit_difference.h) and "did" (a sentence). */
#pragma once
#include "app/litigation/suit/screen_loan.h"
#include "base/time.h"
#include "store/litigation/suit.h"
#include "store/people/account.h"

#define DEMAND_END "end" /* key of the answer that the loan is not sued upon by this program */

struct suit_demands {
    /* What people have asked and the suit has yet to meet, the court's first:
     * [{"key","from": court | intake | reviewer,"code","pointer","words","says","answer"?}].
     * A draft that waits for review has the reviewer's last demands with their answers. */
    json_t *asked;
    json_t *answers; /* all of the loan, by key */
};
void suit_demands_fini(struct suit_demands *d); /* for DEFER */

/* s: the loan's suit; id 0: it has none. */
enum gz_err suit_demands_read(const struct litigation *l, int64_t matter_id, const struct suit *s,
                              struct suit_demands *out);
/* How many of what was asked have no answer. */
size_t      suit_demands_open(const struct suit_demands *d);
/* Has one an answer that the draft has not taken in? */
bool        suit_demands_are_ahead(const struct suit_demands *d, const struct suit *s);
/* Holds such answers against what differs from the draft now: a value that was changed back answers
 * nothing. Returns the rows that no answer has, a new reference. */
json_t     *suit_demands_share(struct suit_demands *d, const struct suit *s, const json_t *changes);

/* A person's reason about a finding holds for all rows of its code, and as long as they say the
 * same. The key of that answer, and these words; both new references. */
json_t       *finding_demand_key(const json_t *finding);
json_t       *finding_demand_words(const json_t *findings, const json_t *finding);
/* Borrowed. NULL: there is none that holds. */
const json_t *finding_demand_answer(const struct suit_demands *d, const json_t *findings,
                                    const json_t *finding);
/* Stops that have such a reason become notices. */
void          suit_demands_decide(const struct suit_demands *d, struct suit_findings *f);

/* For a draft: the same, and the suit gets the member "supplement", of which the paper 补正说明 is
 * made, where a court's request has answers. */
enum gz_err suit_demands_take_in(const struct litigation *l, struct screened_loan *loan);
/* An answer as that paper has it. A new reference. */
json_t     *demand_answer_for_court(const json_t *answer);

/* answer: {"key","words"} and what was answered; with the key alone the former one is taken back.
 * The router has asked for his role. */
enum gz_err demand_answer_give(const struct litigation *l, const struct account *by,
                               int64_t matter_id, const json_t *answer, struct time now);
/* A text as one line that papers can print. A new reference. */
json_t     *demand_line(struct bytes text);
