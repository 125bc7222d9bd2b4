#include "store/db/schema.h"

/* Builds a trigger that counts one kind of write to a table, so that readers can tell whether
 * anything has changed (store/operation/table_change_counter.h). Triggers cover every writer,
 * including other processes and older program versions. */
#define COUNT_EVENT(table, name, event, topic)                                                     \
    "CREATE TRIGGER count_" table "_" name " AFTER " event " ON " table " BEGIN"                   \
    " INSERT INTO change_count (topic, n) VALUES (" topic ", 1)"                                   \
    " ON CONFLICT (topic) DO UPDATE SET n = change_count.n + 1; END;"
// clang-format off
#define COUNT_CHANGES(table, topic)                                                                \
    COUNT_EVENT(table, "added", "INSERT", topic)                                                   \
    COUNT_EVENT(table, "set", "UPDATE", topic)                                                     \
    COUNT_EVENT(table, "removed", "DELETE", topic)

const char schema_change_counts[] =
    "CREATE TABLE change_count (topic INTEGER PRIMARY KEY, n INTEGER NOT NULL) STRICT;"
    COUNT_CHANGES("account", "1")
    COUNT_CHANGES("duty_handover", "1")
    COUNT_CHANGES("hearing_goer", "1")
    COUNT_CHANGES("found_filing", "1")
    COUNT_CHANGES("robot_task", "2")
    COUNT_CHANGES("robot_question", "2")
    COUNT_CHANGES("scanned_paper", "2")
    COUNT_CHANGES("joined_matter", "2");

/* Creates the table with one row for each loan on which a settlement was offered
 * (store/litigation/loan_settlement_row.h). */
const char schema_settlements[] =
    "CREATE TABLE settlement ("
    " matter_id INTEGER PRIMARY KEY REFERENCES matter (id),"
    " state INTEGER NOT NULL,"
    " ended_day INTEGER NOT NULL,"
    " checked_day INTEGER NOT NULL,"
    " checked_version INTEGER NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX settlement_ended ON settlement (ended_day, matter_id);"
    COUNT_CHANGES("settlement", "1");

/* Adds triggers that count the writes to the table of absent staff and their deputies. This is a
 * separate migration step, because the courts' database has that table too but no write
 * counters. */
const char schema_stand_in_counts[] = COUNT_CHANGES("stand_in", "1");

/* The days of memos (store/litigation/loan_memo_table.h). They stand apart from the memos, so that
 * only a memo with a day outdates the to-do lists. */
const char schema_memo_reminders[] =
    "CREATE TABLE memo_reminder ("
    " memo_id INTEGER PRIMARY KEY REFERENCES loan_memo (id),"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " author_id INTEGER NOT NULL REFERENCES account (id),"
    " due_day INTEGER NOT NULL,"
    " is_done INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX memo_reminder_open ON memo_reminder (is_done, due_day);"
    COUNT_CHANGES("memo_reminder", "1");
// clang-format on
