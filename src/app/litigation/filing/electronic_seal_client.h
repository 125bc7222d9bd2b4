/* Asks a signing service to put the bank's electronic seal on approved documents.
 * docs/dev/litigation.md describes the request. Responses are not trusted, but verified with
 * pdf_seal.h. */
#pragma once
#include "app/litigation/filing/document_seal_status.h"

enum {
    SEAL_TOKEN_MAX = 1024,
    SEAL_ADDED_MAX = 2 * 1024 * 1024, /* the most bytes that a seal may add to a document */
    SEAL_SILENCE_MS = 2000,           /* after a timeout, requests fail at once for this long */
};

/* Sets *out if this suit's documents need the bank's seal: by configuration, or because the cover
 * letter of its supplement (补正说明) promises the court sealed documents. */
enum gz_err suit_requires_official_seals(const struct litigation_context *l, struct loaded_suit *s,
                                         bool *out);
static inline bool seal_service_is_configured(const struct litigation_context *l)
{
    return l->sealing != NULL && l->sealing->url != NULL;
}

struct documents_to_seal_selection {
    bool replaces_seals; /* also reseal sealed documents, as when a court rejects a seal */
    struct bytes
        document_name; /* the file name or title of the one document to seal; empty for all */
};
/* Has the signing service seal the selected documents of the suit, either all or none. Call this
 * outside a transaction. *why says what to do about an error:
 * - GZ_MISSING: there is no signing service, or no such document.
 * - GZ_BUSY: the service does not answer, or refuses.
 * - GZ_CONFLICT: the service's response is invalid, or the suit is unapproved or outdated. */
enum gz_err suit_check_and_seal_documents(const struct litigation_context *l,
                                          const struct account *by, const struct suit *s,
                                          struct documents_to_seal_selection selection,
                                          struct buf                        *why);
/* Has the signing service seal the selected documents. Unlike suit_check_and_seal_documents, this
 * leaves it to the caller to check that the documents may be sealed. */
enum gz_err seal_documents_via_service(const struct litigation_context *l, const struct account *by,
                                       const struct suit_seal_checklist  *seals,
                                       struct documents_to_seal_selection selection,
                                       struct buf                        *why);
/* If the suit needs seals, has the signing service add the missing ones. The caller has checked
 * that the suit may be filed. GZ_BUSY: the service does not answer, or refuses. GZ_CONFLICT: its
 * response is invalid, seals are missing and there is no service, or scans of the suit are still
 * being read. */
enum gz_err suit_add_missing_seals_for_filing(const struct litigation_context *l,
                                              const struct account *by, const struct suit *s,
                                              struct buf *why);
