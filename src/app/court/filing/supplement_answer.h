/* A supplement held against what was asked for. Something came only where a digest is new and of
 * the kind that the reason names, or where the member that it names has really changed. Whether it
 * is good enough is for the clerk to say. */
#pragma once
#include <jansson.h>

#include "base/err.h"

struct supplement_input {
    const json_t *before;  /* the suit as it stood when the supplement came */
    const json_t *answer;  /* the supplement's line */
    const json_t *known;   /* {digest: time of receipt} of all files that came before it */
    const json_t *reasons; /* the codes that were sent; NULL: nobody kept them */
    const json_t *results; /* of the suit's evidence, as they are now */
    const json_t *policy;  /* rules of receiving */
};
/* {"says","items":[{"code","what","result","says","note","files","reply"?}],"new":[digest]};
 * result: came, missing or unchecked. The plaintiff's reply never changes the result. */
enum gz_err supplement_compare(const struct supplement_input *in, json_t **out);
