/* All rows of a bank or a court, from SQLite to PostgreSQL or back, and the comparison of the two.
 * One row at a time is in memory. Errors leave a line in *why, which repeats no stored value. */
#pragma once
#include "store/db/db.h"

enum { DB_MOVE_PROGRESS_ROWS = 1000 };

/* from and to are connections of their own, one to each engine, with the identity store joined. */
struct db_move {
    struct db *from, *to;
    void      *ctx;
    void (*progress)(void *ctx, uint64_t rows, uint64_t whole);
    struct buf *why;
};

/* Begins a transaction on both, so that nobody else writes. Neither connection is fit for other
 * writing afterwards. GZ_CONFLICT: their tables differ, or `from` is of a newer program. */
enum gz_err db_move_begin(const struct db_move *m);
/* Fills each store of `to` that nobody has used yet, without firing triggers. A used one stays as
 * it is and sets *was_used: a move that was killed after its commit has left it, if it compares
 * equal. */
enum gz_err db_move_copy(const struct db_move *m, bool *was_used);

struct db_compared {
    uint64_t tables, rows; /* of `from` */
};
/* Every value of every row. GZ_MISMATCH: *why names the first difference of each table. */
enum gz_err db_move_compare(const struct db_move *m, struct db_compared *out);

/* Commits `to`. Once the caller has noted that the data is there, db_move_leave ends the move: a
 * server that was left keeps a mark, since configurations on other machines may still name it. */
enum gz_err db_move_commit(const struct db_move *m);
enum gz_err db_move_leave(const struct db_move *m);
/* GZ_CONFLICT: db, a connection of its own, has that mark. */
enum gz_err db_move_check_not_left(struct db *db, struct buf *why);
