#include "store/operation/incremental_backup_position.h"

#include "store/db/sql_query_helpers.h"

enum gz_err incremental_backup_position_get(struct db *db, struct incremental_backup_position *out)
{
    *out = (struct incremental_backup_position){0};
    DB_QUERY(q, db, "SELECT number, link, synced FROM journal_position WHERE id = 1");
    const enum gz_err e = statement_row(&q);
    if (e != GZ_OK) return e == GZ_MISSING ? GZ_OK : e;
    const struct bytes id = column_bytes(&q, 1);
    if (id.n != JOURNAL_ID_SIZE) return GZ_CORRUPT;
    *out = (struct incremental_backup_position){{.number = column_u64(&q, 0)}, column_u64(&q, 2)};
    memcpy(out->file.secret_id, id.p, id.n);
    return GZ_OK;
}

enum gz_err incremental_backup_position_put(struct db                                *db,
                                            const struct incremental_backup_position *p)
{
    static const char sql[] =
        "INSERT INTO journal_position (id, number, link, synced) VALUES (1, ?, ?, ?)"
        " ON CONFLICT (id) DO UPDATE"
        " SET number = excluded.number, link = excluded.link, synced = excluded.synced";
    return DB_RUN(db, sql, p->file.number, BLOB(BYTES_OF(p->file.secret_id)), p->synced_bytes);
}
