#include "store/db/schema.h"

/* The audit log (store/people/audit_line.h). The columns after `json` repeat some of its fields for
 * searching. */
const char schema_audit_lines[] =
    "CREATE TABLE audit_line ("
    " id INTEGER PRIMARY KEY,"
    " hash BLOB NOT NULL,"
    " json TEXT NOT NULL,"
    " day INTEGER NOT NULL,"
    " actor TEXT NOT NULL,"
    " act TEXT NOT NULL,"
    " subject TEXT NOT NULL"
    ") STRICT;"
    "CREATE INDEX audit_line_day ON audit_line (day, id);"
    "CREATE INDEX audit_line_actor ON audit_line (actor, day, id);"
    "CREATE INDEX audit_line_act ON audit_line (act, day, id);"
    "CREATE INDEX audit_line_actor_act ON audit_line (actor, act, day, id);"
    "CREATE INDEX audit_line_subject ON audit_line (subject, day, id);"
    "CREATE TRIGGER audit_line_stays BEFORE UPDATE ON audit_line"
    " BEGIN SELECT RAISE(ABORT, 'audit is only added to'); END;"
    "CREATE TRIGGER audit_line_remains BEFORE DELETE ON audit_line"
    " BEGIN SELECT RAISE(ABORT, 'audit is only added to'); END;";
