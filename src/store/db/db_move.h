/* Copies all rows of a bank or court from SQLite to PostgreSQL or back, and compares the two
 * databases. Only one row is in memory at a time. An error adds a line to *why, which never quotes
 * stored data. */
#pragma once
#include "store/db/db.h"

enum { DB_MOVE_PROGRESS_ROWS = 1000 };

/* Describes a move between SQLite and PostgreSQL. `from` and `to` are dedicated connections, one to
 * each engine, with the identity database attached. */
struct db_move {
    struct db *from, *to;
    void      *ctx;
    void (*progress)(void *ctx, uint64_t rows, uint64_t total_rows);
    struct buf *why;
};

/* Begins a transaction on both databases, which blocks other writers. Neither connection may be
 * used for other writes afterwards. GZ_CONFLICT: the tables differ, or a newer program has upgraded
 * `from`. */
enum gz_err db_move_begin(const struct db_move *m);
/* Copies both databases (business data and identity data) to the target, without firing triggers. A
 * database that already has rows on the target, as after an interrupted run, is skipped, and
 * *target_had_data is set. */
enum gz_err db_move_copy_rows(const struct db_move *m, bool *target_had_data);

struct db_comparison_totals {
    uint64_t tables, rows; /* The numbers of tables and rows in the source database. */
};
/* Compares every value of every row. GZ_MISMATCH: *why names the first difference in each table. */
enum gz_err db_move_compare(const struct db_move *m, struct db_comparison_totals *out);

/* Commits the copied data in the target database. The caller must then record the data's new
 * location and call db_move_mark_source_abandoned, which stops other machines from using an old
 * PostgreSQL database. */
enum gz_err db_move_commit(const struct db_move *m);
enum gz_err db_move_mark_source_abandoned(const struct db_move *m);
/* Returns GZ_CONFLICT if the data has been moved out of this PostgreSQL database. db must be a
 * dedicated connection. */
enum gz_err db_move_check_not_left(struct db *db, struct buf *why);
