#include "store/people/case_lookup_for_audit_search.h"

#include <string.h>

#include "base/case_number.h"
#include "store/db/schema.h"
#include "store/db/sql_query_helpers.h"

static enum gz_err append_id_to_list(struct buf *ids, int64_t id)
{
    return buf_add(ids, (struct bytes){(const uint8_t *)&id, sizeof id});
}

static enum gz_err append_ids_from_rows(struct statement *q, struct buf *ids)
{
    enum gz_err e;
    while ((e = statement_row(q)) == GZ_OK) TRY(append_id_to_list(ids, column_i64(q, 0)));
    return e == GZ_MISSING ? GZ_OK : e;
}

/* Whether a filing's status JSON has a string with this key. To save work, only strings that
 * contain `serial` are read. Case numbers need no escapes in JSON. */
static bool status_has_case_number(struct bytes status_json, struct bytes serial,
                                   const struct case_number_key *key)
{
    for (size_t n = 0; status_json.n > 0;
         status_json = bytes_slice(status_json, n, status_json.n)) {
        const struct bytes text = bytes_slice(status_json, 0, bytes_find(status_json, '"'));
        n = text.n + (text.n < status_json.n);
        if (memmem(text.p, text.n, serial.p, serial.n) != NULL &&
            strcmp(case_number_key(text).text, key->text) == 0)
            return true;
    }
    return false;
}

enum gz_err audit_find_filings_or_loans_by_case_no(struct db *db, struct bytes case_number,
                                                   struct buf *ids)
{
    static const char of_bank[] = "SELECT matter_id, status FROM filing WHERE instr(status, ?) > 0";
    static const char of_court[] = "SELECT id, status FROM filed WHERE instr(status, ?) > 0";
    DEFER(buf_fini) struct buf            serial = {0};
    DEFER(statement_end) struct statement q = {0};
    const struct case_number_key          key = case_number_key(case_number);
    const struct case_number              number = case_number_read(bytes_str(key.text));
    if (!number.is_known) return GZ_OK;
    TRY(buf_add_all(&serial, number.serial, "号"));
    TRY(statement_read_long(db, db->schema == &schema_bank ? of_bank : of_court, &q));
    bind_text(&q, buf_bytes(&serial));
    DB_EACH_ROW(q) {
        if (status_has_case_number(column_bytes(&q, 1), buf_bytes(&serial), &key))
            TRY(append_id_to_list(ids, column_i64(&q, 0)));
    }
    return GZ_OK;
}

enum gz_err audit_find_filings_by_reference(struct db *db, struct bytes reference, struct buf *ids)
{
    DB_QUERY(q, db, "SELECT id FROM filed WHERE reference = ? ORDER BY id", reference);
    return append_ids_from_rows(&q, ids);
}

enum gz_err audit_find_all_filings_of_same_suit(struct db *db, int64_t filing_id, struct buf *ids)
{
    int64_t suit_id;
    TRY(DB_VALUE(&suit_id, db, "SELECT coalesce(about_id, id) FROM filed WHERE id = ?", filing_id));
    TRY(append_id_to_list(ids, suit_id));
    DB_QUERY(q, db, "SELECT id FROM filed WHERE about_id = ? ORDER BY id", suit_id);
    return append_ids_from_rows(&q, ids);
}

enum gz_err audit_find_defendant_agent_ids(struct db *db, int64_t suit_id, struct buf *ids)
{
    DB_QUERY(q, db, "SELECT id FROM party_agent WHERE filed_id = ?", suit_id);
    return append_ids_from_rows(&q, ids);
}

enum gz_err audit_find_suit_id_of_defendant_agent(struct db *db, int64_t agent_id, struct buf *ids)
{
    DB_QUERY(q, db, "SELECT filed_id FROM party_agent WHERE id = ?", agent_id);
    return append_ids_from_rows(&q, ids);
}

enum gz_err audit_list_suit_ids_and_versions(struct db *db, struct buf *id_version_pairs)
{
    DEFER(statement_end) struct statement q = {0};
    TRY(statement_read_long(db, "SELECT id, place FROM filed WHERE about_id IS NULL", &q));
    DB_EACH_ROW(q) {
        TRY(append_id_to_list(id_version_pairs, column_i64(&q, 0)));
        TRY(append_id_to_list(id_version_pairs, column_i64(&q, 1)));
    }
    return GZ_OK;
}
