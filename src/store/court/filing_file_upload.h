/* The files that belong to filings, keyed by filer and SM3 digest: the filer's uploads, and the
 * court's documents for that filer. */
#pragma once
#include "core/crypto/hash.h"
#include "store/db/db.h"

enum { UPLOAD_BLOB_SIZE = 32, UPLOAD_TYPE_MAX = 64 };

struct upload {
    int64_t     id, filer_id;
    struct hash sm3, sha256; /* sha256 is valid only once the upload is complete. */
    uint64_t    size, received_bytes;
    char        media_type[UPLOAD_TYPE_MAX + 1]; /* Detected from the content. "" if unknown. */
    /* The file's name in the encrypted file store. "" until the upload is complete. */
    char        vault_file_name[UPLOAD_BLOB_SIZE + 1];
    int64_t     last_activity_ms;
};
static inline bool upload_is_complete(const struct upload *u)
{
    return u->vault_file_name[0] != 0;
}
/* Finds a filer's upload by its SM3 digest. Returns GZ_MISSING if there is none. */
enum gz_err upload_get(struct db *db, int64_t filer_id, const struct hash *sm3, struct upload *out);
enum gz_err upload_get_by_id(struct db *db, int64_t id, struct upload *out);
/* Finds an upload that belongs to this filing or to one of its follow-up filings. GZ_MISSING: there
 * is none. */
enum gz_err upload_find_in_filing(struct db *db, int64_t filed_id, const struct hash *sm3,
                                  struct upload *out);
/* Adds the upload, or replaces the one with the same filer and digest, and sets u->id. Requires a
 * transaction. */
enum gz_err upload_put(struct db *db, struct upload *u);
/* Links the upload to a filing, so that it never expires. Requires a transaction. */
enum gz_err upload_link_to_filing(struct db *db, int64_t upload_id, int64_t filed_id);
/* Reports whether any upload uses this encrypted file, for the clean-up of orphaned files. */
enum gz_err upload_uses_encrypted_file(struct db *db, const char *file_name, bool *is_used);
/* Deletes and returns one upload that belongs to no filing and was last touched before before_ms.
 * GZ_MISSING: none is left. Requires a transaction. */
enum gz_err upload_delete_one_expired(struct db *db, int64_t before_ms, struct upload *out);
