#include "app/litigation/filing/upload_files.h"

#include "app/litigation/filing/filing_store.h"
#include "app/loan/verify_evidence.h"
#include "host/host.h"

enum { DAY_MS = 24 * 3600 * 1000 };

enum gz_err upload_content(struct court_client *c, struct hash digest, struct bytes content,
                           size_t piece_max, struct court_answer *answer, bool *has_all)
{
    uint64_t offset = 0, received = 0;
    *has_all = false;
    if (content.n > piece_max) /* an earlier attempt may have brought some of it */
        TRY(court_put_piece(c, digest, content.n, 0, (struct bytes){0}, answer, &offset));
    while (offset < content.n) {
        const size_t       n = content.n - offset < piece_max ? content.n - offset : piece_max;
        const struct bytes piece = bytes_slice(content, offset, offset + n);
        TRY(court_put_piece(c, digest, content.n, offset, piece, answer, &received));
        if (answer->outcome != COURT_DONE || received <= offset || received > content.n)
            return GZ_OK;
        offset = received;
    }
    *has_all = true;
    return GZ_OK;
}

static enum gz_err read_content(const struct bank *bank, struct db *db, const struct filing *f,
                                const struct filing_file *file, struct buf *out)
{
    if (file->record[0] == 0) return filing_file_open(bank, db, f, file, out);
    TRY(evidence_original(bank, db, bytes_str(file->record), out));
    return hash_eq(hash_of(SUITE_GM, buf_bytes(out)), file->content) ? GZ_OK : GZ_CORRUPT;
}

static enum gz_err note_uploaded(struct db *db, int64_t id, int64_t now_ms)
{
    DB_BEGIN(db);
    TRY(filing_file_set_uploaded(db, id, now_ms));
    return db_commit(db);
}

enum gz_err upload_filing(struct court_client *c, const struct bank *bank, struct db *db,
                          const struct filing *f, size_t piece_max, struct court_answer *answer,
                          bool *has_all)
{
    const int64_t now_ms = clock_now().s * 1000;
    const int64_t since_ms = now_ms - (int64_t)UPLOAD_KEPT_DAYS * DAY_MS;
    *has_all = true;
    while (*has_all) {
        DEFER(filing_file_fini) struct filing_file file = {0};
        DEFER(buf_fini) struct buf                 content = {0};
        const enum gz_err                          e = filing_file_next(db, f->id, since_ms, &file);
        if (e == GZ_MISSING) return GZ_OK;
        TRY(e);
        TRY(read_content(bank, db, f, &file, &content));
        TRY(upload_content(c, file.content, buf_bytes(&content), piece_max, answer, has_all));
        if (*has_all) TRY(note_uploaded(db, file.id, now_ms));
    }
    return GZ_OK;
}
