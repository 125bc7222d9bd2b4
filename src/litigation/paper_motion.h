/* The paper of what is asked of a court that has the suit: its facts put into one of the forms
 * data/forms/motion-*.txt, whose first lines say which of them each uses. Pure. */
#pragma once
#include "base/arena.h"
#include "litigation/paper.h"
#include "litigation/suit_fact.h"
#include "litigation/suit_facts.h"

struct motion_line {
    struct bytes at, text, before, after;
    struct date  until;
};
/* Forms call them by these names. What is not known is empty, zero, or of the year 0. */
struct motion_facts {
    struct bytes     at; /* empty: they stand nowhere in the suit */
    struct bytes     case_number, reason, words, decision, debtors, above;
    struct date      asked_on, counted_until, effective_on, ended_on;
    struct money     amount, total;
    struct suit_list requests, reasons, things, renewed, changed; /* motion_line */
    struct suit_list joined, dropped;                             /* suit_party */
};
enum { MOTION_FACTS_N = 20 };
extern const struct fact motion_fact_list[MOTION_FACTS_N];

/* form: "forms/motion-appeal". Of s it needs the plaintiff, the defendants and the court alone. A
 * PAPER_LETTER in the arena. GZ_MALFORMED: the form is wrong. */
enum gz_err paper_make_motion(const char *form, const struct suit_facts *s,
                              const struct motion_facts *facts, struct arena *arena,
                              struct paper *out);
