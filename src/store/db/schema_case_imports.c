#include "store/db/schema.h"

/* See store/litigation/case_import_row.h. */
const char schema_case_imports[] =
    "CREATE TABLE case_import ("
    " id INTEGER PRIMARY KEY,"
    " state INTEGER NOT NULL DEFAULT 0 CHECK (state BETWEEN 0 AND 4),"
    " asked_by INTEGER NOT NULL REFERENCES account (id),"
    " asked_ms INTEGER NOT NULL,"
    " decided_by INTEGER NOT NULL DEFAULT 0,"
    " total INTEGER NOT NULL,"
    " imported INTEGER NOT NULL DEFAULT 0,"
    " existing INTEGER NOT NULL DEFAULT 0,"
    " refused INTEGER NOT NULL DEFAULT 0,"
    " lender TEXT NOT NULL,"
    " sub_branch TEXT NOT NULL,"
    " reason TEXT NOT NULL DEFAULT ''"
    ") STRICT;"
    "CREATE INDEX case_import_state ON case_import (state, id);"
    "CREATE TABLE case_import_file ("
    " import_id INTEGER PRIMARY KEY REFERENCES case_import (id),"
    " wrapped_key BLOB NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT;";

/* See store/litigation/case_import_row.h. An earlier release deletes an import's parts too, through
 * the cascade. */
const char schema_import_parts[] =
    "ALTER TABLE case_import ADD COLUMN kind TEXT NOT NULL DEFAULT '';"
    "ALTER TABLE case_import ADD COLUMN changed INTEGER NOT NULL DEFAULT 0;"
    "ALTER TABLE case_import ADD COLUMN overtaken INTEGER NOT NULL DEFAULT 0;"
    "CREATE TABLE case_import_part ("
    " id INTEGER PRIMARY KEY,"
    " import_id INTEGER NOT NULL REFERENCES case_import_file (import_id) ON DELETE CASCADE,"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX case_import_part_import ON case_import_part (import_id, id);"
    "CREATE TABLE case_import_rest ("
    " import_id INTEGER PRIMARY KEY REFERENCES case_import (id),"
    " kept_ms INTEGER NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX case_import_rest_kept ON case_import_rest (kept_ms);"
    "CREATE TABLE import_choice ("
    " id INTEGER PRIMARY KEY,"
    " headings BLOB NOT NULL UNIQUE,"
    " sealed BLOB NOT NULL"
    ") STRICT;";

/* See store/litigation/case_number_index.h. */
const char schema_case_numbers[] = "CREATE TABLE case_number ("
                                   " number BLOB NOT NULL CHECK (length(number) = 32),"
                                   " loan_id INTEGER NOT NULL REFERENCES matter (id),"
                                   " is_entered INTEGER NOT NULL CHECK (is_entered IN (0, 1)),"
                                   " since_ms INTEGER NOT NULL,"
                                   " PRIMARY KEY (number, loan_id, is_entered)"
                                   ") STRICT, WITHOUT ROWID;"
                                   "CREATE INDEX case_number_loan ON case_number (loan_id);";
