#include "store/court/suits_in_bulk_acceptance.h"

#include "store/db/sql_query_helpers.h"

#define MEMBER_COLUMNS "filed_id, batch, drawn_ms, place, is_sample"

enum gz_err acceptance_batch_add_suit(struct db *db, const struct acceptance_batch_suit *m)
{
    return DB_RUN(db, "INSERT INTO batch_member (" MEMBER_COLUMNS ") VALUES (?, ?, ?, ?, ?)",
                  m->filed_id, m->batch_id, m->added_ms, m->change_number, m->is_sample);
}

enum gz_err acceptance_batch_set_suit_change_number(struct db *db, int64_t filed_id,
                                                    uint64_t old_number, uint64_t new_number)
{
    return DB_RUN(db, "UPDATE batch_member SET place = ? WHERE filed_id = ? AND place = ?",
                  new_number, filed_id, old_number);
}

static struct acceptance_batch_suit read_acceptance_batch_suit(const struct statement *q)
{
    return (struct acceptance_batch_suit){column_i64(q, 0), column_i64(q, 1), column_i64(q, 2),
                                          column_u64(q, 3), column_i64(q, 4) != 0};
}

enum gz_err acceptance_batch_get_suit(struct db *db, int64_t filed_id,
                                      struct acceptance_batch_suit *out)
{
    DB_FIRST_ROW(q, db, "SELECT " MEMBER_COLUMNS " FROM batch_member WHERE filed_id = ?", filed_id);
    *out = read_acceptance_batch_suit(&q);
    return GZ_OK;
}

enum gz_err acceptance_batch_list_suits(struct db *db, int64_t batch_id,
                                        struct acceptance_batch_suit out[BATCH_MEMBERS_MAX],
                                        size_t                      *n)
{
    static const char sql[] =
        "SELECT " MEMBER_COLUMNS " FROM batch_member WHERE batch = ? ORDER BY filed_id";
    DB_QUERY(q, db, sql, batch_id);
    *n = 0;
    DB_EACH_ROW(q) {
        if (*n == BATCH_MEMBERS_MAX) return GZ_CORRUPT;
        out[(*n)++] = read_acceptance_batch_suit(&q);
    }
    return GZ_OK;
}
