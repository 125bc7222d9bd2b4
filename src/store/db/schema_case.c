#include "store/db/schema.h"

/* Later filings from before this step stay with the desk. */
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
