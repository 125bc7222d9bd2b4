/* What the list of last days keeps of each loan. */
#include "store/db/schema.h"

/* kept_life.h. Loans without a drawdown were not looked at before. */
const char schema_kept_lives[] =
    "CREATE TABLE kept_life ("
    " place INTEGER PRIMARY KEY,"
    " loan_id INTEGER NOT NULL UNIQUE REFERENCES matter (id),"
    " has_failed INTEGER NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "INSERT OR IGNORE INTO loan_look SELECT DISTINCT matter_id, 1, 1 FROM record"
    " WHERE kind IN ('loan.notice', 'loan.status', 'case.event');";
