#include "store/court/filing_status_uploaded_after_restore.h"

#include "store/db/sql_query_helpers.h"

enum gz_err link_reuploaded_status_to_filing(struct db *db, int64_t filer_id,
                                             struct bytes filing_reference, int64_t upload_id)
{
    static const char sql[] =
        "INSERT INTO held_status (filer_id, reference, upload_id) VALUES (?, ?, ?)"
        " ON CONFLICT (filer_id, reference) DO UPDATE SET upload_id = excluded.upload_id";
    return DB_RUN(db, sql, filer_id, filing_reference, upload_id);
}

static enum gz_err get_upload_id_of_reuploaded_filing_status(struct db *db, int64_t filer_id,
                                                             struct bytes reference, int64_t *out)
{
    return DB_VALUE(out, db,
                    "SELECT upload_id FROM held_status WHERE filer_id = ? AND reference = ?",
                    filer_id, reference);
}

enum gz_err find_reuploaded_status_of_filing(struct db *db, int64_t filer_id,
                                             struct bytes filing_reference, struct upload *out)
{
    int64_t id = 0;
    TRY(get_upload_id_of_reuploaded_filing_status(db, filer_id, filing_reference, &id));
    return upload_get_by_id(db, id, out);
}

enum gz_err unlink_reuploaded_status_from_filing(struct db *db, int64_t filer_id,
                                                 struct bytes filing_reference)
{
    return DB_RUN(db, "DELETE FROM held_status WHERE filer_id = ? AND reference = ?", filer_id,
                  filing_reference);
}
