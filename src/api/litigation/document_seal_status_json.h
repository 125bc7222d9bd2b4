/* Encodes as JSON whether each document of a suit bears the bank's official seal, and the actions
 * that stamp it (schema SealedSuit in data/api/pages/bank/seals.json). */
#pragma once
#include "app/litigation/filing/electronic_seal_client.h"
#include "litigation/motion_state.h"

/* In the form for stamping documents, the user chooses one document by its title, or one of these
 * two choices: all documents, or those not yet stamped. */
#define SEAL_ALL_PAPERS  "全部"
#define SEAL_OPEN_PAPERS "还没有盖章的"

struct stamping_status_request_context {
    const struct litigation_context *l;
    const struct account            *who;
    void                            *ctx;
    /* An optional callback that returns the page count of a document that is not yet stamped, or 0
     * if the count is not known yet. */
    unsigned (*count_pages)(void *ctx, const struct litigation_context *l,
                            const struct document_seal_status *p);
};
struct suit_seal_summary {
    /* The suit and its documents as JSON (a new reference). The document list is empty if the suit
     * lacks the facts to generate them. */
    json_t *suit_json;
    /* True if the documents can get the bank's official seal and have yet to be sent to the
     * court. */
    bool    awaits_sealing;
    /* True if filing requires the bank's official seal on the documents. */
    bool    are_seals_required;
};
enum gz_err suit_seal_summary_build(const struct stamping_status_request_context *v,
                                    const struct suit *s, struct suit_seal_summary *out);
/* Appends a motion's documents with their seal status to `documents`, and the sealing actions now
 * allowed to `actions`. */
enum gz_err motion_add_seal_status_to_json(const struct stamping_status_request_context *v,
                                           const struct suit_seal_checklist             *seals,
                                           enum motion_state state, json_t *documents,
                                           json_t *actions);
/* Reads from a request body which documents the user wants to seal. The result points into the
 * body. */
struct documents_to_seal_selection parse_documents_to_seal(const json_t *body);
/* Adds the member "pdf" (Base64) to each document in `to`: the sealed file if there is one, or else
 * the file to print for stamping. */
enum gz_err suit_add_document_pdfs_to_json(const struct litigation_context *l, const struct suit *s,
                                           json_t *to, struct buf *why);
/* Checks that the suit's documents may still get the bank's seal. Call this before sealing, or a
 * seal could appear on documents that the court holds unsealed. GZ_CONFLICT, with *why: they are
 * already filed, and the court has not asked for new ones. */
enum gz_err suit_check_sealing_allowed(const struct litigation_context *l, const struct suit *s,
                                       struct buf *why);
