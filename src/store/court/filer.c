#include "store/court/filer.h"

#include "store/db/row_sum.h"
#include "store/db/sql_query_helpers.h"

static struct row_sum filer_row_checksum(const struct filer *f)
{
    struct row_sum sum;
    row_sum_init(&sum, "filer");
    row_sum_bytes(&sum, bytes_str(f->name));
    row_sum_bytes(&sum, (struct bytes){f->wrapped, f->wrapped_n});
    return sum;
}

static enum gz_err read_filer(const struct statement *q, struct filer *out)
{
    struct filer       f = {.id = column_i64(q, 0)};
    const struct bytes wrapped = column_bytes(q, 2);
    TRY(column_text(q, 1, f.name, sizeof f.name));
    if (wrapped.n > sizeof f.wrapped) return GZ_CORRUPT;
    memcpy(f.wrapped, wrapped.p, wrapped.n);
    f.wrapped_n = wrapped.n;
    struct row_sum sum = filer_row_checksum(&f);
    TRY(row_sum_check(&sum, q, 3));
    *out = f;
    return GZ_OK;
}

enum gz_err filer_get(struct db *db, struct bytes name, struct filer *out)
{
    DB_FIRST_ROW(q, db, "SELECT id, name, wrapped_key, row_sum FROM filer WHERE name = ?", name);
    return read_filer(&q, out);
}

enum gz_err filer_add(struct db *db, struct filer *f)
{
    struct row_sum    sum = filer_row_checksum(f);
    const struct hash end = row_sum_end(&sum);
    return DB_INSERT(&f->id, db, "INSERT INTO filer (name, wrapped_key, row_sum) VALUES (?, ?, ?)",
                     f->name, BLOB((struct bytes){f->wrapped, f->wrapped_n}),
                     BLOB(BYTES_OF(end.b)));
}

enum gz_err filer_set_key(struct db *db, const struct filer *f)
{
    struct row_sum    sum = filer_row_checksum(f);
    const struct hash end = row_sum_end(&sum);
    return DB_RUN(db, "UPDATE filer SET wrapped_key = ?, row_sum = ? WHERE id = ?",
                  BLOB((struct bytes){f->wrapped, f->wrapped_n}), BLOB(BYTES_OF(end.b)), f->id);
}

enum gz_err filer_list(struct db *db, filer_visitor visit, void *ctx)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT id, name, wrapped_key, row_sum FROM filer ORDER BY id");
    while ((e = statement_row(&q)) == GZ_OK) {
        struct filer f;
        TRY(read_filer(&q, &f));
        TRY(visit(ctx, &f));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}
