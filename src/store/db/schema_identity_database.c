#include <assert.h>

#include "base/err.h"
#include "store/db/schema.h"

/* Creates the separate database for encrypted identity data. Its row IDs are independent of loan
 * IDs, and so reveal nothing about the loans. The table `swept` holds the progress of the start-up
 * scan for orphaned rows. */
static const char identity_1[] =
    "CREATE TABLE identity_matter ("
    " id INTEGER PRIMARY KEY,"
    " link BLOB NOT NULL CHECK (length(link) = 16),"
    " wrapped_key BLOB NOT NULL CHECK (length(wrapped_key) BETWEEN 1 AND 128),"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"
    "CREATE TABLE identity_part ("
    " id INTEGER PRIMARY KEY,"
    " link BLOB NOT NULL CHECK (length(link) = 16),"
    " sealed BLOB NOT NULL,"
    " row_sum BLOB NOT NULL CHECK (length(row_sum) = 32)"
    ") STRICT;"
    "CREATE TABLE swept ("
    " id INTEGER PRIMARY KEY CHECK (id = 1),"
    " matter_id INTEGER NOT NULL CHECK (matter_id >= 0),"
    " part_id INTEGER NOT NULL CHECK (part_id >= 0)"
    ") STRICT;"
    "INSERT INTO swept VALUES (1, 0, 0);" CREATE_VAULT_STATE;

/* Creates a table that lists the orphaned rows of the identity database, which no loan or record
 * refers to, and when each was first noticed. The column `kind` names the row's table: 1
 * identity_matter, 2 identity_part. */
static const char identity_2[] = "CREATE TABLE orphan ("
                                 " kind INTEGER NOT NULL CHECK (kind IN (1, 2)),"
                                 " row_id INTEGER NOT NULL,"
                                 " since_ms INTEGER NOT NULL,"
                                 " PRIMARY KEY (kind, row_id)"
                                 ") STRICT, WITHOUT ROWID;";

static const char *const identity_steps[] = {identity_1, identity_2};

static_assert(DB_IDENTITY_APPLICATION_ID == 1197099332, "the same number twice");

const struct schema schema_identity = {"PRAGMA application_id = 1197099332",
                                       DB_IDENTITY_APPLICATION_ID,
                                       COUNT_OF(identity_steps),
                                       identity_steps,
                                       2,
                                       0};
