#include "store/db/schema.h"

/* Creates the court's tables about defendants. (The serving of documents on them is recorded in the
 * docket instead.) In these tables:
 * - the column `place` is a defendant's position among the suit's participants;
 * - the column `sealed` is encrypted JSON;
 * - days count from 1970, and 0 means none. */
const char schema_parties[] =
    /* Each defendant's progress in a suit:
     * - proof_by: the deadline for evidence, as extended by a judge;
     * - ways: whether the defendant agrees to do each step of the suit online, two bits per step;
     * - begun: one bit for each such step that has begun;
     * - changes: the number of events so far. */
    "CREATE TABLE party_state ("
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " place INTEGER NOT NULL CHECK (place > 0),"
    " proof_by INTEGER NOT NULL,"
    " ways INTEGER NOT NULL,"
    " begun INTEGER NOT NULL,"
    " changes INTEGER NOT NULL,"
    " PRIMARY KEY (filed_id, place)"
    ") STRICT, WITHOUT ROWID;"
    /* The documents that defendants have submitted. A replaced or withdrawn document is kept,
     * because the court has signed a receipt for it. */
    "CREATE TABLE party_paper ("
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " place INTEGER NOT NULL CHECK (place > 0),"
    " number INTEGER NOT NULL CHECK (number > 0),"
    " kind INTEGER NOT NULL CHECK (kind BETWEEN 0 AND 5),"
    " upload_id INTEGER NOT NULL REFERENCES upload (id),"
    " came_on INTEGER NOT NULL,"
    " received_ms INTEGER NOT NULL,"
    " is_late INTEGER NOT NULL,"
    " is_after_answer INTEGER NOT NULL,"
    " sent_ms INTEGER NOT NULL,"
    " removed_ms INTEGER NOT NULL,"
    " ruling INTEGER NOT NULL CHECK (ruling BETWEEN 0 AND 2),"
    " sealed BLOB NOT NULL,"
    " PRIMARY KEY (filed_id, place, number)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX party_paper_upload ON party_paper (upload_id);"
    /* Defendants' evidence that was forwarded before it was recorded on the blockchain. The
     * certificate that proves the recording must still be sent. */
    "CREATE TABLE party_certificate_due ("
    " record TEXT NOT NULL PRIMARY KEY,"
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " place INTEGER NOT NULL,"
    " number INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE TABLE party_draft ("
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " place INTEGER NOT NULL CHECK (place > 0),"
    " sealed BLOB NOT NULL,"
    " PRIMARY KEY (filed_id, place)"
    ") STRICT, WITHOUT ROWID;"
    /* The agents whom defendants have appointed. In this and the following tables, the column
     * `person` is a keyed hash of an identity number. */
    "CREATE TABLE party_agent ("
    " id INTEGER PRIMARY KEY,"
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " place INTEGER NOT NULL CHECK (place > 0),"
    " person BLOB NOT NULL CHECK (length(person) = 32),"
    " allowed_ms INTEGER NOT NULL,"
    " revoked_ms INTEGER NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX party_agent_of ON party_agent (filed_id, place);"
    "CREATE INDEX party_agent_person ON party_agent (person);"
    "CREATE TABLE party_ticket ("
    " hash BLOB NOT NULL PRIMARY KEY CHECK (length(hash) = 32),"
    " issued_ms INTEGER NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX party_ticket_issued ON party_ticket (issued_ms);"
    "CREATE TABLE party_code ("
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " person BLOB NOT NULL CHECK (length(person) = 32),"
    " hash BLOB NOT NULL CHECK (length(hash) = 32),"
    " wrong_codes INTEGER NOT NULL,"
    " PRIMARY KEY (filed_id, person)"
    ") STRICT, WITHOUT ROWID;"
    /* Each person's newest sign-in session for a case. The session ID (column `visit`) is random,
     * so the ID of an ended session is not reused. */
    "CREATE TABLE party_visit ("
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " person BLOB NOT NULL CHECK (length(person) = 32),"
    " visit INTEGER NOT NULL UNIQUE,"
    " sealed BLOB NOT NULL,"
    " PRIMARY KEY (filed_id, person)"
    ") STRICT, WITHOUT ROWID;"
    /* A judge's draft findings, which stay private to that judge until the judgment. */
    "CREATE TABLE judge_findings ("
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " account TEXT NOT NULL,"
    " sealed BLOB NOT NULL,"
    " PRIMARY KEY (filed_id, account)"
    ") STRICT, WITHOUT ROWID;";

/* Adds a flag that marks a document in which a defendant confirms an address. The table's CHECK
 * constraint forbids new document kinds, so such a document is stored as a withdrawn "request".
 * Older releases then neither forward it nor reuse its number. */
const char schema_party_addresses[] =
    "ALTER TABLE party_paper ADD COLUMN is_address INTEGER NOT NULL DEFAULT 0;";

/* Adds a flag that marks a defendant's reply to a request for a mediation statement (调解书). Such
 * a reply is stored as a withdrawn "request" document, so that older releases, which ignore the
 * flag, do not forward it. */
const char schema_settlement_replies[] =
    "ALTER TABLE party_paper ADD COLUMN is_settlement INTEGER NOT NULL DEFAULT 0;";

/* Adds a flag that marks a defendant's appeal, and an index of appealed suits. An appeal is stored
 * as a withdrawn "request" document, so that older releases ignore it. */
const char schema_appeals[] =
    "ALTER TABLE party_paper ADD COLUMN is_appeal INTEGER NOT NULL DEFAULT 0;"
    "CREATE INDEX filed_appealed ON filed (id) WHERE instr(status, '\"code\":\"appeal') > 0;";
