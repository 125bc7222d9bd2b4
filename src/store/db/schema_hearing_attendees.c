#include "store/db/schema.h"

/* Who attends each suit's hearings (store/litigation/hearing_goer.h). */
const char schema_hearing_attendees[] = "CREATE TABLE hearing_goer ("
                                        " loan_id INTEGER NOT NULL REFERENCES matter (id),"
                                        " suit TEXT NOT NULL,"
                                        " account_id INTEGER REFERENCES account (id),"
                                        " agent TEXT NOT NULL,"
                                        " chosen_for INTEGER NOT NULL,"
                                        " PRIMARY KEY (loan_id, suit)"
                                        ") STRICT, WITHOUT ROWID;";
