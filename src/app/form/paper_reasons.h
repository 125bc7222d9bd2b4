/* The reasons for which a person may overrule what was read from a court's paper. */
#pragma once
#include <jansson.h>

#include "app/decision_paper.h"

enum { PAPER_REASON_MAX = 200 }; /* in characters */
/* The reasons that a request gives for its paper. Each is "" if it gives none. */
struct paper_reasons {
    char for_paper[4 * PAPER_REASON_MAX + 1];  /* PAPER_REASON_KEY */
    char for_result[4 * PAPER_REASON_MAX + 1]; /* RESULT_REASON_KEY */
};
/* GZ_MALFORMED: a reason is too long, or no text. */
enum gz_err paper_reasons_decode(const json_t *request, struct paper_reasons *out, struct buf *why);
