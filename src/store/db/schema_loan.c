#include "store/db/schema.h"

/* joined_matter.h */
const char schema_one_loan[] = "CREATE TABLE joined_matter ("
                               " matter_id INTEGER PRIMARY KEY REFERENCES matter (id),"
                               " loan_id INTEGER NOT NULL REFERENCES matter (id),"
                               " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
                               " CHECK (matter_id <> loan_id)"
                               ") STRICT;"
                               "CREATE INDEX joined_matter_loan ON joined_matter (loan_id);";
