/* What a clerk looks at in a filing: each element with what the program could check of it. What
 * does not fit names the reason of the rules of receiving that it would be sent back with. A check
 * is no finding. Here a filing is compared with itself and with the form of numbers; what others
 * have compared is joined to that. */
#pragma once
#include "app/court/evidence/evidence_results.h"
#include "app/court/filed_line.h"

struct review_input {
    const struct filed_line       *line; /* the filing, with what was supplemented */
    const struct evidence_results *results;
    const json_t                  *policy; /* rules of receiving */
    const json_t                  *cases;  /* of unfiled_cases_like */
    const json_t                  *asked;  /* of supplemented_answer; may be NULL */
    const json_t *compared; /* checks against the evidence and other suits; may be NULL */
    struct date   today;
};

enum point_tone { POINT_UNCHECKED, POINT_OK, POINT_WAIT, POINT_WARN, POINT_BAD };
enum point_result { POINT_LEFT_OPEN, POINT_MATCHES, POINT_DIFFERS };

/* One row of the element table. A text that it lacks is NULL. */
struct review_point {
    const char       *group, *label, *value, *says;
    const char       *at;        /* a place in the line, as a JSON pointer */
    const char       *reason;    /* with which the filing would be sent back */
    const char       *role;      /* of the party that the row names */
    const char       *with;      /* what it was compared with */
    const char       *unchecked; /* what is left to the clerk, if `says` does not tell it */
    const json_t     *compared;  /* the input's check that this row passes on */
    enum point_tone   tone;
    enum point_result result; /* a value that is merely there, or well formed, is left open */
};
struct review_points {
    struct review_point *all;
    size_t               n;
    struct pool          pool;
};
void review_points_fini(struct review_points *p); /* for DEFER */

/* Lists the points by element. Whatever is open has the tone warn or bad. *out borrows from the
 * input. */
enum gz_err review_points_find(const struct review_input *in, struct review_points *out);
/* Lists them by what was compared with what. */
enum gz_err review_checks_find(const struct review_input *in, struct review_points *out);
/* The two lists as pages get them. New references; NULL: no memory. */
json_t     *review_points_json(const struct review_points *points);
json_t     *review_checks_json(const struct review_points *checks);

const char *point_tone_name(enum point_tone tone);
/* Whether a point asks for a look, and the same of a check as suit_comparison.h stores it. */
bool        review_point_asks(const struct review_point *point);
bool        compared_check_asks(const json_t *check);
/* The Chinese word of a code, else the code. */
const char *review_label(const json_t *policy, const char *code);
/* 被告一 where there are several: the n-th of all, from 1. */
void        review_name_party(const char *role, size_t n, size_t all, char *out, size_t size);
