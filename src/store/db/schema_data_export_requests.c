#include "store/db/schema.h"

// clang-format off
/* Creates the tables for requests to export personal data (store/people/data_export_request.h), and
 * for past actions that later permission checks depend on (sensitive_action_log.h). */
const char schema_exports[] =
    "CREATE TABLE export_request ("
    " id INTEGER PRIMARY KEY,"
    " kind INTEGER NOT NULL,"
    " purpose INTEGER NOT NULL,"
    " state INTEGER NOT NULL,"
    " loans_n INTEGER NOT NULL,"
    " rows_n INTEGER NOT NULL,"
    " asked_by INTEGER NOT NULL,"
    " asked_s INTEGER NOT NULL,"
    " decided_by INTEGER NOT NULL DEFAULT 0,"
    " decided_s INTEGER NOT NULL DEFAULT 0,"
    " ended_s INTEGER NOT NULL DEFAULT 0,"
    " unit TEXT NOT NULL,"
    " selection TEXT NOT NULL"
    ") STRICT;"
    "CREATE INDEX export_request_asked ON export_request (asked_s);"
    "CREATE TABLE guarded_act ("
    " id INTEGER PRIMARY KEY,"
    " act TEXT NOT NULL,"
    " account_id INTEGER NOT NULL,"
    " thing TEXT NOT NULL,"
    " at_s INTEGER NOT NULL"
    ") STRICT;"
    "CREATE INDEX guarded_act_thing ON guarded_act (act, thing, at_s);";
// clang-format on
