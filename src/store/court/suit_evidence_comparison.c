#include "store/court/suit_evidence_comparison.h"

#include "store/court/duplicate_suit_hashes.h"
#include "store/db/sql_query_helpers.h"

static enum gz_err remove_loan_number_hashes(struct db *db, int64_t filed_id)
{
    return DB_RUN(db, "DELETE FROM loan_mark WHERE filed_id = ?", filed_id);
}

static enum gz_err insert_loan_number_hash(struct db *db, int64_t filed_id, struct bytes hash)
{
    return DB_RUN(db, "INSERT INTO loan_mark (hash, filed_id) VALUES (?, ?) ON CONFLICT DO NOTHING",
                  BLOB(hash), filed_id);
}

enum gz_err suit_evidence_comparison_store(struct db                                 *db,
                                           const struct suit_evidence_comparison_row *s,
                                           struct bytes loan_number_hashes)
{
    static const char sql[] =
        "INSERT OR REPLACE INTO compared_suit (filed_id, changes, open) VALUES (?, ?, ?)";
    TRY(remove_loan_number_hashes(db, s->filed_id));
    for (size_t at = 0; at + HASH_SIZE <= loan_number_hashes.n; at += HASH_SIZE)
        TRY(insert_loan_number_hash(db, s->filed_id,
                                    bytes_slice(loan_number_hashes, at, at + HASH_SIZE)));
    return DB_RUN(db, sql, s->filed_id, s->change_count, s->discrepancies);
}

enum gz_err suit_evidence_get_discrepancies(struct db *db, int64_t filed_id, int64_t change_count,
                                            struct buf *discrepancies)
{
    DB_FIRST_ROW(q, db, "SELECT open FROM compared_suit WHERE filed_id = ? AND changes = ?",
                 filed_id, change_count);
    return buf_add(discrepancies, column_bytes(&q, 0));
}

enum gz_err next_changed_suit_id(struct db *db, uint64_t *change_number, int64_t *filed_id)
{
    static const char sql[] =
        "SELECT id, place FROM filed WHERE place > ? AND about_id IS NULL ORDER BY place LIMIT 1";
    DB_FIRST_ROW(q, db, sql, *change_number);
    *filed_id = column_i64(&q, 0);
    *change_number = column_u64(&q, 1);
    return GZ_OK;
}

/* --- Finding duplicate suits about the same loan ---------------------------------------------- */

/* SQL conditions for comparing the suit ?1 with another suit, f. States 1 to 4 are those in which a
 * suit bars a new one (court_filing_state_bars_new_suit). Role 1 is a plaintiff and role 2 a
 * defendant. CROSS JOIN fixes the join order, so that SQLite does not start by scanning all of a
 * bank's suits. */
#define IS_PENDING " f.state BETWEEN 1 AND 4 AND" SUIT_NOT_DISMISSED
#define SHARES(role)                                                                               \
    " AND EXISTS (SELECT 1 FROM suit_mark a CROSS JOIN suit_mark b WHERE a.filed_id = ?1"          \
    " AND a.role = " role " AND b.hash = a.hash AND b.role = a.role AND b.filed_id = f.id)"
/* Finds another suit about the same loan and parties. The query runs for every suit in a court's
 * list, so it matches the indexed hashes first and reads the other suit's large row last. */
#define DUPLICATE_SQL(side)                                                                        \
    "SELECT f.reference, f.court FROM loan_mark loan CROSS JOIN suit_mark own"                     \
    " CROSS JOIN suit_mark m CROSS JOIN loan_mark same CROSS JOIN filed f"                         \
    " WHERE loan.filed_id = ?1 AND own.filed_id = ?1 AND own.role = 2 AND m.hash = own.hash"       \
    " AND m.role = 2 AND m.filed_id " side " ?1 AND same.hash = loan.hash"                         \
    " AND same.filed_id = m.filed_id AND f.id = m.filed_id AND" IS_PENDING SHARES("1") " LIMIT 1"

enum gz_err find_duplicate_suit_for_same_loan(struct db *db, int64_t filed_id,
                                              enum duplicate_search_direction direction,
                                              struct duplicate_suit          *out)
{
    static const char earlier[] = DUPLICATE_SQL("<"), later[] = DUPLICATE_SQL(">");
    DB_FIRST_ROW(q, db, direction == DUPLICATE_EARLIER ? earlier : later, filed_id);
    TRY(column_text(&q, 0, out->reference, sizeof out->reference));
    return column_text(&q, 1, out->court, sizeof out->court);
}

enum gz_err build_cache_key_of_suit_evidence_check(struct db *db, int64_t filed_id, struct buf *out)
{
    struct duplicate_suit twin;
    DB_QUERY(q, db, "SELECT changes || open FROM compared_suit WHERE filed_id = ?", filed_id);
    enum gz_err e = statement_row(&q);
    if (e == GZ_OK) e = buf_add(out, column_bytes(&q, 0));
    if (e == GZ_OK) e = find_duplicate_suit_for_same_loan(db, filed_id, DUPLICATE_EARLIER, &twin);
    if (e == GZ_OK) e = buf_add_all(out, twin.court, " ", twin.reference);
    return e == GZ_MISSING ? GZ_OK : e;
}

enum gz_err explain_inconclusive_duplicate_suit_check(
    struct db *db, int64_t filed_id, enum why_duplicate_suit_check_is_inconclusive *out)
{
    static const char sql[] =
        "SELECT EXISTS (SELECT 1 FROM loan_mark WHERE filed_id = ?1)"
        " AND (SELECT count(DISTINCT role) FROM suit_mark WHERE filed_id = ?1 AND role > 0) = 2,"
        " EXISTS (SELECT 1 FROM suit_mark own CROSS JOIN suit_mark m CROSS JOIN filed f"
        " WHERE own.filed_id = ?1 AND own.role = 2 AND m.hash = own.hash AND m.role = 2"
        " AND m.filed_id <> ?1 AND f.id = m.filed_id"
        " AND NOT EXISTS (SELECT 1 FROM loan_mark WHERE filed_id = f.id) AND" IS_PENDING SHARES(
            "1") ")";
    DB_FIRST_ROW(q, db, sql, filed_id);
    *out = column_i64(&q, 0) == 0   ? DUPLICATE_DOUBT_THIS_SUIT
           : column_i64(&q, 1) != 0 ? DUPLICATE_DOUBT_OTHER_SUIT
                                    : DUPLICATE_DOUBT_NONE;
    return GZ_OK;
}
