/* Files that a filing's line names by digest, from before the first sending on. An original of the
 * evidence lies in the vault already, so only its record is noted; papers and certificates are kept
 * here as they go out, sealed under the loan's key. */
#pragma once
#include "base/buf.h"
#include "core/crypto/hash.h"
#include "store/db/db.h"

struct filing_file {
    int64_t     id, filing_id;
    struct hash content; /* SM3 */
    uint64_t    size;
    char        record[37]; /* evidence number whose file/1 it is; "": sealed has it */
    struct buf  sealed;
    int64_t     uploaded_ms; /* the court had all of it then; 0: not yet */
};
void filing_file_fini(struct filing_file *f); /* for DEFER */

/* In a transaction; id is filled. A second one with the same content is none: GZ_OK. */
enum gz_err filing_file_add(struct db *db, struct filing_file *f);
enum gz_err filing_file_set_uploaded(struct db *db, int64_t id, int64_t now_ms);
/* In a transaction: the line was replaced. */
enum gz_err filing_file_remove_all(struct db *db, int64_t filing_id);
/* In a transaction: the court says that it lacks some. */
enum gz_err filing_file_forget_uploads(struct db *db, int64_t filing_id);
/* Has any filing taken this to a court? */
enum gz_err filing_file_was_sent(struct db *db, struct hash content, bool *was_sent);
/* The first one behind after_id that the court has not had since since_ms. GZ_MISSING: none. */
enum gz_err filing_file_next(struct db *db, int64_t filing_id, int64_t since_ms, int64_t after_id,
                             struct filing_file *out);
/* GZ_MISSING: the filing has no file with this digest. */
enum gz_err filing_file_get(struct db *db, int64_t filing_id, struct hash content,
                            struct filing_file *out);
/* The evidence numbers of the originals among them. */
typedef enum gz_err (*filing_record_visitor)(void *ctx, const char *record);
enum gz_err filing_file_records(struct db *db, int64_t filing_id, filing_record_visitor visit,
                                void *ctx);
