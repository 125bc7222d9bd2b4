#include "store/court/duplicate_suit_hashes.h"

#include "litigation/court_filing_state.h"
#include "store/db/sql_query_helpers.h"

static enum gz_err insert_duplicate_suit_hash(struct db *db, int64_t filed_id,
                                              const struct duplicate_suit_hash *m)
{
    static const char sql[] = "INSERT INTO suit_mark (hash, role, filed_id) VALUES (?, ?, ?)"
                              " ON CONFLICT DO NOTHING";
    return DB_RUN(db, sql, BLOB(BYTES_OF(m->hash)), m->role, filed_id);
}

static enum gz_err remove_duplicate_suit_hashes(struct db *db, int64_t filed_id,
                                                enum duplicate_suit_hash_role role)
{
    return DB_RUN(db, "DELETE FROM suit_mark WHERE filed_id = ? AND role = ?", filed_id, role);
}

enum gz_err duplicate_suit_hashes_replace(struct db *db, int64_t filed_id,
                                          enum duplicate_suit_hash_role     role,
                                          const struct duplicate_suit_hash *hashes, size_t n)
{
    TRY(remove_duplicate_suit_hashes(db, filed_id, role));
    for (size_t i = 0; i < n; i++)
        if (hashes[i].role == role) TRY(insert_duplicate_suit_hash(db, filed_id, &hashes[i]));
    return GZ_OK;
}

/* Reports whether the suit has any of the given keyed hashes in this role: plaintiff, defendant or
 * subject of the dispute. */
static enum gz_err suit_matches_any_party_or_subject_hash(struct db *db, int64_t filed_id,
                                                          enum duplicate_suit_hash_role     role,
                                                          const struct duplicate_suit_hash *hashes,
                                                          size_t n, bool *found)
{
    *found = false;
    for (size_t i = 0; i < n && !*found; i++) {
        if (hashes[i].role != role) continue;
        DB_QUERY(q, db, "SELECT 1 FROM suit_mark WHERE hash = ? AND role = ? AND filed_id = ?",
                 BLOB(BYTES_OF(hashes[i].hash)), role, filed_id);
        const enum gz_err e = statement_row(&q);
        if (e != GZ_OK && e != GZ_MISSING) return e;
        *found = e == GZ_OK;
    }
    return GZ_OK;
}

static enum gz_err suit_has_matching_parties(struct db *db, int64_t filed_id,
                                             const struct duplicate_suit_hash *hashes, size_t n,
                                             bool *matches)
{
    TRY(suit_matches_any_party_or_subject_hash(db, filed_id, HASH_ROLE_PLAINTIFF, hashes, n,
                                               matches));
    return *matches ? suit_matches_any_party_or_subject_hash(db, filed_id, HASH_ROLE_DEFENDANT,
                                                             hashes, n, matches)
                    : GZ_OK;
}

/* Searches by the subject of the dispute first, because it is the most selective: a bank is the
 * plaintiff in many suits. */
enum gz_err duplicate_suit_find_next(struct db *db, const struct duplicate_suit_hash *hashes,
                                     size_t n, int64_t *filed_id)
{
    static const char sql[] =
        "SELECT f.id, f.state FROM suit_mark m JOIN filed f ON"
        " f.id = m.filed_id WHERE m.hash = ? AND m.role = 0 AND" SUIT_NOT_DISMISSED;
    int64_t next = INT64_MAX;
    for (size_t i = 0; i < n; i++) {
        enum gz_err e;
        if (hashes[i].role != HASH_ROLE_DISPUTE_SUBJECT) continue;
        DB_QUERY(q, db, sql, BLOB(BYTES_OF(hashes[i].hash)));
        while ((e = statement_row(&q)) == GZ_OK) {
            const int64_t id = column_i64(&q, 0);
            bool          matches;
            if (id <= *filed_id || id >= next ||
                !court_filing_state_bars_new_suit((enum court_filing_state)column_i64(&q, 1)))
                continue;
            TRY(suit_has_matching_parties(db, id, hashes, n, &matches));
            if (matches) next = id;
        }
        if (e != GZ_MISSING) return e;
    }
    if (next == INT64_MAX) return GZ_MISSING;
    *filed_id = next;
    return GZ_OK;
}
