/* A motion as it is kept: what it says, how far it is, and what has been done with it. What people
 * do with one stands in motion_work.h. All reading is done outside of the key gate. */
#pragma once
#include "app/court_status.h"
#include "app/litigation/motion/motion_kind.h"
#include "store/litigation/motion_row.h"

struct motion {
    struct motion_row   row;
    enum motion_kind    kind;
    enum motion_state   state; /* with what its filing and the court say */
    /* What is approved: {"text", "answers": those that differ from the form's own, "seen_seq": the
     * loan's newest record then, "borrower", "papers": [{"name", "needs_seal", "sm3"}]}. */
    json_t             *drafted;
    const json_t       *text; /* of motion_compose; borrowed from the former */
    /* Oldest first: [{"act", "at_ms", "by": the person, "version", "says"?, "on"?}]. */
    json_t             *story;
    struct filing       filing;       /* id 0: it has none */
    struct court_status status;       /* the court's newest on it */
    struct date         handed_in_on; /* the day on which the court got it; year 0: it has not */
};
void motion_fini(struct motion *m); /* for DEFER */

/* GZ_MISSING: this suit has none with that reference; GZ_ERASED: its loan was destroyed. */
enum gz_err motion_read(const struct litigation *l, const struct suit *s, struct bytes reference,
                        struct motion *out);
typedef enum gz_err (*motion_visitor)(void *ctx, const struct motion *m);
/* Oldest first. */
enum gz_err motions_of_suit(const struct litigation *l, const struct suit *s, motion_visitor visit,
                            void *ctx);
/* *out: a new list of the `responses` (app/response.h) of the suit's motions that the court has. */
enum gz_err motion_responses_given(const struct litigation *l, const struct suit *s, json_t **out);
/* The newest line of its story. Borrowed. */
const json_t *motion_last_step(const struct motion *m);

/* Seal m->drafted, with its digest, and m->story into its row. */
enum gz_err motion_close_text(const struct litigation *l, const struct suit *s, struct motion *m);
enum gz_err motion_close_story(const struct litigation *l, const struct suit *s, struct motion *m);
