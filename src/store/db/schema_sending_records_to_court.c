#include "store/db/schema.h"

/* Creates the table that tracks how far each sued loan's records have been sent to the court
 * (store/litigation/progress_of_sending_records_to_court.h). */
const char schema_record_deliveries[] = "CREATE TABLE record_delivery ("
                                        " filing_id INTEGER PRIMARY KEY REFERENCES filing (id),"
                                        " version INTEGER NOT NULL,"
                                        " loan_size INTEGER NOT NULL,"
                                        " due_s INTEGER NOT NULL,"
                                        " delivered_id INTEGER NOT NULL,"
                                        " delivered_s INTEGER NOT NULL,"
                                        " tally_id INTEGER NOT NULL,"
                                        " audited TEXT NOT NULL,"
                                        " failing_s INTEGER NOT NULL,"
                                        " fault TEXT NOT NULL"
                                        ") STRICT;"
                                        "CREATE INDEX record_delivery_failing"
                                        " ON record_delivery (failing_s) WHERE failing_s > 0;";
