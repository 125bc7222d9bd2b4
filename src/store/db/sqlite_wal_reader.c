#include "store/db/sqlite_wal_reader.h"

#include <endian.h>
#include <fcntl.h>
#include <stdatomic.h>
#include <stdlib.h>
#include <sys/stat.h>

#include "host/file.h"
#include "host/host.h"
#include "store/db/sql_query_helpers.h"

enum {
    LOG_HEAD_SIZE = 32,
    LOG_SUM_AT = 24,
    FRAME_HEAD_SIZE = 24,
    /* The checksummed part of a frame header: the page number and the database size after a
     * commit. */
    FRAME_SUMMED_SIZE = 8,
    FRAME_SUM_AT = 16,
    INDEX_REGION_SIZE = 32 * 1024,
    INDEX_WAIT_MS = 2000,
    READ_SIZE = 512 * 1024,
};

/* The header of the WAL index (the -shm file), in this machine's byte order. */
struct wal_index_header {
    uint32_t version, unused, changes;
    uint8_t  is_ready, sums_big_endian;
    uint16_t page_size;
    uint32_t frames, pages, sum[2];
    uint8_t  salt[8];
    uint32_t own_sum[2];
};
struct wal_index_file_start {
    /* Two copies of the WAL index header, which differ only during an update. */
    struct wal_index_header headers[2];
    uint32_t                checkpointed_frames; /* The number of frames already checkpointed. */
};
static_assert(sizeof(struct wal_index_file_start) == 100, "as SQLite has it");

struct wal_monitored_database {
    struct db              *db;
    /* SQLite's own handle of the database file. Opening and closing a second descriptor of that
     * file would release SQLite's file locks. */
    sqlite3_file           *file;
    int                     wal_fd;
    size_t                  page_size;
    /* An open read transaction. It stops SQLite from checkpointing write-ahead log frames beyond
     * those that the last poll saw. */
    struct statement        read_transaction;
    struct wal_index_header index_header;
    uint32_t                checkpointed_frames;
    struct db_file_stat     stamp;
};
struct wal_reader {
    struct wal_monitored_database files[WAL_TAIL_FILES];
    uint8_t                       buffer[READ_SIZE];
};

enum gz_err db_file_stat_read(const char *path, struct db_file_stat *out)
{
    struct stat s;
    if (stat(path, &s) != 0) return GZ_IO;
    *out = (struct db_file_stat){s.st_ino, (uint64_t)s.st_size, (uint64_t)s.st_mtim.tv_sec,
                                 (uint64_t)s.st_mtim.tv_nsec};
    return GZ_OK;
}

/* --- opening and closing the write-ahead log reader ------------------------------------------- */

static enum gz_err open_wal_of_database(struct wal_monitored_database *f)
{
    sqlite3 *c = f->db->c;
    DB_FIRST_ROW(q, f->db, "PRAGMA page_size");
    f->page_size = (size_t)column_u64(&q, 0);
    TRY(db_error(f->db, sqlite3_file_control(c, "main", SQLITE_FCNTL_FILE_POINTER, &f->file)));
    return file_open(sqlite3_filename_wal(sqlite3_db_filename(c, "main")), O_RDONLY, 0, &f->wal_fd);
}

enum gz_err wal_reader_open(const struct db *db, struct wal_reader **out)
{
    DEFER(wal_reader_close) struct wal_reader *t = calloc(1, sizeof *t);
    if (t == NULL) return GZ_MEMORY;
    assert(db->identity != NULL);
    t->files[0].wal_fd = t->files[1].wal_fd = -1;
    TRY(db_open_beside(db, &t->files[0].db));
    t->files[1].db = t->files[0].db->identity;
    for (size_t i = 0; i < WAL_TAIL_FILES; i++) TRY(open_wal_of_database(&t->files[i]));
    *out = t;
    t = NULL;
    return GZ_OK;
}

void wal_reader_close(struct wal_reader **t)
{
    if (*t == NULL) return;
    for (size_t i = 0; i < WAL_TAIL_FILES; i++) file_close(&(*t)->files[i].wal_fd);
    db_close(&(*t)->files[0].db);
    free(*t);
    *t = NULL;
}

/* --- finding the current end of the write-ahead log ------------------------------------------- */

/* Copies the header of SQLite's shared WAL index, and returns whether the copy is consistent.
 * SQLite keeps the header twice and updates the second copy first, so the two must be equal. */
static bool copy_wal_index_header(const volatile struct wal_index_file_start *shared,
                                  struct wal_monitored_database              *f)
{
    f->index_header = shared->headers[0];
    atomic_thread_fence(memory_order_seq_cst);
    f->checkpointed_frames = shared->checkpointed_frames;
    atomic_thread_fence(memory_order_seq_cst);
    const struct wal_index_header second = shared->headers[1];
    /* More checkpointed frames than frames means that SQLite is resetting the WAL. */
    if (f->checkpointed_frames > f->index_header.frames)
        f->checkpointed_frames = f->index_header.frames;
    return f->index_header.is_ready && memcmp(&f->index_header, &second, sizeof second) == 0;
}

static enum gz_err poll_wal_position(struct wal_monitored_database   *f,
                                     struct wal_end_position_at_poll *out)
{
    volatile void *shared = NULL;
    const int64_t  end = clock_monotonic_ms() + INDEX_WAIT_MS;
    TRY(statement_read(f->db, "SELECT max(version) FROM migration", &f->read_transaction));
    TRY(statement_row(&f->read_transaction));
    TRY(db_error(f->db, f->file->pMethods->xShmMap(f->file, 0, INDEX_REGION_SIZE, 0, &shared)));
    if (shared == NULL) return GZ_IO;
    while (!copy_wal_index_header(shared, f))
        if (sqlite3_sleep(1) >= 0 && clock_monotonic_ms() > end) return GZ_BUSY;
    TRY(db_file_stat_read(sqlite3_db_filename(f->db->c, "main"), &f->stamp));
    *out = (struct wal_end_position_at_poll){
        .frames = f->index_header.frames, .sum = {f->index_header.sum[0], f->index_header.sum[1]}};
    memcpy(out->salt, f->index_header.salt, sizeof out->salt);
    if (f->checkpointed_frames == f->index_header.frames) out->stamp = f->stamp;
    return GZ_OK;
}

/* Reads the current end of the write-ahead logs of the main database and of the identity database.
 * Writers commit to the identity database first. It is therefore read last, so that it is never
 * older than the main one. */
enum gz_err wal_reader_poll_end_positions(struct wal_reader              *t,
                                          struct wal_end_position_at_poll out[WAL_TAIL_FILES])
{
    for (size_t i = 0; i < WAL_TAIL_FILES; i++) TRY(poll_wal_position(&t->files[i], &out[i]));
    return GZ_OK;
}

enum gz_err wal_reader_get_highest_row_ids(struct wal_reader *t, struct db_highest_row_ids *out)
{
    static const char sql[] = "SELECT (SELECT coalesce(max(id), 0) FROM record),"
                              " (SELECT coalesce(max(id), 0) FROM audit)";
    DB_FIRST_ROW(q, t->files[0].db, sql);
    *out = (struct db_highest_row_ids){column_u64(&q, 0), column_u64(&q, 1)};
    return GZ_OK;
}

void wal_reader_end_poll(struct wal_reader **t)
{
    for (size_t i = 0; i < WAL_TAIL_FILES; i++) statement_end(&(*t)->files[i].read_transaction);
}

static uint64_t wal_frame_offset(const struct wal_monitored_database *f, uint64_t frames_before)
{
    return LOG_HEAD_SIZE + frames_before * (FRAME_HEAD_SIZE + f->page_size);
}

/* Reads the running checksum that the WAL stores after this many frames. */
static enum gz_err read_wal_checksum(const struct wal_monitored_database *f, uint64_t frames,
                                     uint32_t out[2])
{
    uint8_t        sum[8];
    const uint64_t at = frames == 0 ? LOG_SUM_AT : wal_frame_offset(f, frames - 1) + FRAME_SUM_AT;
    if (file_read_all(f->wal_fd, sum, sizeof sum, at) != GZ_OK) return GZ_IO;
    out[0] = read_be32(sum);
    out[1] = read_be32(sum + 4);
    return GZ_OK;
}

static bool is_same_wal_generation(const struct wal_monitored_database   *f,
                                   const struct wal_end_position_at_poll *since)
{
    return since->frames > 0 && memcmp(since->salt, f->index_header.salt, sizeof since->salt) == 0;
}

/* Finds out whether the write-ahead log (WAL) still holds all changes made after `since`. After a
 * reset of the WAL, that is true only if the database file has not been modified. */
enum gz_err wal_reader_check_for_missed_changes(struct wal_reader *t, size_t database_index,
                                                const struct wal_end_position_at_poll *since,
                                                enum wal_change_since_poll            *out)
{
    const struct wal_monitored_database *f = &t->files[database_index];
    uint32_t                             sum[2] = {f->index_header.sum[0], f->index_header.sum[1]};
    *out = WAL_HAS_GAP;
    if (!is_same_wal_generation(f, since)) {
        if (memcmp(&since->stamp, &f->stamp, sizeof f->stamp) == 0)
            *out = f->index_header.frames == 0 ? WAL_UNCHANGED : WAL_GROWN;
        return GZ_OK;
    }
    if (since->frames > f->index_header.frames) return GZ_OK;
    if (since->frames < f->index_header.frames) TRY(read_wal_checksum(f, since->frames, sum));
    if (memcmp(sum, since->sum, sizeof sum) == 0)
        *out = since->frames == f->index_header.frames ? WAL_UNCHANGED : WAL_GROWN;
    return GZ_OK;
}

/* --- reading changed database pages ----------------------------------------------------------- */

static void update_wal_checksum(const struct wal_monitored_database *f, struct bytes b,
                                uint32_t sum[2])
{
    const bool is_big = f->index_header.sums_big_endian;
    uint32_t   first = sum[0], second = sum[1], words[2];
    for (size_t at = 0; at < b.n; at += sizeof words) {
        memcpy(words, b.p + at, sizeof words);
        first += (is_big ? be32toh(words[0]) : le32toh(words[0])) + second;
        second += (is_big ? be32toh(words[1]) : le32toh(words[1])) + first;
    }
    sum[0] = first;
    sum[1] = second;
}

static enum gz_err visit_wal_frames(const struct wal_monitored_database *f,
                                    uint8_t buffer[READ_SIZE], uint64_t first_frame,
                                    const struct wal_visitor *v)
{
    const size_t size = FRAME_HEAD_SIZE + f->page_size;
    uint32_t     sum[2];
    if (first_frame == f->index_header.frames) return GZ_OK;
    TRY(read_wal_checksum(f, first_frame, sum));
    while (first_frame < f->index_header.frames) {
        const uint64_t left = f->index_header.frames - first_frame;
        const size_t   n = left < READ_SIZE / size ? (size_t)left : READ_SIZE / size;
        if (file_read_all(f->wal_fd, buffer, n * size, wal_frame_offset(f, first_frame)) != GZ_OK)
            return GZ_IO;
        for (const uint8_t *frame = buffer; frame < buffer + n * size; frame += size) {
            const struct bytes page = {frame + FRAME_HEAD_SIZE, f->page_size};
            update_wal_checksum(f, (struct bytes){frame, FRAME_SUMMED_SIZE}, sum);
            update_wal_checksum(f, page, sum);
            TRY(v->on_page(v->ctx, read_be32(frame), page));
        }
        first_frame += n;
    }
    return memcmp(sum, f->index_header.sum, sizeof sum) == 0 ? GZ_OK : GZ_CORRUPT;
}

/* Visits every page of the database file. If a checkpoint changes a page meanwhile, the WAL frames
 * that are read next also contain that page. */
static enum gz_err visit_database_file_pages(const struct wal_monitored_database *f,
                                             uint8_t buffer[READ_SIZE], const struct wal_visitor *v)
{
    const uint64_t pages = f->stamp.size / f->page_size;
    for (uint64_t i = 0; i < pages; i++) {
        const sqlite3_int64 at = (sqlite3_int64)i * (sqlite3_int64)f->page_size;
        if (f->file->pMethods->xRead(f->file, buffer, (int)f->page_size, at) != SQLITE_OK)
            return GZ_IO;
        TRY(v->on_page(v->ctx, (uint32_t)i + 1, (struct bytes){buffer, f->page_size}));
    }
    return GZ_OK;
}

enum gz_err wal_reader_visit_changed_pages(struct wal_reader *t, size_t database_index,
                                           const struct wal_end_position_at_poll *since,
                                           const struct wal_visitor              *v)
{
    const struct wal_monitored_database *f = &t->files[database_index];
    if (since == NULL) {
        TRY(visit_database_file_pages(f, t->buffer, v));
        TRY(visit_wal_frames(f, t->buffer, f->checkpointed_frames, v));
    } else
        TRY(visit_wal_frames(f, t->buffer, is_same_wal_generation(f, since) ? since->frames : 0,
                             v));
    return v->on_file_size(v->ctx, f->index_header.frames == 0
                                       ? f->stamp.size
                                       : (uint64_t)f->index_header.pages * f->page_size);
}
