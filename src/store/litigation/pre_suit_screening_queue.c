#include "store/litigation/pre_suit_screening_queue.h"

#include "litigation/loan_chain.h"
#include "litigation/suit_draft_state.h"
#include "store/db/sql_query_helpers.h"
#include "store/litigation/case_number_index.h"
#include "store/loan_matters.h"

/* The queue is sorted by due_ms, lowest first. Values that are not real times act as priorities:
 * - minus the newest record's ID: the loan has new records;
 * - 0: all loans are being rechecked, and this one is in the staff's lists; or it has just been
 *   imported with thousands of others, which must not hold up the day's work;
 * - 1: all loans are being rechecked.
 * WATCHED (2^50) is subtracted from a negative value to put listed or sued loans first. */
#define WATCHED "1125899906842624"
#define IS_LISTED(loan)                                                                            \
    "EXISTS (SELECT 1 FROM overview o WHERE o.matter_id = " loan                                   \
    " AND o.suit_id = 0 AND length(o.sealed) > 0)"
#define HAS_SUITS(loan) "EXISTS (SELECT 1 FROM suit s WHERE s.matter_id IN " MATTERS_OF(loan) ")"
#define HAS_KIND(loan, kind)                                                                       \
    "EXISTS (SELECT 1 FROM record r WHERE r.matter_id IN " MATTERS_OF(loan) " AND r.kind = " kind  \
                                                                            ")"
#define HAS_HISTORY(loan)                                                                          \
    "EXISTS (SELECT 1 FROM kept_life k WHERE k.loan_id = " loan                                    \
    " AND (k.has_failed <> 0 OR length(k.sealed) > 0))"
#define OR_AGAIN                                                                                   \
    " ON CONFLICT (loan_id) DO UPDATE SET due_ms = excluded.due_ms, turn = loan_look.turn + 1"

/* --- queueing loans for a pre-suit screening after new records and changes -------------------- */

enum gz_err screening_queue_get_progress(struct db *db, struct screening_queue_progress *out)
{
    DB_FIRST_ROW(q, db, "SELECT after_record, after_change, terms, settings, day FROM look_feed");
    *out =
        (struct screening_queue_progress){column_i64(&q, 0), column_i64(&q, 1), column_u64(&q, 2),
                                          column_u64(&q, 3), column_i64(&q, 4)};
    return GZ_OK;
}

static enum gz_err store_screening_queue_progress(struct db                             *db,
                                                  const struct screening_queue_progress *f)
{
    static const char sql[] = "UPDATE look_feed SET after_record = ?, after_change = ?, terms = ?,"
                              " settings = ?, day = ?";
    return DB_RUN(db, sql, f->last_record_id, f->last_change_number, f->default_rules_hash,
                  f->settings_hash, f->day);
}

/* Queues a check of whether the bank can sue for each loan that is affected by the records, changes
 * and settings between the progress marks `from` and `to`. Tallies and the
 * exhibits that a draft suit creates are ignored. If the clock was set back to an earlier date, all
 * loans are queued, because their checks were scheduled too late. */
enum gz_err screening_queue_enqueue_changed_loans(struct db                             *db,
                                                  const struct screening_queue_progress *from,
                                                  const struct screening_queue_progress *to)
{
    // clang-format off
    static const char records[] =
        "INSERT INTO loan_look (loan_id, due_ms, turn) SELECT n.id,"
        " CASE WHEN n.is_imported THEN 0 ELSE"
        " -n.last - CASE WHEN " IS_LISTED("n.id") " OR " HAS_SUITS("n.id")
        " THEN " WATCHED " ELSE 0 END END, 1 FROM"
        " (SELECT " LOAN_OF("r.matter_id") " AS id, max(r.id) AS last,"
        "  count(*) FILTER (WHERE r.kind = 'case.ledger') > 0 AS is_imported,"
        "  count(*) FILTER"
        "  (WHERE r.kind IN ('loan.drawdown', 'loan.notice', 'loan.status', 'case.event')) > 0"
        "  AS is_telling FROM record r"
        "  WHERE r.id > ? AND r.id <= ?"
        "  AND r.kind NOT IN ('case.exhibit', '" LOAN_TALLY_KIND "') GROUP BY 1) n"
        " WHERE n.is_telling OR EXISTS (SELECT 1 FROM loan_look k WHERE k.loan_id = n.id)" OR_AGAIN;
    static const char changes[] =
        "INSERT INTO loan_look (loan_id, due_ms, turn) SELECT id, -" WATCHED ", 1 FROM"
        " (SELECT c.matter_id AS id FROM loan_change c WHERE c.place > ?1 AND c.place <= ?2 UNION"
        "  SELECT " LOAN_OF("c.matter_id") " FROM loan_change c"
        "  WHERE c.place > ?1 AND c.place <= ?2) n WHERE true" OR_AGAIN;
    /* The loans of one case share its money, its steps and its freezes (case_number_index.h). */
    static const char same_case[] =
        "INSERT INTO loan_look (loan_id, due_ms, turn) SELECT id, -" WATCHED ", 1 FROM"
        " (SELECT DISTINCT b.loan_id AS id FROM case_number a"
        "  JOIN case_number b ON b.number = a.number AND b.loan_id <> a.loan_id"
        "  WHERE NOT EXISTS (SELECT 1 FROM case_number s WHERE s.number = a.number"
        "   AND s.is_entered = a.is_entered LIMIT 1 OFFSET ?5) AND a.loan_id IN"
        "  (SELECT c.matter_id FROM loan_change c WHERE c.place > ?1 AND c.place <= ?2 UNION"
        "   SELECT " LOAN_OF("r.matter_id") " FROM record r WHERE r.id > ?3 AND r.id <= ?4)) n"
        " WHERE true" OR_AGAIN;
    static const char all[] = "UPDATE loan_look SET due_ms = ?1, turn = turn + 1 WHERE due_ms > ?2";
    static const char listed[] =
        "UPDATE loan_look SET due_ms = ?1, turn = turn + 1 WHERE due_ms > ?2 AND loan_id IN"
        " (SELECT matter_id FROM overview WHERE suit_id = 0 AND length(sealed) > 0"
        "  UNION ALL SELECT loan_id FROM kept_life WHERE length(sealed) > 0"
        "  UNION ALL SELECT matter_id FROM suit)";
    // clang-format on
    const bool is_all = to->default_rules_hash != from->default_rules_hash || to->day < from->day;
    if (is_all) TRY(DB_RUN(db, all, 1, 1));
    if (is_all || to->settings_hash != from->settings_hash) TRY(DB_RUN(db, listed, 0, 0));
    TRY(DB_RUN(db, changes, from->last_change_number, to->last_change_number));
    TRY(DB_RUN(db, records, from->last_record_id, to->last_record_id));
    TRY(DB_RUN(db, same_case, from->last_change_number, to->last_change_number,
               from->last_record_id, to->last_record_id, (int64_t)CASE_LOANS_MAX));
    return store_screening_queue_progress(db, to);
}

/* --- listing the loans that are due for a pre-suit screening ---------------------------------- */

#define SELECT_SCREENINGS "SELECT loan_id, turn FROM loan_look"

/* Appends q's rows to list, which already has *n entries. It binds q's last parameter, the
 * LIMIT. */
static enum gz_err read_due_screenings(struct statement *q, struct loan_due_for_screening *list,
                                       size_t max, size_t *n)
{
    enum gz_err e;
    bind_u64(q, max - *n);
    while ((e = statement_row(q)) == GZ_OK)
        list[(*n)++] = (struct loan_due_for_screening){column_i64(q, 0), column_u64(q, 1)};
    return e == GZ_MISSING ? GZ_OK : e;
}

#define DUE_BETWEEN SELECT_SCREENINGS " WHERE due_ms BETWEEN ? AND ? ORDER BY due_ms"

enum gz_err screening_queue_list_due(struct db *db, int64_t until_ms,
                                     struct loan_due_for_screening *list, size_t max, size_t *n)
{
    const int64_t just_ms = until_ms - SCREENING_JUST_DUE_MS;
    const struct {
        const char *sql;
        int64_t     from, to;
    } priority_ranges[] = {{DUE_BETWEEN ", loan_id LIMIT ?", INT64_MIN, -1},
                           {DUE_BETWEEN " DESC, loan_id DESC LIMIT ?", just_ms + 1, until_ms},
                           {DUE_BETWEEN ", loan_id LIMIT ?", 0, just_ms}};
    *n = 0;
    for (size_t i = 0; i < COUNT_OF(priority_ranges); i++) {
        DB_QUERY(q, db, priority_ranges[i].sql, priority_ranges[i].from, priority_ranges[i].to);
        TRY(read_due_screenings(&q, list, max, n));
    }
    return GZ_OK;
}

enum gz_err screening_queue_list_due_in_loan_id_order(struct db *db, int64_t until_ms,
                                                      struct loan_due_for_screening *list,
                                                      size_t max, size_t *n)
{
    DB_QUERY(q, db,
             SELECT_SCREENINGS " WHERE +due_ms <= ? AND loan_id > ? ORDER BY loan_id LIMIT ?",
             until_ms, list[0].loan_id);
    *n = 0;
    return read_due_screenings(&q, list, max, n);
}

enum gz_err screening_queue_count_due(struct db *db, int64_t until_ms, size_t *n)
{
    DB_FIRST_ROW(q, db, "SELECT count(*) FROM loan_look WHERE due_ms <= ?", until_ms);
    *n = (size_t)column_u64(&q, 0);
    return GZ_OK;
}

/* --- reading a loan's flags and rescheduling its screening ------------------------------------ */

#define UNLESS_HAS_SUITS(test) "CASE WHEN " HAS_SUITS("?1") " THEN false ELSE " test " END"

/* Reads the facts about a loan that need no decryption. The query recognises a destroyed loan by
 * its stored encryption key, which is then only one byte long. */
enum gz_err get_loan_facts_for_pre_suit_screening(struct db *db, int64_t loan_id,
                                                  struct loan_facts_for_pre_suit_screening *out)
{
    // clang-format off
    static const char sql[] =
        "SELECT length(m.wrapped_key) > 1 AND NOT " IS_JOINED("m.id")
        ", " HAS_KIND("?1", "'loan.drawdown'") ", " HAS_KIND("?1", "'loan.notice'")
        ", " IS_LISTED("?1") ", " HAS_SUITS("?1") ", EXISTS (SELECT 1 FROM suit s"
        " WHERE s.matter_id IN " MATTERS_OF("?1") " AND s.state NOT IN (?2, ?3)), "
        UNLESS_HAS_SUITS(HAS_KIND("?1", "'loan.status'")) ", "
        UNLESS_HAS_SUITS(HAS_KIND("?1", "'case.event'")) ", " HAS_HISTORY("?1")
        " FROM matter m WHERE m.id = ?1";
    // clang-format on
    DB_FIRST_ROW(q, db, sql, loan_id, SUIT_DROPPED, SUIT_DRAFTING);
    const bool is_loan = column_i64(&q, 0) != 0;
    *out = (struct loan_facts_for_pre_suit_screening){.is_not_destroyed_or_merged = is_loan,
                                                      .has_drawdown =
                                                          is_loan && column_i64(&q, 1) != 0,
                                                      .has_debtor_notice = column_i64(&q, 2) != 0,
                                                      .has_list_entry = column_i64(&q, 3) != 0,
                                                      .has_suits = column_i64(&q, 4) != 0,
                                                      .is_sued = column_i64(&q, 5) != 0,
                                                      .has_status_record = column_i64(&q, 6) != 0,
                                                      .has_manual_events = column_i64(&q, 7) != 0,
                                                      .has_cached_history = column_i64(&q, 8) != 0};
    return GZ_OK;
}

enum gz_err screening_queue_reschedule(struct db                           *db,
                                       const struct loan_due_for_screening *screening,
                                       int64_t next_ms, bool *is_superseded)
{
    static const char gone[] = "DELETE FROM loan_look WHERE loan_id = ?1 AND ?2 < 0";
    static const char next[] = "UPDATE loan_look SET due_ms = ?2 WHERE loan_id = ?1";
    DB_QUERY(q, db, "SELECT turn, due_ms FROM loan_look WHERE loan_id = ?", screening->loan_id);
    const enum gz_err e = statement_row(&q);
    if (e != GZ_OK && e != GZ_MISSING) return e;
    const bool is_own = e == GZ_OK && column_u64(&q, 0) == screening->generation;
    *is_superseded = e == GZ_MISSING || (!is_own && column_i64(&q, 1) > 1);
    statement_end(&q);
    if (!is_own) return GZ_OK;
    return DB_RUN(db, next_ms == SCREENING_GONE ? gone : next, screening->loan_id, next_ms);
}
