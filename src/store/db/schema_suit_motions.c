#include "store/db/schema.h"

#define RECORD_MOTION_CHANGE(name, event)                                                          \
    "CREATE TRIGGER " name " AFTER " event " ON motion BEGIN"                                      \
    " INSERT INTO loan_change (place, matter_id)"                                                  \
    " SELECT (SELECT coalesce(max(place), 0) + 1 FROM loan_change), matter_id FROM suit"           \
    " WHERE id = NEW.suit_id ON CONFLICT (matter_id) DO UPDATE SET place = excluded.place; END;"

/* Creates the table of the bank's motions in existing suits (motion_row.h). The large columns come
 * last, so that queries that only count motions need not read them. */
// clang-format off
const char schema_motions[] =
    "CREATE TABLE motion ("
    " id INTEGER PRIMARY KEY,"
    " suit_id INTEGER NOT NULL REFERENCES suit (id),"
    " reference TEXT NOT NULL UNIQUE,"
    " kind TEXT NOT NULL,"
    " state INTEGER NOT NULL CHECK (state BETWEEN 1 AND 7),"
    " version INTEGER NOT NULL,"
    " turn INTEGER NOT NULL,"
    " drafted_by INTEGER NOT NULL REFERENCES account (id),"
    " drafted_ms INTEGER NOT NULL,"
    " changed_ms INTEGER NOT NULL,"
    " content BLOB NOT NULL CHECK (length(content) = 32),"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
    " story BLOB NOT NULL,"
    " sealed BLOB NOT NULL"
    ") STRICT;"
    "CREATE INDEX motion_suit ON motion (suit_id);"
    "CREATE INDEX motion_unsent ON motion (id) WHERE state <= 4;"
    RECORD_MOTION_CHANGE("motion_added", "INSERT")
    RECORD_MOTION_CHANGE("motion_set", "UPDATE");
// clang-format on
