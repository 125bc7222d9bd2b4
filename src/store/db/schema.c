#include "store/db/schema.h"

#include <assert.h>

#include "base/err.h"

/* The initial schema. A record is split over two tables, so that updating its small columns (table
 * `record`) does not rewrite the large, immutable ones (table `record_body`). The column row_sum is
 * a row checksum (row_sum.h). */
static const char version_1[] =
    "CREATE TABLE batch ("
    " id INTEGER PRIMARY KEY,"
    " name TEXT NOT NULL CHECK (length(CAST(name AS BLOB)) BETWEEN 1 AND 255),"
    " content BLOB NOT NULL CHECK (length(content) = 32),"
    " received_ms INTEGER NOT NULL CHECK (received_ms > 0),"
    " rows INTEGER NOT NULL CHECK (rows >= 0),"
    " accepted INTEGER NOT NULL CHECK (accepted >= 0),"
    " repeated INTEGER NOT NULL CHECK (repeated >= 0),"
    " conflicts INTEGER NOT NULL CHECK (conflicts >= 0),"
    " refused INTEGER NOT NULL CHECK (refused >= 0),"
    " finished INTEGER NOT NULL CHECK (finished IN (0, 1))"
    ") STRICT;"
    "CREATE INDEX batch_content ON batch (content);"

    "CREATE TABLE matter ("
    " id INTEGER PRIMARY KEY,"
    " reference BLOB NOT NULL UNIQUE CHECK (length(reference) = 32),"
    " handle TEXT NOT NULL UNIQUE CHECK (length(handle) = 22),"
    " wrapped_key BLOB NOT NULL CHECK (length(wrapped_key) BETWEEN 1 AND 128),"
    " last_seq INTEGER NOT NULL CHECK (last_seq >= 0),"
    " last_fingerprint BLOB NOT NULL CHECK (length(last_fingerprint) = 32),"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"

    "CREATE TABLE record ("
    " id INTEGER PRIMARY KEY,"
    " uuid TEXT NOT NULL UNIQUE CHECK (length(uuid) = 36),"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " seq INTEGER NOT NULL CHECK (seq > 0),"
    " batch_id INTEGER REFERENCES batch (id),"
    " kind TEXT NOT NULL CHECK (length(kind) BETWEEN 1 AND 64),"
    " fingerprint BLOB NOT NULL CHECK (length(fingerprint) = 32),"
    " received_ms INTEGER NOT NULL CHECK (received_ms > 0),"
    " log_index INTEGER UNIQUE CHECK (log_index >= 0),"
    " sequenced_ms INTEGER CHECK (sequenced_ms > 0),"
    " published_ms INTEGER CHECK (published_ms > 0),"
    " UNIQUE (matter_id, seq),"
    " CHECK ((log_index IS NULL) = (sequenced_ms IS NULL)),"
    " CHECK (published_ms IS NULL OR log_index IS NOT NULL)"
    ") STRICT;"
    "CREATE INDEX record_unpublished ON record (published_ms, log_index)"
    " WHERE published_ms IS NULL;"

    "CREATE TABLE record_body ("
    " record_id INTEGER PRIMARY KEY REFERENCES record (id),"
    " entry BLOB NOT NULL CHECK (length(entry) BETWEEN 1 AND 65536),"
    " sealed BLOB NOT NULL,"
    /* This checksum also covers the immutable columns of the table `record`. */
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"

    "CREATE TABLE record_file ("
    " record_id INTEGER NOT NULL REFERENCES record (id),"
    " n INTEGER NOT NULL CHECK (n BETWEEN 1 AND 9999),"
    " size INTEGER NOT NULL CHECK (size >= 0),"
    " blob TEXT NOT NULL CHECK (length(blob) BETWEEN 1 AND 64),"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
    " PRIMARY KEY (record_id, n)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX record_file_blob ON record_file (blob);"

    "CREATE TABLE event ("
    " source TEXT NOT NULL CHECK (length(CAST(source AS BLOB)) BETWEEN 1 AND 64),"
    " number TEXT NOT NULL CHECK (length(CAST(number AS BLOB)) BETWEEN 1 AND 64),"
    " content BLOB NOT NULL CHECK (length(content) = 32),"
    " record_id INTEGER NOT NULL REFERENCES record (id),"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
    " PRIMARY KEY (source, number)"
    ") STRICT, WITHOUT ROWID;"

    "CREATE TABLE submission ("
    " seq INTEGER PRIMARY KEY CHECK (seq > 0),"
    " count INTEGER NOT NULL CHECK (count BETWEEN 1 AND 4096),"
    " wire BLOB NOT NULL CHECK (length(wire) BETWEEN 1 AND 262144),"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"
    "CREATE TABLE submission_answer ("
    " seq INTEGER PRIMARY KEY REFERENCES submission (seq),"
    " log_index INTEGER NOT NULL UNIQUE CHECK (log_index >= 0),"
    " answered_ms INTEGER NOT NULL CHECK (answered_ms > 0)"
    ") STRICT;"

    "CREATE TABLE outbox ("
    " record_id INTEGER PRIMARY KEY REFERENCES record (id),"
    " submission_seq INTEGER REFERENCES submission (seq),"
    " position INTEGER CHECK (position BETWEEN 0 AND 4095),"
    " UNIQUE (submission_seq, position),"
    " CHECK ((submission_seq IS NULL) = (position IS NULL))"
    ") STRICT;";

static const char version_2[] =
    "CREATE TABLE correction ("
    " record_id INTEGER PRIMARY KEY REFERENCES record (id),"
    " corrects INTEGER NOT NULL REFERENCES record (id),"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
    " CHECK (corrects < record_id)"
    ") STRICT;"
    "CREATE INDEX correction_corrects ON correction (corrects, record_id);";

/* Adds indexes for searching records. The column `digest` finds a record by an attached file: it is
 * a keyed hash of the file's SM3 hash. */
static const char version_3[] = "CREATE TABLE file_digest ("
                                " digest BLOB NOT NULL CHECK (length(digest) = 32),"
                                " record_id INTEGER NOT NULL REFERENCES record (id),"
                                " n INTEGER NOT NULL CHECK (n BETWEEN 1 AND 9999),"
                                " PRIMARY KEY (digest, record_id, n)"
                                ") STRICT, WITHOUT ROWID;"
                                "CREATE INDEX record_fingerprint ON record (fingerprint);"
                                "CREATE INDEX record_received ON record (received_ms);"
                                "CREATE INDEX event_record ON event (record_id);";

/* The results of push API requests, by keyed hash of their Idempotency-Key. */
static const char version_4[] = "CREATE TABLE idempotency ("
                                " key BLOB PRIMARY KEY CHECK (length(key) = 32),"
                                " request BLOB NOT NULL CHECK (length(request) = 32),"
                                " record_id INTEGER NOT NULL REFERENCES record (id),"
                                " was_new INTEGER NOT NULL CHECK (was_new IN (0, 1)),"
                                " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
                                ") STRICT, WITHOUT ROWID;";

/* Links records and loans to their rows in the separate database for identity data. The indexes
 * serve the clean-up of orphaned rows. The column `side` says which encrypted file store holds an
 * original file: 0 for business data, 1 for identity data. */
static const char version_5[] = "CREATE TABLE matter_identity ("
                                " matter_id INTEGER PRIMARY KEY REFERENCES matter (id),"
                                " identity_id INTEGER NOT NULL,"
                                " link BLOB NOT NULL CHECK (length(link) = 16),"
                                " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
                                ") STRICT;"
                                "CREATE INDEX matter_identity_id ON matter_identity (identity_id);"
                                "CREATE TABLE record_identity ("
                                " record_id INTEGER PRIMARY KEY REFERENCES record (id),"
                                " identity_id INTEGER NOT NULL,"
                                " link BLOB NOT NULL CHECK (length(link) = 16),"
                                " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
                                ") STRICT;"
                                "CREATE INDEX record_identity_id ON record_identity (identity_id);"
                                "ALTER TABLE record_file ADD COLUMN side INTEGER NOT NULL DEFAULT "
                                "0 CHECK (side IN (0, 1));" CREATE_VAULT_STATE;

/* Recreates the table of idempotency keys without the hash of each request, because that hash would
 * remain after the loan's data is destroyed. No rows are lost: the old table was never used. */
static const char version_6[] = "DROP TABLE idempotency;"
                                "CREATE TABLE idempotency ("
                                " key BLOB PRIMARY KEY CHECK (length(key) = 32),"
                                " record_id INTEGER NOT NULL REFERENCES record (id),"
                                " was_new INTEGER NOT NULL CHECK (was_new IN (0, 1)),"
                                " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
                                ") STRICT, WITHOUT ROWID;";

/* Consents, indexed by keyed hashes of their number and data subject, and linked to the records
 * that granted and withdrew them. */
static const char version_7[] =
    "CREATE TABLE consent ("
    " id INTEGER PRIMARY KEY,"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " record_id INTEGER NOT NULL UNIQUE REFERENCES record (id),"
    " number BLOB NOT NULL CHECK (length(number) = 32),"
    " person BLOB CHECK (length(person) = 32),"
    " entity BLOB CHECK (length(entity) = 32),"
    " agreement INTEGER NOT NULL CHECK (agreement BETWEEN 1 AND 5),"
    " version TEXT NOT NULL CHECK (length(CAST(version AS BLOB)) BETWEEN 1 AND 128),"
    " purposes TEXT NOT NULL CHECK (length(CAST(purposes AS BLOB)) BETWEEN 1 AND 1024),"
    " from_ms INTEGER NOT NULL,"
    " until_ms INTEGER NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
    " UNIQUE (matter_id, number),"
    " CHECK (person IS NOT NULL OR entity IS NOT NULL),"
    " CHECK (from_ms < until_ms)"
    ") STRICT;"
    "CREATE INDEX consent_agreement ON consent (matter_id, agreement);"
    "CREATE TABLE consent_withdrawal ("
    " consent_id INTEGER PRIMARY KEY REFERENCES consent (id),"
    " record_id INTEGER NOT NULL UNIQUE REFERENCES record (id),"
    " withdrawn_ms INTEGER NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;";

/* Links each annotation to the record that it comments on. */
static const char version_8[] = "CREATE TABLE annotation ("
                                " record_id INTEGER PRIMARY KEY REFERENCES record (id),"
                                " about INTEGER NOT NULL REFERENCES record (id),"
                                " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
                                " CHECK (about < record_id)"
                                ") STRICT;"
                                "CREATE INDEX annotation_about ON annotation (about, record_id);";

/* Legal holds, destruction orders, and the append-only audit trail of manual operations. */
static const char version_9[] =
    "CREATE TABLE hold ("
    " id INTEGER PRIMARY KEY,"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " reason TEXT NOT NULL CHECK (length(CAST(reason AS BLOB)) BETWEEN 1 AND 500),"
    " by TEXT NOT NULL CHECK (length(CAST(by AS BLOB)) BETWEEN 1 AND 64),"
    " added_ms INTEGER NOT NULL,"
    " removed_ms INTEGER,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"
    "CREATE INDEX hold_on ON hold (matter_id) WHERE removed_ms IS NULL;"
    "CREATE TABLE erasure ("
    " matter_id INTEGER PRIMARY KEY REFERENCES matter (id),"
    " ordered_ms INTEGER NOT NULL,"
    " done_ms INTEGER,"
    " signed_order BLOB NOT NULL CHECK (length(signed_order) BETWEEN 1 AND 65536),"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"
    "CREATE INDEX erasure_pending ON erasure (matter_id) WHERE done_ms IS NULL;"
    "CREATE TABLE audit ("
    " id INTEGER PRIMARY KEY,"
    " at_ms INTEGER NOT NULL,"
    " action TEXT NOT NULL,"
    " matter TEXT NOT NULL,"
    " who TEXT NOT NULL,"
    " detail TEXT NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"
    "CREATE TRIGGER audit_stays BEFORE UPDATE ON audit"
    " BEGIN SELECT RAISE(ABORT, 'audit is only added to'); END;"
    "CREATE TRIGGER audit_remains BEFORE DELETE ON audit"
    " BEGIN SELECT RAISE(ABORT, 'audit is only added to'); END;";

/* Makes each record one immutable row, including its event and its link to the identity database.
 * The data that changes moves elsewhere:
 * - the table `place` holds a record's position in the log;
 * - the table `publication` holds when the courts cosigned the log up to each size;
 * - the column submission.records holds a submission's record IDs.
 * The table `fingerprint` indexes only records that are in the log, so that it is filled in sorted
 * batches. A row checksum that was invalid stays invalid. */
static const char version_10[] =
    "CREATE TABLE record_new ("
    " id INTEGER PRIMARY KEY,"
    " uuid TEXT NOT NULL CHECK (length(uuid) = 36),"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " seq INTEGER NOT NULL CHECK (seq > 0),"
    " batch_id INTEGER REFERENCES batch (id),"
    " kind TEXT NOT NULL CHECK (length(kind) BETWEEN 1 AND 64),"
    " fingerprint BLOB NOT NULL CHECK (length(fingerprint) = 32),"
    " received_ms INTEGER NOT NULL CHECK (received_ms > 0),"
    " source TEXT NOT NULL CHECK (length(CAST(source AS BLOB)) BETWEEN 1 AND 64),"
    " number TEXT NOT NULL CHECK (length(CAST(number AS BLOB)) BETWEEN 1 AND 64),"
    " content BLOB NOT NULL CHECK (length(content) = 32),"
    " identity_id INTEGER,"
    " link BLOB CHECK (length(link) = 16),"
    " entry BLOB NOT NULL CHECK (length(entry) BETWEEN 1 AND 65536),"
    " sealed BLOB NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
    " CHECK ((identity_id IS NULL) = (link IS NULL))"
    ") STRICT;"
    "INSERT INTO record_new SELECT r.id, r.uuid, r.matter_id, r.seq, r.batch_id, r.kind,"
    " r.fingerprint, r.received_ms, coalesce(e.source, '?'), coalesce(e.number, r.uuid),"
    " coalesce(e.content, zeroblob(32)), i.identity_id, i.link, coalesce(b.entry, x'00'),"
    " coalesce(b.sealed, x''), CASE WHEN"
    "  row_sum_holds(b.row_sum, 'record', r.matter_id, coalesce(r.batch_id, 0), r.uuid, r.seq,"
    "   r.fingerprint, r.received_ms, r.kind, b.entry, b.sealed) AND"
    "  row_sum_holds(e.row_sum, 'event', e.source, e.number, e.content, e.record_id) AND"
    "  (i.record_id IS NULL OR"
    "   row_sum_holds(i.row_sum, 'record_identity', i.record_id, i.identity_id, i.link))"
    " THEN row_sum('record', r.matter_id, coalesce(r.batch_id, 0), r.uuid, r.seq, r.fingerprint,"
    "  r.received_ms, r.kind, e.source, e.number, e.content, coalesce(i.identity_id, 0),"
    "  coalesce(i.link, x''), b.entry, b.sealed)"
    " ELSE zeroblob(32) END"
    " FROM record r LEFT JOIN record_body b ON b.record_id = r.id"
    " LEFT JOIN event e ON e.record_id = r.id LEFT JOIN record_identity i ON i.record_id = r.id;"

    "CREATE TABLE place ("
    " record_id INTEGER PRIMARY KEY REFERENCES record (id),"
    " log_index INTEGER NOT NULL UNIQUE CHECK (log_index >= 0),"
    " sequenced_ms INTEGER NOT NULL CHECK (sequenced_ms > 0)"
    ") STRICT;"
    "INSERT INTO place SELECT id, log_index, sequenced_ms FROM record WHERE log_index IS NOT NULL;"
    "CREATE TABLE publication ("
    " size INTEGER PRIMARY KEY CHECK (size > 0),"
    " published_ms INTEGER NOT NULL CHECK (published_ms > 0)"
    ") STRICT;"
    "INSERT INTO publication SELECT max(log_index) + 1, published_ms FROM record"
    " WHERE published_ms IS NOT NULL GROUP BY published_ms;"
    "CREATE TABLE fingerprint ("
    " front INTEGER NOT NULL," /* The first eight bytes of the record's hash (fingerprint). */
    " record_id INTEGER NOT NULL REFERENCES record (id),"
    " PRIMARY KEY (front, record_id)"
    ") STRICT, WITHOUT ROWID;"
    "INSERT INTO fingerprint SELECT fingerprint_front(fingerprint) AS front, id FROM record"
    " WHERE log_index IS NOT NULL ORDER BY front;"

    "ALTER TABLE submission ADD COLUMN records TEXT NOT NULL DEFAULT '';"
    "UPDATE submission SET records = (SELECT group_concat(o.record_id, ' ') FROM"
    "  (SELECT record_id FROM outbox WHERE submission_seq = submission.seq ORDER BY position) o)"
    " WHERE seq IN (SELECT submission_seq FROM outbox);"
    "UPDATE submission SET row_sum = row_sum('submission', seq, count, wire, records)"
    " WHERE records <> '' AND row_sum_holds(row_sum, 'submission', seq, count, wire);"
    "CREATE TABLE outbox_new ("
    " record_id INTEGER PRIMARY KEY REFERENCES record (id),"
    /* The record's fingerprint is repeated here, to avoid reading the record's large row. */
    " fingerprint BLOB NOT NULL CHECK (length(fingerprint) = 32)"
    ") STRICT;"
    "INSERT INTO outbox_new SELECT o.record_id, r.fingerprint FROM outbox o"
    " JOIN record r ON r.id = o.record_id;"

    "DROP TABLE outbox;"
    "DROP TABLE record_identity;"
    "DROP TABLE event;"
    "DROP TABLE record_body;"
    "DROP TABLE record;"
    "ALTER TABLE outbox_new RENAME TO outbox;"
    "ALTER TABLE record_new RENAME TO record;"
    "CREATE UNIQUE INDEX record_uuid ON record (uuid);"
    "CREATE UNIQUE INDEX record_matter ON record (matter_id, seq);"
    "CREATE UNIQUE INDEX record_event ON record (source, number);"
    "CREATE INDEX record_received ON record (received_ms);"
    "CREATE INDEX record_identity ON record (identity_id);";

/* Records arrive in thousands, so from now on one row covers a range of consecutive records. This
 * applies to the tables `place` (log positions) and `outbox` (records to submit).
 * The index of record hashes is also split into partitions of 65,536 records. Hashes are random, so
 * in a single large index each insert would write to a different disk page. */
static const char version_11[] =
    "CREATE TABLE place_new ("
    " record_id INTEGER PRIMARY KEY REFERENCES record (id)," /* The first of the consecutive records
                                                                that this row covers. */
    " count INTEGER NOT NULL CHECK (count BETWEEN 1 AND 4096),"
    " log_index INTEGER NOT NULL UNIQUE CHECK (log_index >= 0)," /* The log index of the first
                                                                    record that this row covers. */
    " sequenced_ms INTEGER NOT NULL CHECK (sequenced_ms > 0)"
    ") STRICT;"
    "INSERT INTO place_new SELECT min(record_id), count(*), min(log_index), sequenced_ms FROM"
    " (SELECT *, log_index - record_id AS distance, (row_number() OVER"
    "   (PARTITION BY log_index - record_id, sequenced_ms ORDER BY record_id) - 1) AS n FROM place)"
    " GROUP BY distance, sequenced_ms, record_id - n, n / 4096 ORDER BY 1;"
    "DROP TABLE place;"
    "ALTER TABLE place_new RENAME TO place;"

    "CREATE TABLE outbox_new ("
    " record_id INTEGER PRIMARY KEY REFERENCES record (id),"
    " fingerprints BLOB NOT NULL" /* The 32-byte hash of each record that this row covers. */
    "  CHECK (length(fingerprints) BETWEEN 32 AND 131072 AND length(fingerprints) % 32 = 0)"
    ") STRICT;"
    "INSERT INTO outbox_new SELECT record_id, fingerprint FROM outbox;"
    "DROP TABLE outbox;"
    "ALTER TABLE outbox_new RENAME TO outbox;"

    "CREATE TABLE fingerprint_new ("
    " part INTEGER NOT NULL," /* The index partition, which is record_id / 65536. */
    " front INTEGER NOT NULL,"
    " record_id INTEGER NOT NULL REFERENCES record (id),"
    " PRIMARY KEY (part, front, record_id)"
    ") STRICT, WITHOUT ROWID;"
    "INSERT INTO fingerprint_new SELECT record_id >> 16, front, record_id FROM fingerprint"
    " ORDER BY 1, 2;"
    "DROP TABLE fingerprint;"
    "ALTER TABLE fingerprint_new RENAME TO fingerprint;";

static const char version_12[] = "CREATE TABLE timestamp ("
                                 " size INTEGER PRIMARY KEY CHECK (size > 0),"
                                 " token BLOB NOT NULL CHECK (length(token) BETWEEN 1 AND 65536),"
                                 " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
                                 ") STRICT;";

/* Staff accounts, and the suits that staff draft and approve. A suit's content is encrypted. */
static const char version_13[] =
    "CREATE TABLE account ("
    " id INTEGER PRIMARY KEY,"
    " name TEXT NOT NULL UNIQUE CHECK (length(CAST(name AS BLOB)) BETWEEN 1 AND 32),"
    " person TEXT NOT NULL CHECK (length(CAST(person AS BLOB)) BETWEEN 1 AND 96),"
    " branch TEXT NOT NULL CHECK (length(CAST(branch AS BLOB)) BETWEEN 1 AND 96),"
    " role INTEGER NOT NULL CHECK (role > 0),"
    " password TEXT NOT NULL,"
    " disabled INTEGER NOT NULL CHECK (disabled IN (0, 1)),"
    " failures INTEGER NOT NULL CHECK (failures >= 0),"
    " failed_ms INTEGER NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"
    "CREATE TABLE suit ("
    " id INTEGER PRIMARY KEY,"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " reference TEXT NOT NULL UNIQUE CHECK (length(CAST(reference AS BLOB)) BETWEEN 1 AND 64),"
    " state INTEGER NOT NULL CHECK (state > 0),"
    " version INTEGER NOT NULL CHECK (version > 0),"
    " drafted_by INTEGER NOT NULL REFERENCES account (id),"
    " drafted_ms INTEGER NOT NULL,"
    " approved_by INTEGER REFERENCES account (id),"
    " approved_ms INTEGER,"
    " content BLOB NOT NULL CHECK (length(content) = 32),"
    " note TEXT NOT NULL,"
    " sealed BLOB NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
    " CHECK ((approved_by IS NULL) = (approved_ms IS NULL)),"
    " CHECK (approved_by IS NULL OR approved_by <> drafted_by)"
    ") STRICT;"
    "CREATE INDEX suit_matter ON suit (matter_id);"
    /* This index of reminders to debtors finds the loans that may be in default, without reading
     * all records. */
    "CREATE INDEX record_notice ON record (matter_id) WHERE kind = 'loan.notice';";

/* Filings that were sent to courts or wait to be sent. The filing's JSON and documents are
 * encrypted. Statuses and receipts hold no personal data. A due_s of 0 means that nothing is
 * due. */
static const char version_14[] =
    "CREATE TABLE filing ("
    " id INTEGER PRIMARY KEY,"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " suit_id INTEGER NOT NULL REFERENCES suit (id),"
    " reference TEXT NOT NULL UNIQUE CHECK (length(CAST(reference AS BLOB)) BETWEEN 1 AND 64),"
    " kind TEXT NOT NULL CHECK (length(kind) BETWEEN 1 AND 64),"
    " state INTEGER NOT NULL CHECK (state > 0),"
    " version INTEGER NOT NULL CHECK (version >= 0),"
    " fence_s INTEGER NOT NULL CHECK (fence_s >= 0),"
    " sent_s INTEGER NOT NULL CHECK (sent_s >= 0),"
    " tries INTEGER NOT NULL CHECK (tries >= 0),"
    " due_s INTEGER NOT NULL CHECK (due_s >= 0),"
    " filed_by INTEGER NOT NULL REFERENCES account (id),"
    /* The SM3 hash of the approved suit or motion. */
    " approved BLOB NOT NULL CHECK (length(approved) = 32),"
    " line BLOB NOT NULL CHECK (length(line) = 32)," /* The SM3 hash of the filing's JSON. */
    " sealed BLOB NOT NULL,"
    " status TEXT NOT NULL," /* The court's newest status as received, or empty. */
    " receipt TEXT NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"
    "CREATE INDEX filing_suit ON filing (suit_id);"
    "CREATE INDEX filing_due ON filing (due_s) WHERE due_s > 0;"

    /* The files attached to a court filing. A row holds either an encrypted document, or the
     * evidence number of an original file that is already in the encrypted file store. */
    "CREATE TABLE filing_file ("
    " id INTEGER PRIMARY KEY,"
    " filing_id INTEGER NOT NULL REFERENCES filing (id),"
    " content BLOB NOT NULL CHECK (length(content) = 32)," /* The file's SM3 hash. */
    " size INTEGER NOT NULL CHECK (size > 0),"
    " record TEXT NOT NULL,"
    " sealed BLOB NOT NULL,"
    " uploaded_ms INTEGER NOT NULL," /* 0 until the upload is complete. */
    /* The row checksum, which does not cover uploaded_ms. */
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
    " UNIQUE (filing_id, content),"
    " CHECK ((length(record) = 36) <> (length(sealed) > 0))"
    ") STRICT;"

    "CREATE TABLE filing_task ("
    " filing_id INTEGER NOT NULL REFERENCES filing (id),"
    " code INTEGER NOT NULL CHECK (code > 0),"
    " told_ms INTEGER NOT NULL,"
    " detail TEXT NOT NULL,"
    " PRIMARY KEY (filing_id, code)"
    ") STRICT, WITHOUT ROWID;"

    /* Documents that the court has issued: notices, rulings and the certificate of its receipt. */
    "CREATE TABLE court_paper ("
    " id INTEGER PRIMARY KEY,"
    " filing_id INTEGER NOT NULL REFERENCES filing (id),"
    " content BLOB NOT NULL CHECK (length(content) = 32)," /* The document's SM3 hash. */
    " slot TEXT NOT NULL,"
    " name TEXT NOT NULL,"
    " sealed BLOB NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
    " UNIQUE (filing_id, content)"
    ") STRICT;"

    /* A single row: how far the bank has read the court's list of filings, and the court's rules
     * for online filing. */
    "CREATE TABLE court_feed ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " next TEXT NOT NULL,"
    " whole_ms INTEGER NOT NULL," /* When the court's list of filings was last read in full. */
    " policy TEXT NOT NULL"
    ") STRICT;";

/* Finds a customer's own loans by a keyed hash of the identity number. A background job fills the
 * table, starting with the oldest record. */
static const char version_15[] = "CREATE TABLE person_loan ("
                                 " person BLOB NOT NULL CHECK (length(person) = 16),"
                                 " matter_id INTEGER NOT NULL REFERENCES matter (id),"
                                 " role INTEGER NOT NULL CHECK (role > 0),"
                                 " PRIMARY KEY (person, matter_id, role)"
                                 ") STRICT, WITHOUT ROWID;"
                                 "CREATE INDEX person_loan_matter ON person_loan (matter_id);"
                                 "CREATE TABLE person_feed ("
                                 " id INTEGER PRIMARY KEY CHECK (id = 1),"
                                 " after_record INTEGER NOT NULL CHECK (after_record >= 0)"
                                 ") STRICT;"
                                 "INSERT INTO person_feed VALUES (1, 0);"
                                 "CREATE INDEX record_party ON record (id)"
                                 " WHERE kind IN ('loan.party', 'evidence.correction');";

/* Tracks the batch files submitted by command, watched folder or web page (delivery.h). A file's
 * error report quotes its rows, so the report is encrypted with its own key. */
static const char version_16[] =
    "CREATE TABLE delivery ("
    " id INTEGER PRIMARY KEY,"
    " name TEXT NOT NULL CHECK (length(name) > 0),"
    " door INTEGER NOT NULL CHECK (door BETWEEN 0 AND 3),"
    " person TEXT NOT NULL,"
    " state INTEGER NOT NULL CHECK (state BETWEEN 1 AND 6),"
    " given_ms INTEGER NOT NULL,"
    " ended_ms INTEGER NOT NULL,"
    /* The ID of the submitted file whose rejected rows this file corrects, or 0. */
    " mends INTEGER NOT NULL,"
    " folder TEXT NOT NULL,"
    " file INTEGER NOT NULL,"
    " lines INTEGER NOT NULL,"
    " reason TEXT NOT NULL,"
    " batch_id INTEGER REFERENCES batch (id)"
    ") STRICT;"
    "CREATE INDEX delivery_open ON delivery (id) WHERE state <= 2;"
    "INSERT INTO delivery (name, door, person, state, given_ms, ended_ms, mends, folder, file,"
    " lines, reason, batch_id) SELECT name, 0, '', CASE finished WHEN 1 THEN 3 ELSE 6 END,"
    " received_ms, received_ms, 0, '', 0, rows, '', id FROM batch ORDER BY id;"
    "CREATE TABLE delivery_report ("
    " delivery_id INTEGER PRIMARY KEY REFERENCES delivery (id),"
    " until_ms INTEGER NOT NULL,"
    " wrapped_key BLOB NOT NULL CHECK (length(wrapped_key) BETWEEN 1 AND 128),"
    " text BLOB NOT NULL,"
    " file BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX delivery_report_until ON delivery_report (until_ms);";

/* Creates the cache behind the staff's lists of suits and of loans in default
 * (store/litigation/loan_and_suit_list_cache.h). A loan's own row has a suit_id of 0. The column
 * `place` is a rising change number. The column `sealed` is the encrypted list entry, or empty if
 * there is nothing to list. */
static const char version_17[] = "CREATE TABLE overview ("
                                 " matter_id INTEGER NOT NULL REFERENCES matter (id),"
                                 " suit_id INTEGER NOT NULL CHECK (suit_id >= 0),"
                                 " place INTEGER NOT NULL UNIQUE CHECK (place > 0),"
                                 " basis INTEGER NOT NULL CHECK (basis >= 0),"
                                 " round INTEGER NOT NULL CHECK (round >= 0),"
                                 " sealed BLOB NOT NULL,"
                                 " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
                                 " PRIMARY KEY (matter_id, suit_id)"
                                 ") STRICT;";

/* The name of the batch in which a suit was filed, by which staff find those suits again. */
static const char version_18[] = "ALTER TABLE filing ADD COLUMN batch TEXT NOT NULL DEFAULT '';";

/* An index that detects a duplicate record when a source system sends the same event number again,
 * with or without leading zeros. */
static const char version_19[] = "CREATE INDEX record_zeros ON record (source, ltrim(number, '0'))"
                                 " WHERE substr(number, 1, 1) = '0';";

/* Creates the tables for recovery after a restore from backup. They hold the periods that the bank
 * lost, the filings that only the court still knows, and the statuses that the court lost. */
static const char version_21[] =
    "CREATE TABLE lost_time ("
    " id INTEGER PRIMARY KEY,"
    " since_ms INTEGER NOT NULL,"
    " found_ms INTEGER NOT NULL,"
    " imported_ms INTEGER NOT NULL,"
    " submissions INTEGER NOT NULL CHECK (submissions >= 0),"
    " lost INTEGER NOT NULL CHECK (lost >= 0),"
    " listed_ms INTEGER NOT NULL"
    ") STRICT;"
    "CREATE TABLE found_filing ("
    " reference TEXT NOT NULL UNIQUE CHECK (length(CAST(reference AS BLOB)) BETWEEN 1 AND 64),"
    " state INTEGER NOT NULL CHECK (state > 0),"
    " found_ms INTEGER NOT NULL,"
    " due_ms INTEGER NOT NULL,"
    /* The loan to which staff have assigned a filing that the bank discovered at a court. */
    " matter_id INTEGER REFERENCES matter (id),"
    " status TEXT NOT NULL"
    ") STRICT;"
    "CREATE TABLE kept_status ("
    " filing_id INTEGER PRIMARY KEY REFERENCES filing (id),"
    " kept_ms INTEGER NOT NULL,"
    " status TEXT NOT NULL"
    ") STRICT;";

/* Maps the hash of a normalised contract number to its loan. Only loans whose number was entered in
 * a non-normalised form have a row (matter.h). */
static const char version_22[] = "CREATE TABLE matter_number ("
                                 " folded BLOB PRIMARY KEY CHECK (length(folded) = 32),"
                                 " matter_id INTEGER NOT NULL REFERENCES matter (id)"
                                 ") STRICT, WITHOUT ROWID;";

/* Stores the progress of the background job that hashes the normalised contract numbers of existing
 * loans. The column after_matter is the last ID that the job has processed. */
static const char version_23[] =
    "CREATE TABLE matter_feed ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " after_matter INTEGER NOT NULL,"
    " last_matter INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO matter_feed SELECT 1, 0, coalesce(max(id), 0) FROM matter;";

/* Adds the time at which the bank last read the changes to the court's list of filings. */
static const char version_24[] =
    "ALTER TABLE court_feed ADD COLUMN read_ms INTEGER NOT NULL DEFAULT 0;"
    "UPDATE court_feed SET read_ms = whole_ms;";

/* Raise this number in each release that stores anything in a new way, with or without a step: a
 * new member, code or kind, or a new meaning of an old one. A program refuses a database that one
 * with a higher number has served (migration.h). */
enum { STORED_FORMAT = 3 };

const char schema_stored_format[] = "CREATE TABLE stored_format ("
                                    " id INTEGER PRIMARY KEY CHECK (id = 1),"
                                    " format INTEGER NOT NULL"
                                    ") STRICT;"
                                    "INSERT INTO stored_format (id, format) VALUES (1, 0);";

/* clang-format off */
static const char *const bank_steps[] = {
    version_1,  version_2,  version_3,       version_4,     version_5,  version_6,
    version_7,  version_8,  version_9,       version_10,    version_11, version_12,
    version_13, version_14, version_15,      version_16,    version_17, version_18,
    version_19, schema_robots, version_21,   version_22,    version_23, version_24,
    schema_loan_branches, schema_loan_changes, schema_one_loan, schema_unmatched_records,
    schema_screening_queue, schema_former_suits,
    schema_mendings,
    schema_seals,
    schema_loan_index, schema_setting_changes,
    schema_demand_answers,
    schema_todo_assignments, schema_kept_lives,
    schema_reminders,
    schema_waivers, schema_notice_letters,
    schema_hearing_attendees,
    schema_motions,
    schema_screening_order,
    schema_change_counts, schema_former_approvals, schema_settlements, schema_staff,
    schema_customer_phone,
    schema_procedures,
    schema_audit_lines,
    schema_callers,
    schema_exports,
    schema_privacy,
    schema_stand_in_counts,
    schema_spending, schema_tally_plans,
    schema_record_deliveries,
    schema_suit_handovers, schema_journal_position, schema_upgrade_mark, schema_case_imports,
    schema_suit_versions, schema_news_mark, schema_case_numbers, schema_loan_memos,
    schema_import_parts, schema_sheet_presences, schema_ledger_customers,
    schema_memo_reminders, schema_histories_before_70, schema_branches_of_cases,
    schema_edited_customers, schema_written_balances, schema_stored_format,
    schema_histories_before_75,
    schema_sought_parties,
};

/* The migration steps of the courts' database: a bank's record tables, plus those for filings. */
static const char *const court_steps[] = {
    version_1,        version_2,        version_3,        version_4,        version_5,
    version_6,        version_7,        version_8,        version_9,        version_10,
    version_11,       version_12,       version_13,       schema_filings_1, version_19,
    schema_filings_2, schema_filings_3, schema_filings_4, version_22,       schema_compared_suits,
    schema_desk_steps, schema_desk_indexes, schema_one_loan, schema_case_requests,
    schema_parties,
    schema_staff,
    schema_kept_files,
    schema_audit_lines,
    schema_desk_batches,
    schema_spending,
    schema_party_addresses,
    schema_settlement_replies,
    schema_file_lists,
    schema_case_exchange,
    schema_appeals, schema_record_parts, schema_journal_position,
    schema_filing_list_texts, schema_rechecked_parts, schema_case_troubles, schema_case_feed_marks,
    schema_refused_papers, schema_import_index, schema_stored_format};
/* clang-format on */

static_assert(DB_APPLICATION_ID == 1197098050, "the same number twice");
static_assert(DB_COURT_APPLICATION_ID == 1197097812, "the same number twice");

const struct schema schema_bank = {"PRAGMA application_id = 1197098050",
                                   DB_APPLICATION_ID,
                                   COUNT_OF(bank_steps),
                                   bank_steps,
                                   42,
                                   STORED_FORMAT};
const struct schema schema_court = {"PRAGMA application_id = 1197097812",
                                    DB_COURT_APPLICATION_ID,
                                    COUNT_OF(court_steps),
                                    court_steps,
                                    24,
                                    STORED_FORMAT};
