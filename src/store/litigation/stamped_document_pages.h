/* Stores a suit's documents that bear the bank's official seal, encrypted with the loan's key. A
 * scanned document is stored page by page until it is complete and confirmed. Rows are keyed by the
 * hash of the document's text, so a redrafted suit keeps the seals of its unchanged documents. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"
#include "store/db/db.h"

/* The result of checking the bank's official seal on a whole document (SEAL_…) or on one scanned
 * page (SHEET_…). For pages, a higher number is a worse result. These numbers are stored in the
 * database. */
enum official_seal_check_state {
    SEAL_NONE = 0,
    SEAL_SIGNED = 1,         /* Sealed electronically by the signing service. */
    SEAL_STAMPED = 2,        /* Stamped on paper, and the program has checked the scan. */
    SEAL_STAFF_VERIFIED = 3, /* Stamped on paper, and a person has checked the scan. */
    SHEET_GOOD = 4,
    SHEET_NO_SEAL = 5,
    SHEET_DIFFERS = 6,
    SHEET_UNCHECKED = 7,
};

struct stamped_document_or_page {
    int64_t                        suit_id;
    struct hash                    text_hash;
    unsigned                       page, page_count; /* Page 0 means the whole document. */
    enum official_seal_check_state state;
    unsigned   position_in_scan; /* The page's position in the uploaded scan, from 1, or 0. */
    int64_t    stamped_by;       /* The ID of the account that sealed or uploaded the document. */
    int64_t    stamped_ms;
    struct buf encrypted_file;
    /* True if the document belongs to a motion, and so must not mark the suit itself as having
     * unfiled documents. This field is not stored. */
    bool       belongs_to_motion;
};
void stamped_pages_fini(struct stamped_document_or_page *p); /* Use with DEFER. */

/* Adds or replaces a stamped document, or one scanned page of it. Storing a whole document deletes
 * its single pages, and marks the suit as having an unfiled document. Requires a transaction. */
enum gz_err stamped_pages_put(struct db *db, const struct stamped_document_or_page *p);
/* Looks up the row with p's suit_id, text_hash and page, and fills the other fields. GZ_MISSING:
 * there is none. */
enum gz_err stamped_pages_get(struct db *db, struct stamped_document_or_page *p);
/* The callback of stamped_pages_list, which visits a stamped document's stored pages in order. The
 * encrypted content is not read, so row checksums are not verified. */
typedef enum gz_err (*stamped_pages_visitor)(void *ctx, const struct stamped_document_or_page *p);
enum gz_err stamped_pages_list(struct db *db, int64_t suit_id, struct hash text_hash,
                               stamped_pages_visitor visit, void *ctx);

/* Marks the suit's stamped documents as filed. Call it in the transaction that stores the
 * filing. */
enum gz_err stamped_pages_mark_filed(struct db *db, int64_t suit_id);
/* Reports whether a document of the suit was stamped since the suit's documents were last filed. */
enum gz_err suit_has_unfiled_stamped_documents(struct db *db, int64_t suit_id, bool *out);
