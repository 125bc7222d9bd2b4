/* Brings a database to this program's schema, and keeps older programs out of it.
 *
 * An older program would misread what a newer one has stored, and might show a wrong debt. So an
 * upgrade has two parts. The steps run first. They only add (schema_step.h), and the program before
 * them can still take over if the new one fails to start. A program that has started then marks the
 * database as served, after which the only way back is a backup. */
#pragma once
#include "store/db/schema.h"
#include "store/db/statement.h"

#define DB_NEWER_ADVICE \
    "数据库已由更新的 guzheng 使用，本版本会误读其中的数据：请装回新版本，" \
    "或按《升级与回退》用升级前的备份回退 (written by a newer guzheng)"

/* The version of this program: the number of steps. */
uint64_t    migration_newest(const struct db *db);
/* 0: an empty database. GZ_CORRUPT: tables, but none of ours. */
enum gz_err migration_version(struct db *db, uint64_t *version);
/* GZ_CONFLICT: a program with more steps or a higher format has served the database. GZ_CORRUPT: it
 * is empty, which a new one never is. */
enum gz_err migration_check(struct db *db);
/* Run what is missing, in one transaction. GZ_CONFLICT likewise. */
enum gz_err migration_run(struct db *db);
/* Locks out older programs from a bank's or a platform's database. It writes only the first time.
 * Call it outside a transaction. */
enum gz_err migration_mark_served(struct db *db);
