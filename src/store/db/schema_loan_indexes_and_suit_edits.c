#include "store/db/schema.h"

/* Creates the tables that map each contract number to exactly one loan (contract_number_index.h,
 * joined_matter.h). A background job adds the existing loans, and keeps its progress in the table
 * matter_feed. */
const char schema_one_loan[] =
    "DROP TABLE matter_number;"
    "DROP TABLE IF EXISTS matter_feed;"
    "CREATE TABLE matter_feed ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " after_matter INTEGER NOT NULL,"
    " last_matter INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO matter_feed SELECT 1, 0, coalesce(max(id), 0) FROM matter;"
    "CREATE TABLE loan_name ("
    " folded BLOB PRIMARY KEY CHECK (length(folded) = 32),"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " typed INTEGER NOT NULL,"
    " parts INTEGER NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX loan_name_parts ON loan_name (parts);"
    "CREATE TABLE joined_matter ("
    " matter_id INTEGER PRIMARY KEY REFERENCES matter (id),"
    " loan_id INTEGER NOT NULL REFERENCES matter (id),"
    " joined_size INTEGER NOT NULL CHECK (joined_size > 0),"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
    " CHECK (matter_id <> loan_id)"
    ") STRICT;"
    "CREATE INDEX joined_matter_loan ON joined_matter (loan_id);"
    "CREATE INDEX record_loan_contract ON record (matter_id) WHERE kind = 'loan.contract';";

/* Creates the table of records that name an unknown contract or loan note (stray.h). A background
 * job fills it, starting with the oldest record. */
const char schema_unmatched_records[] = "CREATE TABLE stray ("
                                        " record_id INTEGER PRIMARY KEY REFERENCES record (id),"
                                        " loan_id INTEGER NOT NULL REFERENCES matter (id),"
                                        " reason INTEGER NOT NULL CHECK (reason IN (1, 2))"
                                        ") STRICT;"
                                        "CREATE INDEX stray_loan ON stray (loan_id);"
                                        "CREATE TABLE stray_feed ("
                                        " id INTEGER PRIMARY KEY CHECK (id = 1),"
                                        " after_record INTEGER NOT NULL CHECK (after_record >= 0)"
                                        ") STRICT;"
                                        "INSERT INTO stray_feed VALUES (1, 0);";

/* Creates a table that keeps, for each redrafted suit, the last version that a reviewer approved or
 * returned (suit_table.h). */
const char schema_former_suits[] = "CREATE TABLE suit_former ("
                                   " suit_id INTEGER PRIMARY KEY REFERENCES suit (id),"
                                   " state INTEGER NOT NULL,"
                                   " version INTEGER NOT NULL,"
                                   " content BLOB NOT NULL CHECK (length(content) = 32),"
                                   " sealed BLOB NOT NULL"
                                   ") STRICT;";

/* Adds a column for the time of a suit's previous approval. Redrafting a suit clears approved_ms,
 * but the daily count of approvals must still include that suit (suit_table.h). */
const char schema_former_approvals[] = "ALTER TABLE suit ADD COLUMN former_approved_ms INTEGER;";

/* Creates the table of the staff's manual edits to a loan's suit (manual_suit_edit.h). A trigger
 * marks the edited loan as changed (loan_change_feed.h). */
const char schema_mendings[] =
    "CREATE TABLE loan_mending ("
    " id INTEGER PRIMARY KEY,"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " mended_by INTEGER NOT NULL REFERENCES account (id),"
    " mended_ms INTEGER NOT NULL,"
    " sealed BLOB NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"
    "CREATE INDEX loan_mending_matter ON loan_mending (matter_id);"
    "CREATE TRIGGER loan_mended AFTER INSERT ON loan_mending BEGIN"
    " INSERT INTO loan_change (place, matter_id)"
    " SELECT (SELECT coalesce(max(place), 0) + 1 FROM loan_change), NEW.matter_id WHERE true"
    " ON CONFLICT (matter_id) DO UPDATE SET place = excluded.place; END;";

/* The loan search index (loan_index.h). A background job fills it, starting with the oldest
 * record. */
const char schema_loan_index[] =
    "CREATE TABLE loan_key ("
    " part INTEGER NOT NULL,"
    " key INTEGER NOT NULL,"
    " loan_id INTEGER NOT NULL,"
    " PRIMARY KEY (part, key, loan_id)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE TABLE loan_label ("
    " loan_id INTEGER PRIMARY KEY REFERENCES matter (id),"
    " as_of INTEGER NOT NULL,"
    " has_contract INTEGER NOT NULL,"
    " lender TEXT NOT NULL,"
    " sub_branch TEXT NOT NULL,"
    " template_id TEXT NOT NULL,"
    " template_version TEXT NOT NULL"
    ") STRICT;"
    "CREATE INDEX loan_label_named ON loan_label"
    " (lender, sub_branch, template_id, template_version) WHERE has_contract;"
    "CREATE TABLE label_feed ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " after_record INTEGER NOT NULL CHECK (after_record >= 0)"
    ") STRICT;"
    "INSERT INTO label_feed VALUES (1, 0);";

/* The index also holds the parties that a ledger or staff's edits name. The job adds those that are
 * stored already: all edits, and the ledgers that it had passed. */
const char schema_sought_parties[] =
    "ALTER TABLE label_feed ADD COLUMN after_edit INTEGER NOT NULL DEFAULT 0;"
    "ALTER TABLE label_feed ADD COLUMN ledgers_until INTEGER NOT NULL DEFAULT 0;"
    "UPDATE label_feed SET ledgers_until = after_record;";

/* Creates the history of changes made on the settings page (store/litigation/setting_change.h). */
const char schema_setting_changes[] =
    "CREATE TABLE setting_change ("
    " number INTEGER PRIMARY KEY CHECK (number > 0),"
    " wrapped_key BLOB NOT NULL CHECK (length(wrapped_key) BETWEEN 1 AND 128),"
    " sealed BLOB NOT NULL"
    ") STRICT;";

/* Creates the table of the staff's answers to problems that hold up a draft suit
 * (staff_answers_to_suit_draft_problems.h). An answer can affect whether the bank can sue, so a
 * trigger marks the loan as changed. */
const char schema_demand_answers[] =
    "CREATE TABLE demand_answer ("
    " id INTEGER PRIMARY KEY,"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX demand_answer_matter ON demand_answer (matter_id);"
    "CREATE TRIGGER demand_answered AFTER INSERT ON demand_answer BEGIN"
    " INSERT INTO loan_change (place, matter_id)"
    " SELECT (SELECT coalesce(max(place), 0) + 1 FROM loan_change), NEW.matter_id WHERE true"
    " ON CONFLICT (matter_id) DO UPDATE SET place = excluded.place; END;";

/* Replaces the index on the time of each loan's next pre-suit screening with one that also includes
 * loan_id. SQLite appends the row ID to every index implicitly, but PostgreSQL does not. */
const char schema_screening_order[] =
    "-- outdates loan_look_due\n"
    "CREATE INDEX loan_look_order ON loan_look (due_ms, loan_id);";
