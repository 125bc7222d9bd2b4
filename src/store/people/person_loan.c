#include "store/people/person_loan.h"

#include <string.h>

#include "store/db/sql_query_helpers.h"
#include "store/loan_matters.h"

enum gz_err person_loan_add(struct db *db, const struct person_loan *p)
{
    static const char sql[] =
        "INSERT INTO person_loan (person, matter_id, role) VALUES (?, ?, ?) ON CONFLICT DO NOTHING";
    return DB_RUN(db, sql, BLOB(BYTES_OF(p->person)), p->matter_id, p->role);
}

enum gz_err person_loan_remove(struct db *db, int64_t matter_id)
{
    return DB_RUN(db, "DELETE FROM person_loan WHERE matter_id = ?", matter_id);
}

enum gz_err move_participants_to_other_loan(struct db *db, int64_t from_loan_id, int64_t to_loan_id)
{
    static const char sql[] = "INSERT OR IGNORE INTO person_loan (person, matter_id, role)"
                              " SELECT person, ?, role FROM person_loan WHERE matter_id = ?";
    TRY(DB_RUN(db, sql, to_loan_id, from_loan_id));
    return from_loan_id == to_loan_id ? GZ_OK : person_loan_remove(db, from_loan_id);
}

enum gz_err person_list_loan_roles(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                                   person_loan_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT matter_id, role FROM person_loan WHERE person = ?"
                              " ORDER BY matter_id DESC, role LIMIT ?";
    enum gz_err       e;
    DB_QUERY(q, db, sql, BLOB((struct bytes){person, PERSON_HASH_SIZE}), PERSON_LOANS_MAX);
    while ((e = statement_row(&q)) == GZ_OK) {
        struct person_loan p = {.matter_id = column_i64(&q, 0),
                                .role = (enum loan_participant_role)column_i64(&q, 1)};
        memcpy(p.person, person, sizeof p.person);
        TRY(visit(ctx, &p));
    }
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err person_loan_check(struct db *db, const uint8_t person[PERSON_HASH_SIZE],
                              int64_t matter_id)
{
    static const char sql[] =
        "SELECT 1 FROM person_loan WHERE person = ?1 AND matter_id = " LOAN_OF("?2");
    DB_QUERY(q, db, sql, BLOB((struct bytes){person, PERSON_HASH_SIZE}), matter_id);
    return statement_row(&q);
}

static enum gz_err find_next_record(struct db *db, struct party_change *out)
{
    // clang-format off
    static const char sql[] =
        "SELECT r.id, " LOAN_OF("r.matter_id") " FROM record r WHERE r.id IN"
        " ((SELECT id FROM record WHERE kind IN ('loan.party', 'evidence.correction')"
        "   AND id > (SELECT after_record FROM person_feed) ORDER BY id LIMIT 1),"
        "  (SELECT id FROM record WHERE kind = 'case.ledger'"
        "   AND id > (SELECT after_ledger FROM person_feed) ORDER BY id LIMIT 1))"
        " ORDER BY r.id LIMIT 1";
    // clang-format on
    DB_FIRST_ROW(q, db, sql);
    *out = (struct party_change){.record_id = column_i64(&q, 0), .matter_id = column_i64(&q, 1)};
    return GZ_OK;
}

enum gz_err person_index_next_change(struct db *db, struct party_change *out)
{
    // clang-format off
    static const char sql[] =
        "SELECT e.id, " LOAN_OF("e.matter_id") " FROM loan_mending e"
        " WHERE e.id > (SELECT after_edit FROM person_feed) ORDER BY e.id LIMIT 1";
    // clang-format on
    const enum gz_err e = find_next_record(db, out);
    if (e != GZ_MISSING) return e;
    DB_FIRST_ROW(q, db, sql);
    *out = (struct party_change){.edit_id = column_i64(&q, 0), .matter_id = column_i64(&q, 1)};
    return GZ_OK;
}

enum gz_err person_index_note_change(struct db *db, struct party_change change)
{
    static const char sql[] =
        "UPDATE person_feed SET"
        " after_record = CASE WHEN after_record < ?1 THEN ?1 ELSE after_record END,"
        " after_ledger = CASE WHEN after_ledger < ?1 THEN ?1 ELSE after_ledger END,"
        " after_edit = CASE WHEN after_edit < ?2 THEN ?2 ELSE after_edit END";
    return DB_RUN(db, sql, change.record_id, change.edit_id);
}
