/* Reads the pages that any process has committed between two polls (wal_reader_poll_end_positions),
 * from SQLite's write-ahead log (WAL) and its index (https://sqlite.org/fileformat.html,
 * /walformat.html). Writing them in order over a copy taken at any time between the polls gives the
 * database as of the later poll. */
#pragma once
#include "store/db/db.h"

/* File metadata that changes with any write to the database file. {0} means none. */
struct db_file_stat {
    uint64_t inode, size, changed_s, changed_ns;
};
/* Reads the inode, size and modification time of the database file. GZ_IO: stat failed. */
enum gz_err db_file_stat_read(const char *path, struct db_file_stat *out);

/* The WAL position at a poll. The struct has no padding, so it can be compared and stored as
 * bytes. */
struct wal_end_position_at_poll {
    uint8_t             salt[8]; /* Changes whenever the WAL is reset. */
    uint64_t            frames;
    uint32_t            sum[2]; /* SQLite's checksum over the WAL's frames up to this position. */
    /* The database file's metadata. Set only if all WAL frames had been checkpointed. */
    struct db_file_stat stamp;
};

enum { WAL_TAIL_FILES = 2 }; /* The main database and its identity store. */

/* A reader of SQLite's write-ahead logs, with its own database connections. Not thread-safe. */
struct wal_reader;
/* Opens a reader for the write-ahead logs of db and of its identity database, which must exist. */
enum gz_err wal_reader_open(const struct db *db, struct wal_reader **out);
void        wal_reader_close(struct wal_reader **t); /* Use with DEFER. */

/* Reads the current end of both write-ahead logs, without blocking writers. The identity database's
 * position never lags behind the main database's. The data up to these positions stays readable
 * until wal_reader_end_poll, which must be called even after an error. */
enum gz_err wal_reader_poll_end_positions(struct wal_reader              *t,
                                          struct wal_end_position_at_poll out[WAL_TAIL_FILES]);
void        wal_reader_end_poll(struct wal_reader **t); /* Use with DEFER. */

/* The highest row IDs in the table of records and in the audit table. Rows are never deleted from
 * these tables, so an older copy of the database has lower IDs. */
struct db_highest_row_ids {
    uint64_t record_id, audit_id;
};
/* Reads the highest record ID and audit ID as of the last wal_reader_poll_end_positions. Call it
 * before wal_reader_end_poll. */
enum gz_err wal_reader_get_highest_row_ids(struct wal_reader *t, struct db_highest_row_ids *out);

enum wal_change_since_poll {
    WAL_UNCHANGED,
    WAL_GROWN,
    /* Some changes are no longer in the WAL, so the whole database file must be read. */
    WAL_HAS_GAP,
};
enum gz_err wal_reader_check_for_missed_changes(struct wal_reader *t, size_t database_index,
                                                const struct wal_end_position_at_poll *since,
                                                enum wal_change_since_poll            *out);

struct wal_visitor {
    void *ctx;
    /* Called for each database page. Page numbers start at 1. */
    enum gz_err (*on_page)(void *ctx, uint32_t number, struct bytes page);
    enum gz_err (*on_file_size)(void *ctx, uint64_t bytes); /* Called last, with the file's size. */
};
/* Visits the database pages changed after `since`, or all pages if that is NULL.
 * wal_reader_check_for_missed_changes must first have confirmed that the write-ahead log holds
 * those changes (WAL_GROWN). GZ_CORRUPT: the log's checksum is wrong, so discard the visited pages.
 */
enum gz_err wal_reader_visit_changed_pages(struct wal_reader *t, size_t database_index,
                                           const struct wal_end_position_at_poll *since,
                                           const struct wal_visitor              *v);
