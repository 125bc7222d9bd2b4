#include "store/db/schema.h"

// clang-format off
/* Creates the queue of messages for customers (store/people/customer_message.h), and the tables
 * that track sending customers' evidence to courts
 * (store/litigation/customer_evidence_queued_for_court.h). */
const char schema_customer_phone[] =
    "CREATE TABLE customer_message ("
    " id INTEGER PRIMARY KEY,"
    " person BLOB NOT NULL CHECK (length(person) = 16),"
    " kind INTEGER NOT NULL,"
    " link TEXT NOT NULL,"
    " once TEXT NOT NULL,"
    " made_s INTEGER NOT NULL,"
    " until_s INTEGER NOT NULL,"
    " next_s INTEGER NOT NULL,"
    " tries INTEGER NOT NULL DEFAULT 0,"
    " UNIQUE (person, kind, once)"
    ") STRICT;"
    "CREATE INDEX customer_message_due ON customer_message (next_s, id);"
    "CREATE TABLE kept_evidence ("
    " uuid TEXT NOT NULL PRIMARY KEY,"
    " matter_id INTEGER NOT NULL REFERENCES matter (id)"
    ") STRICT, WITHOUT ROWID;"
    "CREATE TABLE kept_delivery ("
    " uuid TEXT NOT NULL,"
    " suit_id INTEGER NOT NULL,"
    " PRIMARY KEY (uuid, suit_id)"
    ") STRICT, WITHOUT ROWID;";

/* Creates the court's table of the encrypted evidence files that a plaintiff has provided for the
 * defendants (store/court/evidence_files_for_defendants.h). */
const char schema_kept_files[] =
    "CREATE TABLE kept_file ("
    " id INTEGER PRIMARY KEY,"
    " filed_id INTEGER NOT NULL,"
    " file_id INTEGER NOT NULL,"
    " certificate_id INTEGER NOT NULL,"
    " UNIQUE (filed_id, file_id)"
    ") STRICT;";
// clang-format on

/* Imported ledgers name customers too (person_loan.h). They have their own position in the feed, so
 * that those stored earlier are indexed without reading all other loans again. */
const char schema_ledger_customers[] =
    "ALTER TABLE person_feed ADD COLUMN after_ledger INTEGER NOT NULL DEFAULT 0;"
    "CREATE INDEX record_ledger ON record (id) WHERE kind = 'case.ledger';";

/* Staff's edits change a loan's customers too. Those stored earlier are indexed from the start. */
const char schema_edited_customers[] =
    "ALTER TABLE person_feed ADD COLUMN after_edit INTEGER NOT NULL DEFAULT 0;";
