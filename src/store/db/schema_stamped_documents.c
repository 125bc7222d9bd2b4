#include "store/db/schema.h"

/* Documents that bear the bank's seal (stamped_document_pages.h). The large column comes last, so
 * that listing never reads it. */
const char schema_seals[] = "CREATE TABLE sealed_part ("
                            " id INTEGER PRIMARY KEY,"
                            " suit_id INTEGER NOT NULL REFERENCES suit (id),"
                            " text BLOB NOT NULL CHECK (length(text) = 32),"
                            " page INTEGER NOT NULL,"
                            " pages INTEGER NOT NULL,"
                            " state INTEGER NOT NULL CHECK (state BETWEEN 1 AND 7),"
                            " sheet INTEGER NOT NULL,"
                            " made_by INTEGER NOT NULL REFERENCES account (id),"
                            " made_ms INTEGER NOT NULL,"
                            " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32),"
                            " sealed BLOB NOT NULL,"
                            " UNIQUE (suit_id, text, page),"
                            " CHECK (page BETWEEN 0 AND pages)"
                            ") STRICT;"
                            "CREATE TABLE unfiled_seal ("
                            " suit_id INTEGER PRIMARY KEY REFERENCES suit (id)"
                            ") STRICT;";
