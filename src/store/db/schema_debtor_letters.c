#include "store/db/schema.h"

/* Letters to debtors (store/litigation/debtor_notice_letter_table.h). */
const char schema_notice_letters[] =
    "CREATE TABLE notice_letter ("
    " id INTEGER PRIMARY KEY,"
    " matter_id INTEGER NOT NULL REFERENCES matter (id),"
    " number TEXT NOT NULL UNIQUE,"
    " state INTEGER NOT NULL CHECK (state BETWEEN 1 AND 6),"
    " since_day INTEGER NOT NULL,"
    " seen INTEGER NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX notice_letter_matter ON notice_letter (matter_id);"
    "CREATE INDEX notice_letter_state ON notice_letter (state, since_day);";
