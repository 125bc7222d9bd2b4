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
/* [{"group","label","value","tone","says","at","reason"}]: tone is ok, warn, bad or wait, or ""
 * where nothing was checked; at: a place in the line, a JSON pointer; says and reason may be
 * absent. All that is open stands here with the tone warn or bad. */
enum gz_err review_points(const struct review_input *in, json_t **out);
/* The same by what was compared with what: [{"what","result","tone","says","at",…}], where result
 * is differs, unchecked or matches, and a row that matches names its counterpart in "with". A value
 * that is there, or whose check digit fits, is unchecked. */
enum gz_err review_checks(const struct review_input *in, json_t **out);
/* Does a point or a check ask for a look? */
bool        review_point_asks(const json_t *point);
/* The Chinese word of a code, else the code. */
const char *review_label(const json_t *policy, const char *code);
/* 被告一 where there are several: the n-th of all, from 1. */
void        review_name_party(const char *role, size_t n, size_t all, char *out, size_t size);
