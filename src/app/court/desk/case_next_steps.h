/* The next steps in a case, for the judges' and clerks' lists. */
#pragma once
#include "app/court/filing/decoded_suit.h"

enum next_step_kind {
    NEXT_JUDGE,         /* the judge has to decide */
    NEXT_CORRECTION,    /* the judge has to correct an operative part that its paper contradicts */
    NEXT_CLERK,         /* the clerk has to act */
    NEXT_APPLICATION,   /* the clerk has to register an application for enforcement */
    NEXT_EARLY_SERVICE, /* the clerk has to correct a service by publication */
    NEXT_HEARING,
    NEXT_WAITING, /* the court is waiting for a party or another outside body */
};
struct next_step {
    enum next_step_kind kind;
    const char         *text;               /* the case's next step as a sentence for display */
    struct date         on;                 /* the step's date; year 0 if it has none */
    char                at[sizeof "09:30"]; /* the time of a hearing; otherwise empty */
};
/* The pending steps of one case. An empty list means that the case is finished. */
struct next_steps {
    struct next_step  *all;
    size_t             n;
    struct memory_pool pool;
};
/* Frees its contents. Use with DEFER. */
void                               next_steps_fini(struct next_steps *s);
/* Appends a step whose text is formatted as by printf. A failed allocation is flagged in s->pool,
 * which the caller checks. */
[[gnu::format(printf, 4, 5)]] void next_steps_add(struct next_steps *s, enum next_step_kind kind,
                                                  struct date on, const char *format, ...);
/* Lists what has to happen next in the case, and who has to act. *out starts as {0}. */
enum gz_err case_next_steps_list(const struct decoded_suit *c, struct next_steps *out);
/* Returns the last day, in days since 1970, on which the case still has these steps and its hearing
 * stage, unless the case itself changes. Returns INT64_MAX if the date no longer matters. Lists
 * cache the steps until then, so a step that changes with the date must show that date in `on`, or
 * this function must know it. */
int64_t     next_steps_last_valid_day(const struct decoded_suit *c, const struct next_steps *steps);
/* Returns a case's next step as a new JSON object for a list of cases. It has "group" (the list's
 * section) and "next" (the step's text), and may have "whose" (judge or clerk), "on" (date) and
 * "at" (time). */
json_t     *next_step_json(const struct next_step *s);
