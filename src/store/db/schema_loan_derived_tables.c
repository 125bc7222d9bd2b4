/* The bank's tables that background jobs derive from a loan's records. */
#include "store/db/schema.h"

/* Each loan's lender and sub-branch (loan_branch.h). record_id is the newest record that the row
 * reflects. A background job fills the table, starting with the oldest record. */
const char schema_loan_branches[] = "CREATE TABLE loan_branch ("
                                    " matter_id INTEGER PRIMARY KEY REFERENCES matter (id),"
                                    " record_id INTEGER NOT NULL CHECK (record_id > 0),"
                                    " lender TEXT NOT NULL,"
                                    " sub_branch TEXT NOT NULL,"
                                    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
                                    ") STRICT;"
                                    "CREATE TABLE branch_feed ("
                                    " id INTEGER PRIMARY KEY CHECK (id = 1),"
                                    " after_record INTEGER NOT NULL CHECK (after_record >= 0)"
                                    ") STRICT;"
                                    "INSERT INTO branch_feed VALUES (1, 0);"
                                    "CREATE INDEX record_branch ON record (id, matter_id)"
                                    " WHERE kind IN ('loan.contract', 'evidence.correction');"
                                    "CREATE INDEX record_branch_matter ON record (matter_id, id)"
                                    " WHERE kind IN ('loan.contract', 'evidence.correction');";

/* An imported case has a ledger record in place of a contract. The new position starts at 0, so
 * that the cases of an existing database get their rows in loan_branch too. The last index lets the
 * lists find deleted memos. */
const char schema_branches_of_cases[] =
    "-- outdates record_branch\n"
    "-- outdates record_branch_matter\n"
    "-- outdates branch_feed.after_record\n"
    "ALTER TABLE branch_feed ADD COLUMN after_owner INTEGER NOT NULL DEFAULT 0;"
    "CREATE INDEX record_owner ON record (id, matter_id)"
    " WHERE kind IN ('loan.contract', 'case.ledger', 'evidence.correction');"
    "CREATE INDEX record_owner_matter ON record (matter_id, id)"
    " WHERE kind IN ('loan.contract', 'case.ledger', 'evidence.correction');"
    "CREATE INDEX loan_memo_deleted ON loan_memo (matter_id) WHERE sealed IS NULL;";

/* Builds a trigger that marks a loan as changed (loan_change_feed.h), so that the staff's lists get
 * refreshed. Values in the triggers' conditions:
 * - suit state 5: the suit's first draft is in progress;
 * - column `basis` 0: the cached list entry was invalidated;
 * - an encryption key of one byte: the loan's data was destroyed. */
#define RECORD_LOAN_CHANGE(name, event, loan)                                                      \
    "CREATE TRIGGER " name " AFTER " event " BEGIN INSERT INTO loan_change (place, matter_id)"     \
    " SELECT (SELECT coalesce(max(place), 0) + 1 FROM loan_change), " loan                         \
    " ON CONFLICT (matter_id) DO UPDATE SET place = excluded.place; END;"
#define OF_ROW          "NEW.matter_id WHERE true"
#define OF_TASK(of_row) "matter_id FROM filing WHERE id = " of_row ".filing_id"
// clang-format off
const char schema_loan_changes[] =
    "CREATE TABLE loan_change ("
    " place INTEGER PRIMARY KEY,"
    " matter_id INTEGER NOT NULL UNIQUE REFERENCES matter (id)"
    ") STRICT;"
    RECORD_LOAN_CHANGE("suit_added", "INSERT ON suit WHEN NEW.state <> 5", OF_ROW)
    RECORD_LOAN_CHANGE("suit_set", "UPDATE ON suit", OF_ROW)
    RECORD_LOAN_CHANGE("filing_added", "INSERT ON filing", OF_ROW)
    RECORD_LOAN_CHANGE("filing_set", "UPDATE ON filing", OF_ROW)
    RECORD_LOAN_CHANGE("task_added", "INSERT ON filing_task", OF_TASK("NEW"))
    RECORD_LOAN_CHANGE("task_set", "UPDATE ON filing_task", OF_TASK("NEW"))
    RECORD_LOAN_CHANGE("task_done", "DELETE ON filing_task", OF_TASK("OLD"))
    RECORD_LOAN_CHANGE("overview_forgotten", "INSERT ON overview WHEN NEW.basis = 0", OF_ROW)
    RECORD_LOAN_CHANGE("matter_destroyed", "UPDATE OF wrapped_key ON matter"
                " WHEN length(NEW.wrapped_key) = 1", "NEW.id WHERE true");
// clang-format on

/* Creates the queue for checking whether the bank can sue on each loan
 * (pre_suit_screening_queue.h). Every row of `matter` is queued, and its first check finds out
 * whether it is a loan. */
const char schema_screening_queue[] =
    "CREATE TABLE loan_look ("
    " loan_id INTEGER PRIMARY KEY REFERENCES matter (id),"
    " due_ms INTEGER NOT NULL,"
    " turn INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO loan_look SELECT id, 1, 1 FROM matter;"
    "CREATE INDEX loan_look_due ON loan_look (due_ms);"
    "CREATE TABLE look_feed ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " after_record INTEGER NOT NULL,"
    " after_change INTEGER NOT NULL,"
    " terms INTEGER NOT NULL,"
    " settings INTEGER NOT NULL,"
    " day INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO look_feed SELECT 1, coalesce(max(id), 0), 0, 0, 0, 0 FROM record;";

/* Creates the schedule of tallies (tally_plan.h). */
const char schema_tally_plans[] = "CREATE TABLE tally_plan ("
                                  " loan_id INTEGER PRIMARY KEY REFERENCES matter (id),"
                                  " default_day INTEGER NOT NULL,"
                                  " due_day INTEGER NOT NULL,"
                                  " last_day INTEGER NOT NULL,"
                                  " tallies INTEGER NOT NULL"
                                  ") STRICT;"
                                  "CREATE INDEX tally_plan_due ON tally_plan (due_day, loan_id);"
                                  "CREATE TABLE tally_start ("
                                  " id INTEGER PRIMARY KEY CHECK (id = 1),"
                                  " at_ms INTEGER NOT NULL"
                                  ") STRICT;";

/* Creates the table of the sheets in which loans have stood (sheet_presence.h). */
const char schema_sheet_presences[] =
    "CREATE TABLE sheet_presence ("
    " loan_id INTEGER PRIMARY KEY REFERENCES matter (id),"
    " suit_id INTEGER NOT NULL,"
    " lender TEXT NOT NULL,"
    " sub_branch TEXT NOT NULL,"
    " is_case INTEGER NOT NULL,"
    " is_listed INTEGER NOT NULL,"
    " first_day INTEGER NOT NULL,"
    " last_day INTEGER NOT NULL,"
    " newest_day INTEGER NOT NULL,"
    " answered_day INTEGER NOT NULL,"
    " place INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX sheet_presence_branch ON sheet_presence (lender, sub_branch, is_case, loan_id);"
    "CREATE INDEX sheet_presence_place ON sheet_presence (place);";

/* Adds the day of a balance that an import has written and the screening has not yet seen. */
const char schema_written_balances[] =
    "ALTER TABLE sheet_presence ADD COLUMN written_day INTEGER NOT NULL DEFAULT 0;";
