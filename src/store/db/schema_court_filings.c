#include "store/db/schema.h"

const char schema_filings_1[] =
    /* The organisations that file suits. Each has a key that encrypts its filings and files. */
    "CREATE TABLE filer ("
    " id INTEGER PRIMARY KEY,"
    " name TEXT NOT NULL UNIQUE CHECK (length(CAST(name AS BLOB)) BETWEEN 1 AND 128),"
    " wrapped_key BLOB NOT NULL CHECK (length(wrapped_key) BETWEEN 1 AND 128),"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"
    /* The files that a filing organisation has uploaded, and the court's documents for that
     * organisation. The column `blob` is NULL until the upload is complete. */
    "CREATE TABLE upload ("
    " id INTEGER PRIMARY KEY,"
    " filer_id INTEGER NOT NULL REFERENCES filer (id),"
    " sm3 BLOB NOT NULL CHECK (length(sm3) = 32),"
    " size INTEGER NOT NULL CHECK (size > 0),"
    " received INTEGER NOT NULL CHECK (received BETWEEN 0 AND size),"
    " sha256 BLOB NOT NULL CHECK (length(sha256) = 32),"
    " media_type TEXT NOT NULL,"
    " blob TEXT CHECK (length(blob) = 32),"
    " touched_ms INTEGER NOT NULL,"
    " UNIQUE (filer_id, sm3),"
    " CHECK ((blob IS NULL) = (received < size))"
    ") STRICT;"
    "CREATE UNIQUE INDEX upload_blob ON upload (blob) WHERE blob IS NOT NULL;"
    /* The filings that the courts have received. The column `status` is the JSON that the API
     * returns. The column `place` is a change number, which rises whenever a filing changes. */
    "CREATE TABLE filed ("
    " id INTEGER PRIMARY KEY,"
    " filer_id INTEGER NOT NULL REFERENCES filer (id),"
    " reference TEXT NOT NULL CHECK (length(reference) BETWEEN 1 AND 64),"
    " sm3 BLOB NOT NULL CHECK (length(sm3) = 32),"
    " kind TEXT NOT NULL CHECK (length(kind) BETWEEN 1 AND 64),"
    " court TEXT NOT NULL CHECK (length(court) BETWEEN 1 AND 5),"
    " about_id INTEGER REFERENCES filed (id),"
    " state INTEGER NOT NULL CHECK (state BETWEEN 1 AND 8),"
    " version INTEGER NOT NULL CHECK (version > 0),"
    " place INTEGER NOT NULL UNIQUE CHECK (place > 0),"
    " received_ms INTEGER NOT NULL CHECK (received_ms > 0),"
    /* The court's deadline to review the filing, in days since 1970, or 0. */
    " accept_by INTEGER NOT NULL CHECK (accept_by >= 0),"
    " receipt_id TEXT NOT NULL UNIQUE CHECK (length(receipt_id) = 36),"
    " line BLOB NOT NULL,"
    " status TEXT NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
    " UNIQUE (filer_id, reference)"
    ") STRICT;"
    "CREATE INDEX filed_change ON filed (filer_id, place);"
    "CREATE INDEX filed_line ON filed (filer_id, sm3);"
    "CREATE INDEX filed_desk ON filed (court, state, id);"
    "CREATE INDEX filed_reference ON filed (reference);"
    "CREATE INDEX filed_pending ON filed (id) WHERE instr(status, '\"result\":\"pending\"') > 0;"
    "CREATE INDEX filed_about ON filed (about_id) WHERE about_id IS NOT NULL;"
    "CREATE TABLE filed_upload ("
    " upload_id INTEGER NOT NULL REFERENCES upload (id),"
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " PRIMARY KEY (upload_id, filed_id)"
    ") STRICT, WITHOUT ROWID;"
    /* Keyed hashes for detecting duplicate suits. role: 0 subject of the dispute, 1 plaintiff, 2
     * defendant. */
    "CREATE TABLE suit_mark ("
    " hash BLOB NOT NULL CHECK (length(hash) = 32),"
    " role INTEGER NOT NULL CHECK (role BETWEEN 0 AND 2),"
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " PRIMARY KEY (hash, role, filed_id)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX suit_mark_filed ON suit_mark (filed_id);"
    "CREATE TABLE nonce ("
    " keyid TEXT NOT NULL,"
    " nonce TEXT NOT NULL,"
    " until_s INTEGER NOT NULL,"
    " PRIMARY KEY (keyid, nonce)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX nonce_until ON nonce (until_s);"
    /* The queue of status notifications for the filing organisations. It holds only the newest
     * status of each filing. */
    "CREATE TABLE call_back ("
    " filed_id INTEGER PRIMARY KEY REFERENCES filed (id),"
    " version INTEGER NOT NULL,"
    " tries INTEGER NOT NULL CHECK (tries >= 0),"
    " next_ms INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX call_back_next ON call_back (next_ms);"
    /* Suits passed to the courts' case management system, which identifies them by receipt_id.
     * state is 1 while a suit waits to be sent, and 2 once it was received. next_ms is when to send
     * it, or when to ask for its case number. */
    "CREATE TABLE case_link ("
    " filed_id INTEGER PRIMARY KEY REFERENCES filed (id),"
    " state INTEGER NOT NULL CHECK (state IN (1, 2)),"
    " tries INTEGER NOT NULL CHECK (tries >= 0),"
    " next_ms INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX case_link_next ON case_link (state, next_ms);"
    /* One row with the last processed event of the courts' case management system. */
    "CREATE TABLE case_feed ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " after_event INTEGER NOT NULL CHECK (after_event >= 0)"
    ") STRICT;"
    "INSERT INTO case_feed VALUES (1, 0);";

/* Gives each filing organisation its own queue of status notifications, so that an unreachable one
 * does not delay the others. */
const char schema_filings_2[] =
    "CREATE TABLE call_back_of ("
    " filed_id INTEGER PRIMARY KEY REFERENCES filed (id),"
    " filer_id INTEGER NOT NULL REFERENCES filer (id),"
    " version INTEGER NOT NULL,"
    " tries INTEGER NOT NULL CHECK (tries >= 0),"
    " next_ms INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO call_back_of SELECT c.filed_id, f.filer_id, c.version, c.tries, c.next_ms"
    " FROM call_back c JOIN filed f ON f.id = c.filed_id;"
    "DROP TABLE call_back;"
    "ALTER TABLE call_back_of RENAME TO call_back;"
    "CREATE INDEX call_back_next ON call_back (filer_id, next_ms);";

/* Lists the registered suits whose filer has not yet received the acceptance notice
 * (store/court/pending_acceptance_notices.h). Existing suits are not added, because their filers
 * received the notice by other means. */
const char schema_filings_3[] = "CREATE TABLE notice_due ("
                                " filed_id INTEGER PRIMARY KEY REFERENCES filed (id)"
                                ") STRICT;";

/* Creates the court's tables for recovery after a restore from backup. Lost data is recovered from
 * the filing organisations and from the case management system. Court staff review any recovered
 * data that has no signature. */
const char schema_filings_4[] =
    /* The last status of a filing that the filer had received, uploaded again after the court was
     * restored from a backup. The status contains the court's receipt. */
    "CREATE TABLE held_status ("
    " filer_id INTEGER NOT NULL REFERENCES filer (id),"
    " reference TEXT NOT NULL CHECK (length(reference) BETWEEN 1 AND 64),"
    " upload_id INTEGER NOT NULL REFERENCES upload (id) ON DELETE CASCADE,"
    " PRIMARY KEY (filer_id, reference)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX held_status_upload ON held_status (upload_id);"
    /* Docket entries that the court lost in a restore from backup, but had already sent to the
     * filing organisation. sm3 is the entry's hash, so that staff review each entry only once.
     * state: 1 waiting, 2 entered again, 3 rejected. */
    "CREATE TABLE told_entry ("
    " id INTEGER PRIMARY KEY,"
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " sm3 BLOB NOT NULL CHECK (length(sm3) = 32),"
    " told TEXT NOT NULL,"
    " state INTEGER NOT NULL CHECK (state BETWEEN 1 AND 3),"
    " UNIQUE (filed_id, sm3)"
    ") STRICT;"
    "CREATE INDEX told_entry_waiting ON told_entry (filed_id, id) WHERE state = 1;"
    /* Holds the events from the courts' case management system that concern a filing lost in a
     * restore from backup.
     * - `number`: the case number that the event assigns, kept until a clerk links it to a suit;
     * - `court`: the court named in that number, or '' if unknown;
     * - `day`: YYYY-MM-DD or ''. */
    "CREATE TABLE case_event ("
    " seq INTEGER PRIMARY KEY,"
    " receipt_id TEXT NOT NULL CHECK (length(receipt_id) = 36),"
    " event TEXT NOT NULL,"
    " number TEXT,"
    " court TEXT NOT NULL,"
    " day TEXT NOT NULL"
    ") STRICT;"
    "CREATE INDEX case_event_receipt ON case_event (receipt_id);"
    "CREATE INDEX case_event_unfiled ON case_event (court, seq) WHERE number IS NOT NULL;"
    /* Links an existing case, whose filing was lost in a restore, to the suit that was submitted
     * again. The courts' case management system still knows the case by the lost filing's receipt
     * ID. */
    "CREATE TABLE adopted_case ("
    " receipt_id TEXT PRIMARY KEY CHECK (length(receipt_id) = 36),"
    " filed_id INTEGER NOT NULL REFERENCES filed (id)"
    ") STRICT, WITHOUT ROWID;"
    /* Adds the sequence number of the last case system event that the approving clerk was warned
     * about. Such warnings concern cases whose filing was lost in a restore from backup. */
    "ALTER TABLE case_link ADD COLUMN told_event INTEGER NOT NULL DEFAULT 0;"
    /* Counts the records that the court lost in a restore from backup, and recovered when their
     * filings were submitted again. */
    "CREATE TABLE regained ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " records INTEGER NOT NULL CHECK (records >= 0)"
    ") STRICT;"
    "INSERT INTO regained VALUES (1, 0);"
    "CREATE INDEX submission_imported ON submission (seq) WHERE records = 'imported';";

/* Creates two tables: a cache of the unresolved discrepancies between each suit's complaint and its
 * evidence, and keyed hashes of the contracts and loan notes in that evidence. Existing suits are
 * checked for discrepancies at the program's next start. */
const char schema_compared_suits[] = "CREATE TABLE compared_suit ("
                                     " filed_id INTEGER PRIMARY KEY REFERENCES filed (id),"
                                     " changes INTEGER NOT NULL,"
                                     " open TEXT NOT NULL"
                                     ") STRICT;"
                                     "CREATE TABLE loan_mark ("
                                     " hash BLOB NOT NULL CHECK (length(hash) = 32),"
                                     " filed_id INTEGER NOT NULL REFERENCES filed (id),"
                                     " PRIMARY KEY (hash, filed_id)"
                                     ") STRICT, WITHOUT ROWID;"
                                     "CREATE INDEX loan_mark_filed ON loan_mark (filed_id);";

/* Creates the tables for clerks' corrections and for transfers between courts. These details are
 * kept out of a filing's status, which must hold no names. */
const char schema_desk_steps[] =
    /* A clerk's corrections to a registered case, encrypted with the filer's key. */
    "CREATE TABLE filed_correction ("
    " id INTEGER PRIMARY KEY,"
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " at_ms INTEGER NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX filed_correction_of ON filed_correction (filed_id);"
    "CREATE TABLE filed_transfer ("
    " id INTEGER PRIMARY KEY,"
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " at_ms INTEGER NOT NULL,"
    " from_court TEXT NOT NULL,"
    " to_court TEXT NOT NULL"
    ") STRICT;"
    "CREATE INDEX filed_transfer_of ON filed_transfer (filed_id);"
    "CREATE INDEX filed_transfer_from ON filed_transfer (from_court);"
    "CREATE INDEX filed_referred ON filed (court)"
    " WHERE instr(status, '\"result\":\"referred\"') > 0;"
    "CREATE INDEX audit_court_act ON audit (at_ms) WHERE action IN ('court_act', 'court_told');";

/* Creates two indexes on filings: one for the court staff's lists (filing_list_index.h), and one
 * for the deadlines to review new suits. */
const char schema_desk_indexes[] =
    "CREATE INDEX filed_listed ON filed (court, state, about_id, accept_by, place);"
    "CREATE INDEX filed_waiting ON filed (accept_by) WHERE state = 1 AND about_id IS NULL;";

const char schema_desk_batches[] =
    /* Assigns suits to the batches in which clerks review them, each suit at most once. A batch is
     * identified by the ID of one of its suits. */
    "CREATE TABLE batch_member ("
    " filed_id INTEGER PRIMARY KEY REFERENCES filed (id),"
    " batch INTEGER NOT NULL,"
    " place INTEGER NOT NULL,"
    " drawn_ms INTEGER NOT NULL,"
    " is_sample INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX batch_member_of ON batch_member (batch);"
    /* The clerk who last opened a suit under review, or who accepted it. */
    "CREATE TABLE filed_reader ("
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " court TEXT NOT NULL,"
    " account TEXT NOT NULL,"
    " PRIMARY KEY (filed_id, court)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX filed_transfer_at ON filed_transfer (at_ms);";

/* The encrypted texts of the court's lists (store/court/filing_list_text.h). */
const char schema_filing_list_texts[] = "CREATE TABLE filing_list_text ("
                                        " filer_id INTEGER NOT NULL REFERENCES filer (id),"
                                        " filed_id INTEGER NOT NULL REFERENCES filed (id),"
                                        " ciphertext BLOB NOT NULL,"
                                        " PRIMARY KEY (filer_id, filed_id)"
                                        ") STRICT;";

/* The operative parts that need no further check (store/court/rechecked_part.h). */
const char schema_rechecked_parts[] = "CREATE TABLE rechecked_part ("
                                      " filed_id INTEGER NOT NULL REFERENCES filed (id),"
                                      " sm3 TEXT NOT NULL,"
                                      " PRIMARY KEY (filed_id, sm3)"
                                      ") STRICT;";
