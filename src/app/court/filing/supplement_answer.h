/* A supplement held against what was asked for. Something came only where a digest is new and of
 * the kind that the reason names, or where the member that it names has really changed. Whether it
 * is good enough is for the clerk to say. */
#pragma once
#include "app/court/evidence/evidence_results.h"
#include "app/court/filed_line.h"

struct supplement_input {
    const struct filed_line *before; /* the suit as it stood when the supplement came */
    const struct filed_line *answer; /* the supplement's line */
    const json_t            *known; /* {digest: time of receipt} of all files that came before it */
    const json_t            *reasons;       /* the codes that were sent; NULL: nobody kept them */
    const struct evidence_results *results; /* of the suit's evidence, as they are now */
    const json_t                  *policy;  /* rules of receiving */
};
/* {"says","items":[{"code","what","result","says","note","files","reply"?}],"new":[digest]};
 * result: came, missing or unchecked. The plaintiff's reply never changes the result. */
enum gz_err supplement_compare(const struct supplement_input *in, json_t **out);
