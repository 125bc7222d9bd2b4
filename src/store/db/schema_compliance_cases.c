#include "store/db/schema.h"

// clang-format off
/* Creates the tables for compliance cases such as complaints and incidents
 * (store/people/procedure_row.h), for notices that the service ends (exit_customer.h), and for the
 * staff's deadlines (store/operation/work_item_deadline.h). */
const char schema_procedures[] =
    "CREATE TABLE procedure_case ("
    " number TEXT NOT NULL PRIMARY KEY,"
    " kind INTEGER NOT NULL,"
    " matter_id INTEGER NOT NULL,"
    " person TEXT NOT NULL,"
    " state INTEGER NOT NULL,"
    " ended_s INTEGER NOT NULL,"
    " stopped_s INTEGER NOT NULL,"
    " fund_fen INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX procedure_by_end ON procedure_case (kind, ended_s, number);"
    "CREATE INDEX procedure_by_stop ON procedure_case (stopped_s);"
    "CREATE INDEX procedure_by_matter ON procedure_case (matter_id);"
    "CREATE TABLE procedure_step ("
    " number TEXT NOT NULL,"
    " record_id INTEGER NOT NULL,"
    " PRIMARY KEY (number, record_id)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE TABLE exit_customer ("
    " person BLOB NOT NULL PRIMARY KEY,"
    " sent_day INTEGER NOT NULL,"
    " told_day INTEGER NOT NULL"
    ") STRICT, WITHOUT ROWID;"
    "CREATE TABLE work_due ("
    " list TEXT NOT NULL,"
    " item TEXT NOT NULL,"
    " what TEXT NOT NULL,"
    " matter_id INTEGER NOT NULL,"
    " roles INTEGER NOT NULL,"
    " due_s INTEGER NOT NULL,"
    " has_hour INTEGER NOT NULL,"
    " PRIMARY KEY (list, item)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE INDEX work_due_by_time ON work_due (due_s, list, item);";
// clang-format on
