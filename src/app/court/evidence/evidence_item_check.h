/* Verifies one item of evidence: its certificate, its file, and the bank records that it cites. For
 * an exhibit generated from bank records, the delay before recording is judged by those records. */
#pragma once
#include <jansson.h>

#include "app/court/evidence/evidence_verifier.h"
#include "litigation/fixing.h"

struct submitted_scan {
    struct upload file, certificate;
};
struct submitted_evidence_item {
    const struct upload         *file, *certificate; /* certificate is NULL if none was given */
    size_t                       records_n;
    /* The certificates of the bank records that this item of evidence cites */
    const struct upload         *records;
    /* The files of those records, if they were bound into this item. Each is known to open. */
    size_t                       scans_n;
    const struct submitted_scan *scans;
};
struct verified_evidence_item {
    struct verified_certificate       certificate;
    /* The worst verification result among the item's own certificate and those of the bank records
     * that it cites. */
    enum evidence_verification_result result;
    /* The delay between event and recording; valid only if verified_item_has_recording_delay. */
    struct fixing                     recording_delay;
    /* If the submitted file differs from its certificate: the day on which the genuine file was
     * recorded. */
    struct date                       genuine_recorded_on;
    /* The verification results of the bank records that this item cites, as an owned JSON array. */
    json_t                           *records;
};
void verified_item_fini(
    struct verified_evidence_item *item); /* Frees its contents. Use with DEFER. */

enum gz_err evidence_item_verify(struct evidence_verifier *g, const struct court_filer *filer,
                                 const struct submitted_evidence_item *submitted,
                                 struct verified_evidence_item        *out);
/* Whether the recording delay is reported. It is omitted for a file that failed verification, where
 * it could be misread as approval. */
bool        verified_item_has_recording_delay(const struct verified_evidence_item *item);
/* Returns the item's verification result for a filing's status, as a new object without personal
 * data: {"number", "result", "id", "fixing"}. "fixing" is the delay between event and recording. */
json_t     *verified_item_status_json(const struct verified_evidence_item *item, uint64_t number);
/* Returns a new JSON object with the item's verification result and all values that its
 * certificates disclose (format: verify_filed_evidence.h). */
json_t     *verified_item_details_json(const struct verified_evidence_item *item, uint64_t number);
