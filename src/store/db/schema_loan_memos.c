#include "store/db/schema.h"

/* See store/litigation/loan_memo_table.h. */
const char schema_loan_memos[] = "CREATE TABLE loan_memo ("
                                 " id INTEGER PRIMARY KEY,"
                                 " matter_id INTEGER NOT NULL REFERENCES matter (id),"
                                 " written_by INTEGER NOT NULL REFERENCES account (id),"
                                 " written_ms INTEGER NOT NULL,"
                                 " sealed BLOB"
                                 ") STRICT;"
                                 "CREATE INDEX loan_memo_matter ON loan_memo (matter_id);";
