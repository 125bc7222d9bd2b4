#include "store/db/schema.h"

/* Creates the tables for the list of documents in each suit's case file, and for downloads of those
 * documents (store/court/case_file_documents.h, clerk_case_file_downloads.h). */
const char schema_file_lists[] =
    "CREATE TABLE file_list ("
    " filed_id INTEGER PRIMARY KEY REFERENCES filed (id),"
    " changes INTEGER NOT NULL,"
    " listed INTEGER NOT NULL,"
    " failed_ms INTEGER NOT NULL,"
    " next_ms INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX file_list_behind ON file_list (next_ms, filed_id) WHERE listed < changes;"
    /* One document in a suit's case file. The columns `name` and `note` are encrypted with the key
     * of the organisation that filed the suit. */
    "CREATE TABLE file_item ("
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " number INTEGER NOT NULL CHECK (number > 0),"
    " origin TEXT NOT NULL,"
    " slot TEXT NOT NULL,"
    " upload_id INTEGER NOT NULL REFERENCES upload (id),"
    " submitter INTEGER NOT NULL,"
    " evidence INTEGER NOT NULL,"
    " is_restricted INTEGER NOT NULL,"
    " lacks_mark INTEGER NOT NULL DEFAULT 0,"
    " is_struck INTEGER NOT NULL,"
    " state INTEGER NOT NULL,"
    " added_ms INTEGER NOT NULL,"
    " changed_ms INTEGER NOT NULL,"
    " next_ms INTEGER NOT NULL,"
    " manual_ms INTEGER NOT NULL,"
    " name BLOB NOT NULL,"
    " note BLOB,"
    " PRIMARY KEY (filed_id, number)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX file_item_upload ON file_item (upload_id);"
    "CREATE INDEX file_item_due ON file_item (next_ms, filed_id, number)"
    " WHERE state IN (1, 3) AND is_struck = 0;"
    "CREATE INDEX file_item_manual ON file_item (filed_id, manual_ms)"
    " WHERE state IN (3, 4) AND is_struck = 0;"
    "CREATE TABLE fetched_paper ("
    " filed_id INTEGER NOT NULL REFERENCES filed (id),"
    " sm3 BLOB NOT NULL CHECK (length(sm3) = 32),"
    " PRIMARY KEY (filed_id, sm3)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE TABLE file_download ("
    " id INTEGER PRIMARY KEY,"
    " token TEXT NOT NULL UNIQUE,"
    " account TEXT NOT NULL,"
    " made_ms INTEGER NOT NULL,"
    " is_whole INTEGER NOT NULL,"
    " state INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX file_download_of ON file_download (account, state);"
    "CREATE INDEX file_download_made ON file_download (made_ms);"
    "CREATE TABLE file_download_item ("
    " download_id INTEGER NOT NULL REFERENCES file_download (id) ON DELETE CASCADE,"
    " filed_id INTEGER NOT NULL,"
    " number INTEGER NOT NULL,"
    " PRIMARY KEY (download_id, filed_id, number)"
    ") STRICT, WITHOUT ROWID;";

/* SQLite reads a row for each entry of a partial index, unless the index also has the columns of
 * its condition. The clerks' list of cases counts the entries of every case that awaits an import.
 */
const char schema_import_index[] =
    "-- outdates file_item_manual\n"
    "CREATE INDEX file_item_import ON file_item (filed_id, manual_ms, state, is_struck)"
    " WHERE state IN (3, 4) AND is_struck = 0;";
