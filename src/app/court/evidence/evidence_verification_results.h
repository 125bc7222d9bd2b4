/* The verification result of each item of a filing's evidence, decoded from the filing's status.
 * All pointers are borrowed from that status. */
#pragma once
#include <jansson.h>

#include "app/court/evidence/evidence_verifier.h"

struct evidence_result {
    int64_t                           number;
    /* The verification result; GATE_PENDING if the stored code is unknown. */
    enum evidence_verification_result result;
    const char   *code; /* the code of the verification result, exactly as it is stored */
    /* The ID under which the item of evidence is recorded on the chain; may be NULL. */
    const json_t *id;
    /* The days between the event and its recording on the chain, as JSON; may be NULL. */
    const json_t *recording_delay;
    const char   *recording_delay_text; /* the recording delay as a short sentence */
    /* Whether the delay between the event and its recording on the chain is rated as acceptable,
     * and whether as doubtful. */
    bool          is_timely, is_doubtful;
    /* The item was recorded on the chain long after the event that it documents */
    bool          is_late;
    bool          is_imported; /* as in struct fixing */
    bool          is_known;    /* the stored result code is one that this program knows */
};
/* Decodes the verification result of one item of evidence from its JSON. `stored` may be NULL. */
struct evidence_result evidence_result_decode(const json_t *stored);

struct evidence_results {
    const json_t           *stored;
    /* One result per item of evidence, in the order of the filing's status. */
    struct evidence_result *all;
    size_t                  n;
};
enum gz_err evidence_results_decode(const json_t *status, struct evidence_results *out);
/* Frees its contents. Use with DEFER. */
void        evidence_results_fini(struct evidence_results *r);

/* Returns the verification result of the item of evidence with this number. If there is none, the
 * result is "pending" and its stored code is empty. */
struct evidence_result evidence_result_of(const struct evidence_results *r, int64_t number);
