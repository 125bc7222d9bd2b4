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

/* Notes the last record that a release saw which matched payments by date (duplicate_payment.h). A
 * database that had no records then has no row. */
const char schema_upgrade_mark[] =
    "CREATE TABLE upgrade_mark ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " last_record INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO upgrade_mark SELECT 1, id FROM record WHERE id = (SELECT max(id) FROM record);";

/* Notes until when a release heard from the courts that did not stop a sum for a later paper
 * (later_papers.h). The time is 0 in a new database. */
const char schema_news_mark[] =
    "CREATE TABLE news_mark ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " until_ms INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO news_mark SELECT 1, coalesce(max(t.ms), 0) FROM (SELECT read_ms AS ms"
    " FROM court_feed UNION ALL SELECT at_ms FROM audit WHERE id = (SELECT max(id) FROM audit)) t;";
