/* Documents that a court has issued on a filing: notices, rulings and the certificate of its
 * receipt. They are encrypted with the loan's key and kept as long as the filing. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"
#include "store/db/db.h"

enum { COURT_PAPER_SLOT_MAX = 64, COURT_PAPER_NAME_MAX = 512 };

struct court_document {
    int64_t     filing_id;
    struct hash sm3; /* The SM3 hash of the document's content. */
    char        slot[COURT_PAPER_SLOT_MAX + 1];
    char        name[COURT_PAPER_NAME_MAX + 1]; /* A file name without a folder. */
    struct buf  encrypted_content;
};
void court_document_fini(struct court_document *p); /* Use with DEFER. */

/* Stores a document from the court. GZ_CONFLICT: the filing already has it. Requires a
 * transaction. */
enum gz_err court_document_add(struct db *db, const struct court_document *p);
typedef enum gz_err (*court_document_visitor)(void *ctx, const struct court_document *p);
/* Visits a filing's documents in order of arrival. */
enum gz_err court_document_list(struct db *db, int64_t filing_id, court_document_visitor visit,
                                void *ctx);
/* Visits a filing's documents in order of arrival, without their large encrypted content. Row
 * checksums are therefore not verified. */
enum gz_err court_document_list_metadata(struct db *db, int64_t filing_id,
                                         court_document_visitor visit, void *ctx);
/* Reads a filing's document by its hash. GZ_MISSING: it has not been fetched from the court. */
enum gz_err court_document_get(struct db *db, int64_t filing_id, struct hash sm3,
                               struct court_document *out);
