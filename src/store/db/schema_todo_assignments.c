#include "store/db/schema.h"

/* Who was assigned each to-do item, and who has seen it (store/litigation/todo_assignment.h). */
const char schema_todo_assignments[] = "CREATE TABLE duty_handover ("
                                       " loan_id INTEGER NOT NULL REFERENCES matter (id),"
                                       " code TEXT NOT NULL,"
                                       " account_id INTEGER REFERENCES account (id),"
                                       " PRIMARY KEY (loan_id, code)"
                                       ") STRICT, WITHOUT ROWID;"
                                       "CREATE TABLE duty_look ("
                                       " loan_id INTEGER NOT NULL REFERENCES matter (id),"
                                       " code TEXT NOT NULL,"
                                       " last_day INTEGER NOT NULL,"
                                       " urgency INTEGER NOT NULL,"
                                       " account_id INTEGER NOT NULL REFERENCES account (id),"
                                       " PRIMARY KEY (loan_id, code, last_day, urgency, account_id)"
                                       ") STRICT, WITHOUT ROWID;";

/* Creates the table of hand-overs of suits from one bank officer to another
 * (store/litigation/suit_handover.h). */
const char schema_suit_handovers[] =
    "CREATE TABLE suit_handover ("
    " id INTEGER PRIMARY KEY,"
    " suit_id INTEGER NOT NULL REFERENCES suit (id),"
    " from_account INTEGER NOT NULL REFERENCES account (id),"
    " to_account INTEGER NOT NULL REFERENCES account (id),"
    " by_account INTEGER NOT NULL REFERENCES account (id),"
    " at_ms INTEGER NOT NULL,"
    " reason TEXT NOT NULL"
    ") STRICT;"
    "CREATE INDEX suit_handover_suit ON suit_handover (suit_id, id);";
