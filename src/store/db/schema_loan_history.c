/* The cached history of each loan, from which the list of deadlines is built. */
#include "store/db/schema.h"

/* Creates the cache of each loan's history, from which deadlines are calculated
 * (store/litigation/loan_history_cache.h). It also queues the loans that have no drawdown but may
 * have deadlines, so that their history gets cached too. */
const char schema_kept_lives[] =
    "CREATE TABLE kept_life ("
    " place INTEGER PRIMARY KEY,"
    " loan_id INTEGER NOT NULL UNIQUE REFERENCES matter (id),"
    " has_failed INTEGER NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "INSERT OR IGNORE INTO loan_look SELECT DISTINCT matter_id, 1, 1 FROM record"
    " WHERE kind IN ('loan.notice', 'loan.status', 'case.event');";

/* The program no longer reads this table or the next. */
const char schema_upgrade_mark[] =
    "CREATE TABLE upgrade_mark ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " last_record INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO upgrade_mark SELECT 1, id FROM record WHERE id = (SELECT max(id) FROM record);";

const char schema_news_mark[] =
    "CREATE TABLE news_mark ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " until_ms INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO news_mark SELECT 1, coalesce(max(t.ms), 0) FROM (SELECT read_ms AS ms"
    " FROM court_feed UNION ALL SELECT at_ms FROM audit WHERE id = (SELECT max(id) FROM audit)) t;";

/* Copies the cached history of each loan with entries about a judgment, before the new program
 * refreshes it (history/state/upgrade_mark.h). The copy is encrypted with the loan's key,
 * and so becomes unreadable when the loan is destroyed. seen_record is 0 if a refresh was due.
 *
 * A release that changes the debts of stored cases adds a step with a new table, and names that in
 * cached_history_get_before_upgrade. The cache has what the earlier copy has kept. */
#define KEEP_HISTORIES(table)                                                                      \
    "CREATE TABLE " table " ("                                                                     \
    " loan_id INTEGER PRIMARY KEY REFERENCES matter (id),"                                         \
    " seen_record INTEGER NOT NULL,"                                                               \
    " sealed BLOB NOT NULL"                                                                        \
    ") STRICT;"                                                                                    \
    "INSERT INTO " table " SELECT k.loan_id, CASE WHEN k.has_failed <> 0 OR EXISTS"                \
    " (SELECT 1 FROM loan_look q WHERE q.loan_id = k.loan_id AND q.due_ms <= 0) THEN 0"            \
    " ELSE (SELECT after_record FROM look_feed) END, k.sealed FROM kept_life k"                    \
    " WHERE length(k.sealed) > 0 AND EXISTS (SELECT 1 FROM record r"                               \
    " WHERE r.kind || '' = 'case.judgment' AND r.matter_id IN (SELECT k.loan_id UNION ALL"         \
    " SELECT j.matter_id FROM joined_matter j WHERE j.loan_id = k.loan_id));"

const char schema_histories_before_70[] =
    "-- outdates tally_start\n"
    "-- outdates upgrade_mark\n"
    "-- outdates news_mark\n" KEEP_HISTORIES("history_before_70");

const char schema_histories_before_75[] = KEEP_HISTORIES("history_before_75");
