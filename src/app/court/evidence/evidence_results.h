/* What the court found when it checked each item of a filing's evidence, as the filing's status
 * records it. Everything is borrowed from that status. */
#pragma once
#include <jansson.h>

#include "app/court/evidence/evidence_gate.h"

struct evidence_result {
    int64_t          number;
    enum gate_result result;                 /* GATE_PENDING too if the stored code is unknown */
    const char      *code;                   /* the result as it is stored */
    const json_t    *id;                     /* of the item's record; may be NULL */
    const json_t    *fixing;                 /* app/verify/report_fixing.h; may be NULL */
    const char      *fixing_text;            /* its short sentence */
    bool             is_timely, is_doubtful; /* its tone is "ok", or "warn" */
    bool             is_late;                /* it was recorded long after it came about */
    bool             is_known;               /* `result` is what the status says */
};
/* Decodes one item of a status's or a fresh check's list, which may be NULL. */
struct evidence_result evidence_result_decode(const json_t *stored);

struct evidence_results {
    const json_t           *stored;
    struct evidence_result *all; /* in the status's order */
    size_t                  n;
};
enum gz_err evidence_results_decode(const json_t *status, struct evidence_results *out);
void        evidence_results_fini(struct evidence_results *r); /* for DEFER */

/* An item without a result is pending, and its code is "". */
struct evidence_result evidence_result_of(const struct evidence_results *r, int64_t number);
