/* Recovers from a fork of the evidence log, or from the loss of its end. Records that were logged
 * only in the abandoned part are queued for submission to the log again. */
#include "store/db/sql_query_helpers.h"
#include "store/evidence/outbox_inside.h"

/* An SQL condition on the table of log positions, where each row covers a range of records. It
 * selects the ranges that extend to log index ?1 or beyond. */
#define REACHING " WHERE log_index > ?1 - " RUN_MAX " AND log_index + count > ?1"

/* Returns the log index of the first accepted submission whose sequence number is submission_seq or
 * higher. GZ_MISSING: the log server has accepted none of them. */
static enum gz_err find_log_index_of_next_accepted_submission(struct db *db,
                                                              uint64_t   submission_seq,
                                                              uint64_t  *index)
{
    DB_FIRST_ROW(q, db,
                 "SELECT log_index FROM submission_answer WHERE seq >= ? ORDER BY seq LIMIT 1",
                 submission_seq);
    *index = column_u64(&q, 0);
    return GZ_OK;
}

static enum gz_err requeue_record_for_log_submission(struct db *db, int64_t record_id)
{
    static const char sql[] =
        "DELETE FROM fingerprint WHERE part = ?2 >> 16 AND front = ?1 AND record_id = ?2";
    struct record head = {0};
    TRY(record_get_head(db, record_id, &head));
    TRY(DB_RUN(db, sql, fingerprint_front(head.fingerprint.b), record_id));
    return outbox_add(db, record_id, head.fingerprint);
}

/* Queues all records from position `index` of the evidence log onwards for submission to the log
 * again, and deletes their stored log positions. */
static enum gz_err requeue_records_from_log_index(struct db *db, uint64_t index, uint64_t *records)
{
    enum gz_err e;
    DB_QUERY(q, db, "SELECT record_id, count, log_index FROM place" REACHING, index);
    while ((e = statement_row(&q)) == GZ_OK) {
        const uint64_t count = column_u64(&q, 1), first = column_u64(&q, 2);
        for (uint64_t i = first < index ? index - first : 0; i < count; i++, (*records)++)
            TRY(requeue_record_for_log_submission(db, column_i64(&q, 0) + (int64_t)i));
    }
    if (e != GZ_MISSING) return e;
    TRY(DB_RUN(db, "DELETE FROM place WHERE log_index >= ?", index));
    return DB_RUN(db, "UPDATE place SET count = ?1 - log_index" REACHING, index);
}

enum gz_err outbox_forget_answers(struct db *db, uint64_t seq, uint64_t *records)
{
    uint64_t          index = 0;
    const enum gz_err e = find_log_index_of_next_accepted_submission(db, seq, &index);
    *records = 0;
    if (e != GZ_MISSING) TRY(e);
    if (e == GZ_OK) TRY(requeue_records_from_log_index(db, index, records));
    return DB_RUN(db, "DELETE FROM submission_answer WHERE seq >= ?", seq);
}

enum gz_err outbox_rewind(struct db *db, uint64_t seq, uint64_t *records)
{
    TRY(outbox_forget_answers(db, seq, records));
    return DB_RUN(db, "DELETE FROM submission WHERE seq >= ?", seq);
}

enum gz_err outbox_carry(struct db *db, const struct outbox_submission *s)
{
    return outbox_add_submission(db, s, BYTES_LIT(CARRIED));
}

enum gz_err outbox_is_carried(struct db *db, uint64_t seq, bool *is_carried)
{
    return DB_HAS_ROW(is_carried, db,
                      "SELECT 1 FROM submission WHERE seq = ? AND records = '" CARRIED "'", seq);
}

enum gz_err outbox_get_index(struct db *db, uint64_t seq, uint64_t *index)
{
    return DB_VALUE(index, db, "SELECT log_index FROM submission_answer WHERE seq = ?", seq);
}
