/* What the section of last days says of a loan's suits themselves. */
#pragma once
#include "api/litigation/progress/deadline_acts.h"

/* LAW 保全规定#23 */
#define LIFT_FREEZE "仍有财产被查封、冻结：请立即申请法院解除，否则须赔偿损失（保全规定第23条）。"

/* Those that have a page and that a court has had, and the one in hand, the oldest first:
 * [{"reference", "name", "end"?}]. A new array; NULL: they cannot be read. */
json_t *deadline_suits_json(struct db *db, const struct loan_deadlines *loan);

/* Something that a suit leaves open, and that staff must find out or do. */
struct suit_question {
    const char *suit, *title, *says;
    const char *events;   /* those that answer it, separated by blanks */
    const char *unserved; /* the key of a defendant whom papers have not reached; "": unnamed */
    const struct open_check     *check;   /* in the place of events */
    const struct unclear_record *unclear; /* likewise; the question then has the suit "" */
};
struct suit_questions {
    struct suit_question *all;
    size_t                n;
};
/* The list is in the pool, whose failure the caller checks, and borrows from the loan. */
struct suit_questions suit_questions_of(const struct loan_deadlines *loan, struct pool *pool);
/* A new reference. */
json_t *suit_question_json(const struct deadline_offer *o, const struct suit_question *q);
