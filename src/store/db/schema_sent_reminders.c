#include "store/db/schema.h"

/* When each reminder was last sent (store/litigation/sent_reminder.h). */
const char schema_reminders[] = "CREATE TABLE reminder_mark ("
                                " reader TEXT NOT NULL,"
                                " duty TEXT NOT NULL,"
                                " at_s INTEGER NOT NULL,"
                                " PRIMARY KEY (reader, duty)"
                                ") STRICT, WITHOUT ROWID;";
