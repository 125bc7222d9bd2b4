#include "store/db/schema.h"

/* Creates the table in which a court keeps a sued loan's records, one row for each batch received
 * (store/court/loan_evidence_batches_held_by_court.h). The column `sealed` is encrypted with the
 * key of the organisation that filed the suit. */
const char schema_record_parts[] = "CREATE TABLE record_part ("
                                   " id INTEGER PRIMARY KEY,"
                                   " filed_id INTEGER NOT NULL REFERENCES filed (id),"
                                   " upload_id INTEGER REFERENCES upload (id),"
                                   " at_ms INTEGER NOT NULL,"
                                   " sealed BLOB NOT NULL,"
                                   " UNIQUE (upload_id, filed_id)"
                                   ") STRICT;"
                                   "CREATE INDEX record_part_of ON record_part (filed_id, id);"
                                   "CREATE TABLE record_watch ("
                                   " filed_id INTEGER PRIMARY KEY REFERENCES filed (id),"
                                   " result INTEGER NOT NULL,"
                                   " place INTEGER NOT NULL"
                                   ") STRICT;";
