#include "store/db/schema.h"

/* The tasks of RPA robots and their results. All loan data is encrypted with the loan's key. */
const char schema_robots[] =
    /* One row for each job that a robot does for a loan (robot_task.h). Tasks that were requested
     * together have the first task's ID in the column `round`. */
    "CREATE TABLE robot_task ("
    " id INTEGER PRIMARY KEY,"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " round INTEGER NOT NULL,"
    " flow TEXT NOT NULL CHECK (length(flow) BETWEEN 1 AND 64),"
    " state INTEGER NOT NULL CHECK (state BETWEEN 1 AND 7),"
    " tries INTEGER NOT NULL CHECK (tries >= 0),"
    " not_before_ms INTEGER NOT NULL,"
    " created_ms INTEGER NOT NULL,"
    " begun_ms INTEGER NOT NULL,"
    " ended_ms INTEGER NOT NULL,"
    " lease_ms INTEGER NOT NULL," /* When the robot's lease on the task expires. */
    " robot TEXT NOT NULL,"
    " login TEXT NOT NULL," /* The account that the robot uses in the external system. Empty means
                               any. */
    /* The account that requested the task. NULL if the program did. */
    " account_id INTEGER REFERENCES account (id),"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX robot_task_next ON robot_task (state, not_before_ms, id);"
    "CREATE INDEX robot_task_matter ON robot_task (matter_id, id);"
    "CREATE INDEX robot_task_round ON robot_task (round);"
    "CREATE INDEX robot_task_ended ON robot_task (ended_ms);"
    /* The script steps that a robot has reported for a task. One row may hold several steps. */
    "CREATE TABLE robot_step ("
    " id INTEGER PRIMARY KEY,"
    " task_id INTEGER NOT NULL REFERENCES robot_task (id),"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX robot_step_task ON robot_step (task_id, id);"
    /* kind: 1 a screenshot, 2 a downloaded file, 3 a file to upload. */
    "CREATE TABLE robot_file ("
    " id INTEGER PRIMARY KEY,"
    " task_id INTEGER NOT NULL REFERENCES robot_task (id),"
    " kind INTEGER NOT NULL CHECK (kind BETWEEN 1 AND 3),"
    " at_ms INTEGER NOT NULL,"
    " name BLOB NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX robot_file_task ON robot_file (task_id, kind, id);"
    /* A robot's questions to staff, such as a captcha. */
    "CREATE TABLE robot_question ("
    " id INTEGER PRIMARY KEY,"
    " task_id INTEGER NOT NULL REFERENCES robot_task (id),"
    " at_ms INTEGER NOT NULL,"
    " text TEXT NOT NULL,"
    " picture BLOB NOT NULL,"
    " answer TEXT," /* NULL until answered. */
    " answered_ms INTEGER NOT NULL,"
    " account_id INTEGER REFERENCES account (id)"
    ") STRICT;"
    "CREATE INDEX robot_question_open ON robot_question (task_id) WHERE answer IS NULL;"
    /* The key that encrypts the robots' credentials for external systems. It is itself encrypted
     * with the master key for identity data. */
    "CREATE TABLE robot_key ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " wrapped_key BLOB NOT NULL CHECK (length(wrapped_key) BETWEEN 1 AND 128)"
    ") STRICT;"
    "CREATE TABLE robot_account ("
    " id INTEGER PRIMARY KEY,"
    " system TEXT NOT NULL CHECK (length(system) BETWEEN 1 AND 64),"
    " name TEXT NOT NULL CHECK (length(name) BETWEEN 1 AND 64),"
    " sealed BLOB NOT NULL,"
    " robot TEXT NOT NULL," /* The robot that is signed in with this account, or empty. */
    " until_ms INTEGER NOT NULL,"
    " refused_ms INTEGER NOT NULL," /* When the external system rejected the robot's login. 0 if it
                                       works. */
    " UNIQUE (system, name)"
    ") STRICT;"
    /* A court's written permission for robots to file on its website. */
    "CREATE TABLE robot_permission ("
    " system TEXT PRIMARY KEY CHECK (length(system) BETWEEN 1 AND 64),"
    /* The reference number of the court's written permission. */
    " document TEXT NOT NULL CHECK (length(document) > 0),"
    " opens INTEGER NOT NULL CHECK (opens BETWEEN 0 AND 1440)," /* The start of the daily permitted
                                                                   hours, in minutes since midnight.
                                                                 */
    " closes INTEGER NOT NULL CHECK (closes BETWEEN opens AND 1440),"
    " every_day INTEGER NOT NULL CHECK (every_day IN (0, 1))," /* 0 if robots may use the website
                                                                  only on working days. */
    " per_hour INTEGER NOT NULL CHECK (per_hour > 0),"
    " by_whom TEXT NOT NULL,"
    " at_ms INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    /* One row for each visit of a robot to a website, to enforce the permitted visits per hour. */
    "CREATE TABLE robot_visit ("
    " id INTEGER PRIMARY KEY,"
    " system TEXT NOT NULL,"
    " at_ms INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX robot_visit_at ON robot_visit (system, at_ms);"
    /* The robots that have contacted the bank. */
    "CREATE TABLE robot ("
    " name TEXT PRIMARY KEY CHECK (length(name) BETWEEN 1 AND 64),"
    " seen_ms INTEGER NOT NULL,"
    " browser TEXT NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    /* The data that robots have collected about a loan, encrypted in the column `sealed`. The
     * column `round` is the ID of the newest group of robot tasks. taken_ms is when the last task
     * whose results are included ended, or 0. */
    "CREATE TABLE robot_collection ("
    " matter_id INTEGER PRIMARY KEY REFERENCES matter (id),"
    " round INTEGER NOT NULL,"
    " taken_ms INTEGER NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX robot_collection_round ON robot_collection (round);"
    "CREATE INDEX robot_file_at ON robot_file (at_ms);" /* For deleting old files. */
    "CREATE INDEX robot_question_task ON robot_question (task_id);"
    /* Scanned documents, read by OCR and confirmed by staff. scanned_document.h defines `state`.
     * The column `percent` is the lowest OCR confidence of any field. The column `file` is emptied
     * once the scan has been recorded as evidence. */
    "CREATE TABLE scanned_paper ("
    " id INTEGER PRIMARY KEY,"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " state INTEGER NOT NULL CHECK (state BETWEEN 1 AND 5),"
    " percent INTEGER NOT NULL CHECK (percent BETWEEN 0 AND 100),"
    " changed_ms INTEGER NOT NULL,"
    /* The staff account that confirmed or discarded the scanned document, or NULL. */
    " account_id INTEGER REFERENCES account (id),"
    " sealed BLOB NOT NULL,"
    " file BLOB NOT NULL) STRICT;"
    "CREATE INDEX scanned_paper_next ON scanned_paper (state, percent, id);"
    "CREATE INDEX scanned_paper_changed ON scanned_paper (changed_ms);"
    /* Makes the background job that indexes each customer's loans (table person_loan) start again
     * from the first record. Correcting a phone number could wrongly have removed a customer from
     * that index. */
    "UPDATE person_feed SET after_record = 0;"
    /* Filings that a robot submits on a court's website. The column task_id has no foreign key,
     * because the robot's task may be deleted first. */
    "CREATE TABLE site_filing (filing_id INTEGER PRIMARY KEY REFERENCES filing (id),"
    " system TEXT NOT NULL, receipt TEXT NOT NULL, login TEXT NOT NULL, task_id INTEGER NOT NULL,"
    " task_state INTEGER NOT NULL, look_ms INTEGER NOT NULL) STRICT;"
    "CREATE UNIQUE INDEX site_filing_receipt ON site_filing (system, receipt) WHERE receipt <> '';";
