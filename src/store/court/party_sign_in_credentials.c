#include "store/court/party_sign_in_credentials.h"

#include "store/db/sql_query_helpers.h"

#define OF_PERSON " WHERE filed_id = ? AND person = ?"

enum gz_err list_suits_of_defendant_or_agent(struct db *db, const struct hash *person,
                                             person_suit_visitor visit, void *ctx)
{
    static const char sql[] = "SELECT filed_id FROM suit_mark WHERE hash = ?1 AND role = 2"
                              " UNION ALL SELECT filed_id FROM party_agent WHERE person = ?1";
    DB_QUERY(q, db, sql, BLOB(BYTES_OF(person->b)));
    DB_EACH_ROW(q) TRY(visit(ctx, column_i64(&q, 0)));
    return GZ_OK;
}

enum gz_err party_sign_in_ticket_add(struct db *db, const struct hash *ticket, int64_t issued_ms,
                                     struct bytes encrypted_data)
{
    return DB_RUN(db, "INSERT INTO party_ticket (hash, issued_ms, sealed) VALUES (?, ?, ?)",
                  BLOB(BYTES_OF(ticket->b)), issued_ms, BLOB(encrypted_data));
}

enum gz_err party_sign_in_ticket_get(struct db *db, const struct hash *ticket, int64_t *issued_ms,
                                     struct buf *encrypted_data)
{
    DB_FIRST_ROW(q, db, "SELECT issued_ms, sealed FROM party_ticket WHERE hash = ?",
                 BLOB(BYTES_OF(ticket->b)));
    *issued_ms = column_i64(&q, 0);
    return buf_add(encrypted_data, column_bytes(&q, 1));
}

enum gz_err party_sign_in_ticket_consume(struct db *db, const struct hash *ticket)
{
    uint64_t removed = 0;
    TRY(DB_CHANGE(&removed, db, "DELETE FROM party_ticket WHERE hash = ?",
                  BLOB(BYTES_OF(ticket->b))));
    return removed == 0 ? GZ_MISSING : GZ_OK;
}

enum gz_err party_sign_in_tickets_delete_old(struct db *db, int64_t before_ms)
{
    return DB_RUN(db, "DELETE FROM party_ticket WHERE issued_ms < ?", before_ms);
}

enum gz_err party_access_code_get(struct db *db, const struct case_id_and_person_hash *key,
                                  struct party_access_code *out)
{
    DB_FIRST_ROW(q, db, "SELECT hash, wrong_codes FROM party_code" OF_PERSON, key->filed_id,
                 BLOB(BYTES_OF(key->person.b)));
    out->failed_attempts = (int)column_i64(&q, 1);
    return column_hash(&q, 0, out->hash.b);
}

enum gz_err party_access_code_set(struct db *db, const struct case_id_and_person_hash *key,
                                  const struct party_access_code *code)
{
    static const char sql[] =
        "INSERT INTO party_code (filed_id, person, hash, wrong_codes) VALUES (?, ?, ?, ?)"
        " ON CONFLICT (filed_id, person) DO UPDATE SET hash = excluded.hash,"
        " wrong_codes = excluded.wrong_codes";
    return DB_RUN(db, sql, key->filed_id, BLOB(BYTES_OF(key->person.b)),
                  BLOB(BYTES_OF(code->hash.b)), code->failed_attempts);
}

enum gz_err party_case_session_set(struct db *db, const struct case_id_and_person_hash *key,
                                   int64_t session_id, struct bytes encrypted_data)
{
    static const char sql[] =
        "INSERT INTO party_visit (filed_id, person, visit, sealed) VALUES (?, ?, ?, ?)"
        " ON CONFLICT (filed_id, person) DO UPDATE SET visit = excluded.visit,"
        " sealed = excluded.sealed";
    return DB_RUN(db, sql, key->filed_id, BLOB(BYTES_OF(key->person.b)), session_id,
                  BLOB(encrypted_data));
}

enum gz_err party_case_session_get(struct db *db, int64_t session_id, int64_t *filed_id,
                                   struct buf *encrypted_data)
{
    DB_FIRST_ROW(q, db, "SELECT filed_id, sealed FROM party_visit WHERE visit = ?", session_id);
    *filed_id = column_i64(&q, 0);
    return buf_add(encrypted_data, column_bytes(&q, 1));
}

enum gz_err party_case_session_end(struct db *db, const struct case_id_and_person_hash *key)
{
    return DB_RUN(db, "DELETE FROM party_visit" OF_PERSON, key->filed_id,
                  BLOB(BYTES_OF(key->person.b)));
}
