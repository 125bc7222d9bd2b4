#include "store/db/schema.h"

/* Requests to waive a right (store/litigation/rights_waiver_request.h). */
const char schema_waivers[] = "CREATE TABLE waiver ("
                              " id INTEGER PRIMARY KEY,"
                              " record TEXT NOT NULL UNIQUE,"
                              " matter_id INTEGER NOT NULL REFERENCES matter (id),"
                              " asked_by INTEGER NOT NULL REFERENCES account (id),"
                              " state INTEGER NOT NULL CHECK (state BETWEEN 1 AND 4)"
                              ") STRICT;"
                              "CREATE INDEX waiver_waiting ON waiver (id) WHERE state = 1;";
