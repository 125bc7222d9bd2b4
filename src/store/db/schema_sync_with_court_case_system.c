#include "store/db/schema.h"

/* Creates the queue of follow-up filings for the courts' case management system, and the table of
 * events received from that system (store/court/follow_up_filing_queue.h, seen_case_event.h).
 * Existing follow-up filings are not queued, so clerks keep handling those in the web UI. */
const char schema_case_requests[] = "CREATE TABLE case_request ("
                                    " filed_id INTEGER PRIMARY KEY REFERENCES filed (id),"
                                    " looks INTEGER NOT NULL CHECK (looks >= 0),"
                                    " next_ms INTEGER NOT NULL"
                                    ") STRICT;"
                                    "CREATE INDEX case_request_next ON case_request (next_ms);"
                                    "CREATE TABLE case_seen ("
                                    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
                                    " mark BLOB NOT NULL CHECK (length(mark) = 32),"
                                    " hearing_set_s INTEGER NOT NULL,"
                                    " PRIMARY KEY (filed_id, mark)"
                                    ") STRICT, WITHOUT ROWID;";

const char schema_case_exchange[] =
    /* Since when a suit or follow-up filing has waited for the courts' case management system. 0 if
     * unknown. */
    "ALTER TABLE case_link ADD COLUMN since_ms INTEGER NOT NULL DEFAULT 0;"
    "ALTER TABLE case_request ADD COLUMN failing_since_ms INTEGER NOT NULL DEFAULT 0;"
    /* Tracks whether the courts' case management system has each suit's current parties and details
     * (store/court/case_system_sync_state.h). */
    "CREATE TABLE case_update ("
    " filed_id INTEGER PRIMARY KEY REFERENCES filed (id),"
    " changes INTEGER NOT NULL,"
    " mark BLOB NOT NULL,"
    " is_clerks INTEGER NOT NULL,"
    " next_ms INTEGER NOT NULL,"
    " since_ms INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX case_update_next ON case_update (next_ms) WHERE next_ms > 0;"
    /* Documents that the courts' case management system has announced, but that could not be
     * fetched yet (store/court/court_documents_to_fetch.h). */
    "CREATE TABLE owed_paper ("
    " id INTEGER PRIMARY KEY,"
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " entry_code TEXT NOT NULL,"
    " entry_ms INTEGER NOT NULL,"
    " number TEXT NOT NULL,"
    " slot TEXT NOT NULL,"
    " name TEXT NOT NULL,"
    " kind TEXT NOT NULL,"
    " next_ms INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX owed_paper_of ON owed_paper (filed_id);"
    "CREATE INDEX owed_paper_next ON owed_paper (next_ms);";

/* See store/court/court_documents_to_fetch.h. */
const char schema_refused_papers[] =
    "ALTER TABLE owed_paper ADD COLUMN refusal TEXT NOT NULL DEFAULT '';";

/* See store/court/case_dispatch_row.h and skipped_event.h. */
const char schema_case_troubles[] =
    "ALTER TABLE case_feed ADD COLUMN failing_since_ms INTEGER NOT NULL DEFAULT 0;"
    "CREATE TABLE case_dispatch ("
    " filed_id INTEGER NOT NULL,"
    " item INTEGER NOT NULL,"
    " suit_id INTEGER NOT NULL,"
    " stage INTEGER NOT NULL,"
    " stage_ms INTEGER NOT NULL,"
    " note TEXT NOT NULL,"
    " PRIMARY KEY (filed_id, item)"
    ") STRICT;"
    "CREATE INDEX case_dispatch_of ON case_dispatch (suit_id, filed_id);"
    "CREATE TABLE skipped_event ("
    " name TEXT NOT NULL PRIMARY KEY,"
    " after_event INTEGER NOT NULL,"
    " suit_id INTEGER NOT NULL,"
    " state INTEGER NOT NULL,"
    " cause TEXT NOT NULL,"
    " changed_ms INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX skipped_event_of ON skipped_event (state, suit_id);"
    "CREATE INDEX skipped_event_age ON skipped_event (state, changed_ms);";

/* See store/court/case_feed_position.h. */
const char schema_case_feed_marks[] =
    "ALTER TABLE case_link ADD COLUMN is_declared_new INTEGER NOT NULL DEFAULT 0;"
    "CREATE TABLE case_feed_state ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " floor_event INTEGER NOT NULL,"
    " requested_event INTEGER,"
    " queue_key INTEGER NOT NULL,"
    " is_lost INTEGER NOT NULL,"
    " hold INTEGER NOT NULL"
    ") STRICT;"
    "INSERT INTO case_feed_state (id, floor_event, queue_key, is_lost, hold)"
    " SELECT id, after_event, after_event, 0, 0 FROM case_feed;"
    /* read_ms is 0 for a number that was read before an operator set the position. */
    "CREATE TABLE case_feed_number ("
    " seq INTEGER PRIMARY KEY,"
    " mark BLOB NOT NULL CHECK (length(mark) = 32),"
    " read_ms INTEGER NOT NULL"
    ") STRICT;"
    "CREATE TABLE case_feed_mark ("
    " mark BLOB NOT NULL PRIMARY KEY CHECK (length(mark) = 32)"
    ") STRICT, WITHOUT ROWID;";
