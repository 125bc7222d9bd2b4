/* Somebody says what a suit lacks, and a person answers: the reviewer who gives a draft back, a
 * court that asks for a supplement or does not take a filing, and the screening. Answers belong to
 * the loan, so that they can be given before any draft, and the next draft takes them in.
 *
 * An answer is {"key","words","by","at_ms"} with one of "why" (a reason to leave things as they
 * are), "changes" (rows as of suit_difference.h) and "did" (a sentence, with its "way"). */
#pragma once
#include "app/litigation/suit/demand_answers.h"
#include "app/litigation/draft/screen_loan.h"
#include "app/litigation/suit/loaded_suit.h"

/* Texts are borrowed from the demands, and are NULL if the answer lacks them. */
struct demand_answer {
    bool        is_given; /* otherwise the rest is empty */
    const char *words, *by, *why, *did, *way;
    int64_t     at_ms;
    json_t     *changes;
};

enum demand_source { DEMAND_FROM_COURT, DEMAND_FROM_INTAKE, DEMAND_FROM_REVIEWER };
const char *demand_source_name(enum demand_source from);

struct demand {
    enum demand_source   from;
    const char          *key, *code, *words, *says;
    struct demand_answer answer;
};

struct suit_demands {
    /* What people have asked and the suit has yet to meet, the court's first. A draft that waits
     * for review has the reviewer's last demands with their answers. */
    struct {
        struct demand *all;
        size_t         n;
    } asked;
    json_t *owned;             /* keeps alive what the demands borrow */
    json_t *answers;           /* all of the loan, by key */
    json_t *replies;           /* the sentences of 补正说明, as today's answers make them */
    bool    is_handed_in;      /* the court has this version of the papers */
    bool    has_other_replies; /* than the draft, which has yet to go to the court that asks */
};
void suit_demands_fini(struct suit_demands *d); /* for DEFER */

/* s: the loan's suit; id 0: it has none. An answer whose changes were all changed back is none.
 * Outside of a transaction. */
enum gz_err suit_demands_read(const struct litigation *l, int64_t matter_id, struct loaded_suit *s,
                              struct suit_demands *out);
/* The stored answer with this key, which may not be given. */
struct demand_answer suit_demands_answer(const struct suit_demands *d, const char *key);
/* How many of what was asked have no answer. */
size_t               suit_demands_open(const struct suit_demands *d);
/* Has an answer come, or gone, since the draft? */
bool                 suit_demands_are_ahead(const struct suit_demands *d, const struct suit *s);
/* Of these rows, which differ from the draft, those that no answer names. A new reference. */
json_t              *suit_demands_unnamed(const struct suit_demands *d, const struct suit *s,
                                          const json_t *changes);

/* A person's reason about a finding holds for all rows of its code, and as long as they say the
 * same. The key of that answer, and these words; both new references. */
json_t              *finding_demand_key(enum finding id);
json_t              *finding_demand_words(const struct suit_findings *findings, enum finding id);
/* The answer is not given if there is none that holds. */
struct demand_answer finding_demand_answer(const struct suit_demands  *d,
                                           const struct suit_findings *findings, enum finding id);
/* Stops that have such a reason become notices. */
void                 suit_demands_decide(const struct suit_demands *d, struct suit_findings *f);

/* For a draft: the same, and the suit gets the member "supplement", of which the paper 补正说明 is
 * made, where a court's request has answers. Then kept gets "replies" and "promises_seals"
 * (suit_text.h). */
enum gz_err suit_demands_take_in(const struct litigation *l, struct screened_loan *loan,
                                 json_t *kept);
/* An answer as that paper has it. A new reference. */
json_t     *demand_answer_for_court(const struct demand_answer *answer);

/* The answers to a court as a supplement's member "replies": [{"code","text"}]. A new reference. */
json_t *suit_demands_replies_by_code(const struct suit_demands *d);

/* A text as one line that papers can print. A new reference. */
json_t *demand_line(struct bytes text);
