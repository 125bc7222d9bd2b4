#include "store/db/schema.h"

/* Creates the one-row table that says how far the log of changes since the last backup has been
 * written (store/operation/incremental_backup_position.h). Only PostgreSQL installations write the
 * row. */
const char schema_journal_position[] = "CREATE TABLE journal_position ("
                                       " id INTEGER PRIMARY KEY CHECK (id = 1),"
                                       " number INTEGER NOT NULL CHECK (number > 0),"
                                       " link BLOB NOT NULL CHECK (length(link) = 16),"
                                       " synced INTEGER NOT NULL CHECK (synced >= 0)"
                                       ") STRICT;";
