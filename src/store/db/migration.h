/* Brings a database to this program's schema. */
#pragma once
#include "store/db/schema.h"
#include "store/db/statement.h"

/* The version of this program: the number of steps. */
uint64_t    migration_newest(const struct db *db);
/* 0: an empty database. GZ_CORRUPT: tables, but none of ours. */
enum gz_err migration_version(struct db *db, uint64_t *version);
/* May this program use it? Also one of a newer program, until a step has dropped what this one
 * needs (schema_step.h): GZ_CONFLICT. GZ_CORRUPT: it is empty, which a new one never is. */
enum gz_err migration_check(struct db *db);
/* Run what is missing, in one transaction. GZ_CONFLICT likewise. */
enum gz_err migration_run(struct db *db);
